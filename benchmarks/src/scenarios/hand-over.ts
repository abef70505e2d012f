import { setTimeout as sleep } from "node:timers/promises";
import { startServers } from "@redlatch/test-servers";
import { percentile } from "../measure/statistics.ts";
import { counted } from "../report/figures.ts";
import type { Bench, Scenario } from "../scenario.ts";
import { selectForServers } from "../subject.ts";
import { libraries } from "../subjects/index.ts";
import { type Crew, startCrew, type Worker } from "../workers/worker-pool.ts";

const SERVERS = [1, 5];
/** The short TTL ends the wait for keys that a library has left behind. */
const TERMS = { ttlMs: 5_000, waitMs: 20_000 };

/** The durations of the hand-overs in milliseconds, by the name of the subject. */
type Times = Readonly<Record<string, readonly number[]>>;

export const handOver: Scenario = {
  name: "hand-over",
  title: "From a release to the acquisition by another process",
  // Polling adds 60 ms on average.
  secondsFor: ({ handOver: { rounds, handOvers, holdMs } }) =>
    1 +
    (SERVERS.length * libraries.length * (rounds * handOvers + 1) * (1.5 * holdMs + 60)) / 1_000,
  async run(bench) {
    const { rounds, handOvers, holdMs } = bench.sizes.handOver;
    await using crew = await startCrew(2);
    const columns: Times[] = [];
    for (const servers of SERVERS) columns.push(await measure(bench, crew, servers));
    return {
      tables: [
        {
          title: "Milliseconds from a release until the waiting process has the lock",
          columns: [
            "library",
            ...SERVERS.flatMap((servers) =>
              ["median", "p90"].map((name) => `${counted(servers, "server")}, ${name}`),
            ),
          ],
          rows: libraries.map(({ name }) => [
            name,
            ...columns.flatMap(({ [name]: timesMs }) =>
              [0.5, 0.9].map((part) => (timesMs ? percentile(timesMs, part).toFixed(1) : "–")),
            ),
          ]),
        },
      ],
      notes: [
        `One process holds the lock for ${holdMs} to ${2 * holdMs} ms while another one waits, on loopback. Each ` +
          `figure comes from ${counted(rounds * handOvers, "release")}. Libraries that poll use their default interval.`,
      ],
      trials: columns,
    };
  },
};

async function measure(bench: Bench, crew: Crew, servers: number): Promise<Times> {
  const { rounds, handOvers, holdMs } = bench.sizes.handOver;
  bench.say(counted(servers, "server"));
  await using pool = await startServers(servers);
  const urls = pool.servers.map(({ url }) => url);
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
  return Object.fromEntries([...times].map(([subject, timesMs]) => [subject, timesMs.flat()]));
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
