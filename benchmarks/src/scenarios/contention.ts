import { randomUUID } from "node:crypto";
import { startNetwork } from "../measure/network.ts";
import { overlapsIn } from "../measure/overlaps.ts";
import { median, percentile, sum } from "../measure/statistics.ts";
import { leastToMean } from "../measure/waiters.ts";
import { counted, figure, percent, rounded } from "../report/figures.ts";
import type { Bench, Chart, Scenario, Table } from "../scenario.ts";
import { type Subject, selectForServers } from "../subject.ts";
import { libraries } from "../subjects/index.ts";
import { type Crew, startCrew } from "../workers/worker-pool.ts";

const SERVERS = [1, 5];
const DELAY_MS = 1;
const TTL_MS = 10_000;
/** How much longer than its `waitMs` a library may take to give up. */
const GRACE_MS = 2_000;

interface Trial {
  readonly perSecond: number;
  /** The number of locks of each process. */
  readonly locks: readonly number[];
  readonly calls: number;
  readonly timeouts: number;
  readonly medianWaitMs: number;
  readonly p99WaitMs: number;
  /** The number of holds that began while another process or task held the lock. */
  readonly overlaps: number;
}

interface Result {
  readonly servers: number;
  readonly pingMs: number;
  readonly rows: readonly { readonly subject: Subject; readonly trials: readonly Trial[] }[];
}

export const contention: Scenario = {
  name: "contention",
  title: "Processes that compete for one lock",
  // After a trial's time is over, its last calls go on for about half of their `waitMs`.
  secondsFor: ({ contention: { processes, rounds, sliceMs, waitMs } }) =>
    processes * 0.5 + (countRows() * rounds * (sliceMs + waitMs / 2 + processes * 25)) / 1_000,
  async run(bench) {
    const { processes, waiters, holdMs, waitMs, rounds, sliceMs } = bench.sizes.contention;
    await using crew = await startCrew(processes);
    const results: Result[] = [];
    for (const servers of SERVERS) results.push(await measure(bench, crew, servers));
    const overlaps = sum(
      results.flatMap(({ rows }) =>
        rows.flatMap(({ trials }) => trials.map((trial) => trial.overlaps)),
      ),
    );
    return {
      chart: createChart(results),
      tables: results.map(createTable),
      notes: [
        `${counted(processes, "process", "processes")} with ${counted(waiters, "task")} each want the same lock. ` +
          `A task holds it for ${holdMs} ms, and asks again immediately. A call gives up after about ${waitMs / 1_000} s. ` +
          "Libraries that poll use their default interval. A proxy delays each reply by " +
          `${DELAY_MS} ms: a PING took ${median(results.map(({ pingMs }) => pingMs)).toFixed(1)} ms.`,
        `The libraries take turns in ${counted(rounds, "round")} of ${sliceMs / 1_000} s. Timeouts are counted in all ` +
          "rounds, and the other figures are medians of the rounds. The smallest share is the number of locks of the " +
          "process that got the fewest, relative to an even share. A call that gives up counts with its wait. " +
          (overlaps === 0
            ? "No two holds overlapped."
            : `**${counted(overlaps, "hold")} overlapped another one.**`),
      ],
      trials: results,
    };
  },
};

const countRows = (): number =>
  sum(SERVERS.map((servers) => selectForServers(libraries, servers).length));

async function measure(bench: Bench, crew: Crew, servers: number): Promise<Result> {
  bench.say(counted(servers, "server"));
  await using network = await startNetwork(servers, DELAY_MS);
  const trials = await bench.trials.runRounds({
    items: selectForServers(libraries, servers),
    rounds: bench.sizes.contention.rounds,
    run: (subject) => contend(bench, crew, subject, network.urls),
  });
  const rows = [...trials].map(([subject, own]) => ({ subject, trials: own }));
  return { servers, pingMs: network.pingMs, rows };
}

async function contend(
  { sizes }: Bench,
  { workers }: Crew,
  { name: subject }: Subject,
  urls: readonly string[],
): Promise<Trial> {
  const { waiters, holdMs, waitMs, sliceMs } = sizes.contention;
  const terms = { ttlMs: TTL_MS, waitMs };
  // Each trial has a new key, because some libraries leave theirs behind.
  const wish = {
    key: randomUUID(),
    waiters,
    holdMs,
    durationMs: sliceMs,
    limitMs: waitMs + GRACE_MS,
  };
  await Promise.all(workers.map((worker) => worker.ask({ kind: "open", subject, urls, terms })));
  const slices = await Promise.all(
    workers.map((worker) => worker.ask({ kind: "contend", subject, ...wish })),
  );
  await Promise.all(workers.map((worker) => worker.ask({ kind: "close", subject })));
  const locks = slices.map((slice) => slice.locks);
  const waitsMs = slices.flatMap((slice) => slice.waitsMs);
  return {
    perSecond: (sum(locks) / sliceMs) * 1_000,
    locks,
    calls: waitsMs.length,
    timeouts: sum(slices.map(({ timeouts }) => timeouts)),
    medianWaitMs: median(waitsMs),
    p99WaitMs: percentile(waitsMs, 0.99),
    overlaps: overlapsIn(slices.flatMap(({ spans }) => spans)),
  };
}

const findSmallestShare = (trials: readonly Trial[]): number =>
  median(trials.map(({ locks }) => leastToMean(locks)));

const countTimeouts = (trials: readonly Trial[]): number =>
  sum(trials.map(({ timeouts }) => timeouts));

const createTable = ({ servers, rows }: Result): Table => ({
  title: counted(servers, "server"),
  columns: [
    "library",
    "timeouts",
    "smallest share",
    "locks per second",
    "median wait, ms",
    "p99 wait, ms",
  ],
  rows: rows.map(({ subject, trials }) => [
    subject.name,
    `${figure(countTimeouts(trials))} of ${figure(sum(trials.map(({ calls }) => calls)))}`,
    percent(findSmallestShare(trials)),
    median(trials.map(({ perSecond }) => perSecond)).toFixed(1),
    rounded(Math.round(median(trials.map(({ medianWaitMs }) => medianWaitMs)))),
    rounded(Math.round(median(trials.map(({ p99WaitMs }) => p99WaitMs)))),
  ]),
});

const createChart = (results: readonly Result[]): Chart => ({
  title: "Share of the process with the fewest locks",
  subtitle: "100 % is an even share. More is better.",
  fullValue: 1,
  groups: results.map(({ servers, rows }) => ({
    title: counted(servers, "server"),
    bars: rows.map(({ subject: { name, kind }, trials }) => {
      const value = findSmallestShare(trials);
      return { label: name, value, text: percent(value), kind };
    }),
  })),
});
