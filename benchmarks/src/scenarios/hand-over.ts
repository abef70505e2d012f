import { setTimeout as sleep } from "node:timers/promises";
import { startNetwork } from "../measure/network.ts";
import { median, percentile } from "../measure/statistics.ts";
import { counted } from "../report/figures.ts";
import type { Bench, Scenario, Table } from "../scenario.ts";
import { selectForServers } from "../subject.ts";
import { libraries } from "../subjects/index.ts";
import { type Crew, startCrew, type Worker } from "../workers/worker-pool.ts";

const SERVERS = [1, 5];
const DELAY_MS = 2;
const DELAYS_MS = [0, DELAY_MS];
/** The short TTL ends the wait for keys that a library has left behind. */
const TERMS = { ttlMs: 5_000, waitMs: 20_000 };

interface Setting {
  readonly servers: number;
  readonly delayMs: number;
}

const SETTINGS: readonly Setting[] = DELAYS_MS.flatMap((delayMs) =>
  SERVERS.map((servers) => ({ servers, delayMs })),
);

interface Result extends Setting {
  readonly pingMs: number;
  /** The durations of the hand-overs, by the name of the subject. */
  readonly timesMs: Readonly<Record<string, readonly number[]>>;
}

export const handOver: Scenario = {
  name: "hand-over",
  title: "From a release to the acquisition by another process",
  // Polling adds 60 ms on average.
  secondsFor: ({ handOver: { rounds, handOvers, holdMs } }) =>
    1 +
    (SETTINGS.length * libraries.length * (rounds * handOvers + 1) * (1.5 * holdMs + 60)) / 1_000,
  async run(bench) {
    const { rounds, handOvers, holdMs } = bench.sizes.handOver;
    await using crew = await startCrew(2);
    const results: Result[] = [];
    for (const setting of SETTINGS) results.push(await measure(bench, crew, setting));
    const selectDelayed = (ms: number) => results.filter(({ delayMs }) => delayMs === ms);
    const pingMs = median(selectDelayed(DELAY_MS).map(({ pingMs }) => pingMs));
    return {
      tables: DELAYS_MS.map((delayMs) => createTable(delayMs, selectDelayed(delayMs))),
      notes: [
        `One process holds the lock for ${holdMs} to ${2 * holdMs} ms while another one waits. Each figure comes ` +
          `from ${counted(rounds * handOvers, "release")}. Libraries that poll use their default interval. For the ` +
          `round trip, a proxy delays each reply and message by ${DELAY_MS} ms: a PING took ${pingMs.toFixed(1)} ms.`,
      ],
      trials: results,
    };
  },
};

const describeDelay = (delayMs: number): string =>
  delayMs === 0 ? "loopback" : `${delayMs} ms round trip`;

const createTable = (delayMs: number, results: readonly Result[]): Table => ({
  title: `Milliseconds from a release until the waiting process has the lock, ${describeDelay(delayMs)}`,
  columns: [
    "library",
    ...results.flatMap(({ servers }) =>
      ["median", "p90"].map((name) => `${counted(servers, "server")}, ${name}`),
    ),
  ],
  rows: libraries.map(({ name }) => [
    name,
    ...results.flatMap(({ timesMs: { [name]: ownMs } }) =>
      [0.5, 0.9].map((part) => (ownMs ? percentile(ownMs, part).toFixed(1) : "–")),
    ),
  ]),
});

async function measure(bench: Bench, crew: Crew, setting: Setting): Promise<Result> {
  const { rounds, handOvers, holdMs } = bench.sizes.handOver;
  const { servers, delayMs } = setting;
  bench.say(`${counted(servers, "server")}, ${describeDelay(delayMs)}`);
  await using network = await startNetwork(servers, delayMs);
  const { urls, pingMs } = network;
  const items = selectForServers(libraries, servers).map(({ name }) => name);
  const runTrial = async (subject: string): Promise<number[]> => {
    const timesMs: number[] = [];
    for (let turn = 0; turn < handOvers; turn++)
      timesMs.push(await passOn(subject, crew.workerFor(turn), crew.workerFor(turn + 1), holdMs));
    return timesMs;
  };
  for (const subject of items) {
    for (const worker of crew.workers)
      await worker.ask({ kind: "open", subject, urls, terms: TERMS });
    // The first hand-over loads scripts and opens connections, so it does not count.
    await passOn(subject, crew.workerFor(0), crew.workerFor(1), holdMs);
  }
  const times = await bench.trials.runRounds({ items, rounds, run: runTrial });
  for (const subject of items)
    await Promise.all(crew.workers.map((worker) => worker.ask({ kind: "close", subject })));
  const timesMs = Object.fromEntries([...times].map(([subject, own]) => [subject, own.flat()]));
  return { ...setting, pingMs, timesMs };
}

async function passOn(
  subject: string,
  holder: Worker,
  waiter: Worker,
  holdMs: number,
): Promise<number> {
  const key = `hand-over:${subject}`;
  await holder.ask({ kind: "acquire", subject, key });
  const waiting = waiter.ask({ kind: "acquire", subject, key });
  waiting.catch(() => {});
  // The hold varies, so that no polling interval fits it by chance.
  await sleep(holdMs * (1 + Math.random()));
  const released = await holder.ask({ kind: "release", subject });
  const acquired = await waiting;
  await waiter.ask({ kind: "release", subject });
  return acquired.atMs - released.atMs;
}
