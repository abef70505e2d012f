import { randomUUID } from "node:crypto";
import { type RealServer, startServers } from "@redlatch/test-servers";
import type { CycleSlice } from "../measure/cycles.ts";
import { NO_ANSWER, within } from "../measure/limit.ts";
import { median } from "../measure/statistics.ts";
import { counted, rounded } from "../report/figures.ts";
import type { Bench, Scenario } from "../scenario.ts";
import { type Locker, type Subject, selectForServers } from "../subject.ts";
import { libraries } from "../subjects/index.ts";
import { startCrew, type Worker } from "../workers/worker-pool.ts";

const SERVERS = 5;
const MAJORITY = 3;
/** Longer than any trial. */
const TERMS = { ttlMs: 120_000 };
const GRACE_MS = 100;
const SUBJECTS = selectForServers(libraries, SERVERS);

interface Trial {
  readonly healthy: CycleSlice;
  readonly hung: CycleSlice;
}

export const faults: Scenario = {
  name: "faults",
  title: "Servers that hang",
  secondsFor: ({ faults: { maxProcesses, rounds, warmUpMs, sliceMs, limitMs } }) =>
    Math.min(maxProcesses, SUBJECTS.length) * 0.5 +
    (limitMs + SUBJECTS.length * rounds * (warmUpMs + 2 * sliceMs + GRACE_MS)) / 1_000,
  async run(bench) {
    const { rounds, sliceMs, limitMs } = bench.sizes.faults;
    bench.say("locks per second");
    const trials = await measureSpeeds(bench);
    bench.say("first calls");
    // Both mostly wait, so they can run at the same time.
    const [oneHung, majorityHung] = await Promise.all([
      describeFirstCalls(1, limitMs),
      describeFirstCalls(MAJORITY, limitMs),
    ]);
    const describeSpeed = (subject: Subject, state: keyof Trial): string =>
      rounded(median(trials.get(subject)?.map((trial) => trial[state].perSecond) ?? []));
    return {
      tables: [
        {
          title: counted(SERVERS, "server"),
          columns: [
            "library",
            "locks per second, all answer",
            "locks per second, 1 hangs",
            "first call, 1 hangs",
            `first call, ${MAJORITY} hang`,
          ],
          rows: SUBJECTS.map((subject, index) => [
            subject.name,
            describeSpeed(subject, "healthy"),
            describeSpeed(subject, "hung"),
            oneHung[index] ?? "",
            majorityHung[index] ?? "",
          ]),
        },
      ],
      notes: [
        "A server that hangs keeps its connections and answers nothing (SIGSTOP). One task acquires and releases an " +
          `uncontended lock on loopback, for ${sliceMs / 1_000} s before the server stops and for ${sliceMs / 1_000} s ` +
          `right after. The figures are medians of ${counted(rounds, "round")}. The first call after the stop is ` +
          "measured once, in a separate trial. Libraries and drivers have their default timeouts and retries.",
      ],
      trials: Object.fromEntries([...trials].map(([{ name }, own]) => [name, own])),
    };
  },
};

async function measureSpeeds(bench: Bench): Promise<Map<Subject, Trial[]>> {
  const { maxProcesses, rounds } = bench.sizes.faults;
  await using pool = await startServers(SERVERS);
  await using crew = await startCrew(Math.min(maxProcesses, SUBJECTS.length));
  return await bench.trials.runRounds({
    items: SUBJECTS,
    rounds,
    run: (subject) =>
      runTrial(bench, crew.workerFor(SUBJECTS.indexOf(subject)), subject, pool.servers),
    speeds: ({ healthy, hung }) => [healthy.perSecond, hung.perSecond],
  });
}

async function runTrial(
  { sizes }: Bench,
  worker: Worker,
  { name: subject }: Subject,
  servers: readonly RealServer[],
): Promise<Trial> {
  const { warmUpMs, sliceMs } = sizes.faults;
  const [victim] = servers as [RealServer];
  const runSlice = (concurrency: number, durationMs: number) =>
    worker.ask({
      kind: "cycle",
      subject,
      keyPrefix: randomUUID(),
      concurrency,
      durationMs,
      graceMs: GRACE_MS,
    });
  await worker.ask({ kind: "open", subject, urls: servers.map(({ url }) => url), terms: TERMS });
  await runSlice(16, warmUpMs);
  const healthy = await runSlice(1, sliceMs);
  await victim.hang();
  const hung = await runSlice(1, sliceMs);
  await victim.resume();
  // The server works off what it was sent, before the next trial begins.
  await victim.command("PING");
  await worker.ask({ kind: "close", subject });
  return { healthy, hung };
}

/** Stops servers, and lets all subjects acquire a free lock. Returns what happened, in the order of the subjects. */
async function describeFirstCalls(hung: number, limitMs: number): Promise<readonly string[]> {
  await using pool = await startServers(SERVERS);
  const urls = pool.servers.map(({ url }) => url);
  const lockers = await Promise.all(SUBJECTS.map((subject) => subject.open(urls, TERMS)));
  // The libraries have been in use when the servers stop.
  for (const locker of lockers) await (await locker.acquire(randomUUID()))();
  const victims = pool.servers.slice(0, hung);
  await Promise.all(victims.map((server) => server.hang()));
  const texts = await Promise.all(lockers.map((locker) => describeCall(locker, limitMs)));
  await Promise.all(victims.map((server) => server.resume()));
  await Promise.all(lockers.map((locker) => locker.close()));
  return texts;
}

async function describeCall(locker: Locker, limitMs: number): Promise<string> {
  const startMs = performance.now();
  const acquiring = locker.acquire(randomUUID()).then(
    () => "granted",
    () => "refused",
  );
  const outcome = await within(limitMs, acquiring);
  if (outcome === NO_ANSWER) return `no answer in ${limitMs / 1_000} s`;
  const seconds = (performance.now() - startMs) / 1_000;
  return seconds < 0.1 ? `${outcome} within 0.1 s` : `${outcome} after ${seconds.toFixed(1)} s`;
}
