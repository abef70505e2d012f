import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import { follow, type RealServer, startServers } from "@redlatch/test-servers";
import { type CycleSlice, runCycles } from "../measure/cycles.ts";
import { rotated } from "../measure/rounds.ts";
import { percentile } from "../measure/statistics.ts";
import { counted, figure } from "../report/figures.ts";
import type { Scenario } from "../scenario.ts";
import type { Locker } from "../subject.ts";
import { connectIoredis, connectNodeRedis } from "../subjects/connections.ts";
import { toLocker } from "../subjects/redlatch.ts";

const DRIVERS = ["ioredis", "node-redis"] as const;
const CONCURRENCIES = [1, 64];
const GRACE_MS = 10_000;

/** One row of the table. */
interface Trial {
  readonly subject: string;
  readonly concurrency: number;
  readonly locker: Locker;
  readonly slices: CycleSlice[];
}

export const replicas: Scenario = {
  name: "replicas",
  title: "What minReplicas costs",
  secondsFor: ({ replicas: { rounds, sliceMs } }) => 3 + ((rounds + 1) * 8 * sliceMs) / 1_000,
  async run(bench) {
    const { rounds, sliceMs } = bench.sizes.replicas;
    await using pool = await startServers(2);
    const [master, replica] = pool.servers as [RealServer, RealServer];
    await follow(replica, master);
    const trials = await openTrials(master);
    // The first round warms up, and does not count.
    for (let round = 0; round <= rounds; round++) {
      bench.say(`round ${round} of ${rounds}`);
      for (const { subject, concurrency, locker, slices } of rotated(trials, round)) {
        const wish = { keyPrefix: subject, concurrency, durationMs: sliceMs, graceMs: GRACE_MS };
        const slice = await runCycles(locker, wish);
        if (round > 0) slices.push(slice);
      }
    }
    for (const { locker } of trials) locker.close();
    const results = trials.map(summarize);
    return {
      notes: [
        "One master and one replica on this machine. Each task acquires and releases a free " +
          `lock of its own. Medians of ${counted(rounds, "slice")} of ${sliceMs} ms. Over a network, each ` +
          "acquisition and each release also waits for a round trip from the master to its replica.",
      ],
      tables: [
        {
          title: "Free locks",
          columns: ["subject", "at a time", "locks/s", "p50 ms", "failed"],
          rows: results.map(({ subject, concurrency, figures: { perSecond, p50Ms, failed } }) => [
            subject,
            String(concurrency),
            figure(perSecond),
            figure(p50Ms),
            String(failed),
          ]),
        },
      ],
    };
  },
};

async function openTrials({ url }: RealServer): Promise<readonly Trial[]> {
  const trials: Trial[] = [];
  for (const concurrency of CONCURRENCIES)
    for (const driver of DRIVERS)
      for (const minReplicas of [0, 1]) {
        const subject = `Redlatch on ${driver}, minReplicas ${minReplicas}`;
        const locker = await openLocker(driver, url, minReplicas);
        trials.push({ subject, concurrency, locker, slices: [] });
      }
  return trials;
}

async function openLocker(
  driver: (typeof DRIVERS)[number],
  url: string,
  minReplicas: number,
): Promise<Locker> {
  if (driver === "ioredis") {
    const { clients, close } = await connectIoredis([url]);
    const nodes = clients.map((client) => ioredisNode(client, { minReplicas }));
    return toLocker(new Redlock(nodes), close);
  }
  const { clients, close } = await connectNodeRedis([url]);
  const nodes = clients.map((client) => nodeRedisNode(client, { minReplicas }));
  return toLocker(new Redlock(nodes), close);
}

function summarize({ subject, concurrency, slices }: Trial) {
  const median = (read: (slice: CycleSlice) => number): number => percentile(slices.map(read), 0.5);
  const figures = {
    perSecond: median(({ perSecond }) => perSecond),
    p50Ms: median(({ medianMs }) => medianMs),
    failed: slices.reduce((sum, { failed, stuck }) => sum + failed + stuck, 0),
  };
  return { subject, concurrency, figures };
}
