import { setTimeout as sleep } from "node:timers/promises";
import { startServers } from "@redlatch/test-servers";
import type { HoldingCost } from "../measure/held-locks.ts";
import { sum } from "../measure/statistics.ts";
import { countCommands, resetTraffic } from "../measure/wire-meter.ts";
import { counted, figure, percent, rounded } from "../report/figures.ts";
import type { Bench, Scenario } from "../scenario.ts";
import { libraries } from "../subjects/index.ts";
import { startCrew, type Worker } from "../workers/worker-pool.ts";

const SERVERS = 1;
const TTL_MS = 10_000;
const LONG_TTL_MS = 30_000;

interface Row {
  readonly subject: string;
  readonly ttlMs: number;
  /** The time from one extension of a lock to the next. */
  readonly periodMs: number;
}

interface Result extends Row, HoldingCost {
  readonly commandsPerSecond: number;
}

const ROWS: readonly Row[] = libraries.flatMap(({ name, kind, extensionPeriodMs }) => {
  if (!extensionPeriodMs) return [];
  const ttlsMs = kind === "redlatch" ? [TTL_MS, LONG_TTL_MS] : [TTL_MS];
  return ttlsMs.map((ttlMs) => ({ subject: name, ttlMs, periodMs: extensionPeriodMs(ttlMs) }));
});

export const scaleLeases: Scenario = {
  name: "scale-leases",
  title: "Locks held and extended by one process",
  secondsFor: ({ scaleLeases: { warmUpPeriods, periods } }) =>
    2 + ((warmUpPeriods + periods) * sum(ROWS.map(({ periodMs }) => periodMs))) / 1_000,
  async run(bench) {
    const { locks, periods, sharesProcess } = bench.sizes.scaleLeases;
    await using shared = sharesProcess ? await startCrew(1) : undefined;
    const run = async (row: Row): Promise<Result> => {
      if (shared) return measure(bench, shared.workerFor(0), row);
      await using own = await startCrew(1);
      return await measure(bench, own.workerFor(0), row);
    };
    const byRow = await bench.trials.runRounds({ items: ROWS, rounds: 1, run });
    const results = [...byRow.values()].flat();
    return {
      tables: [
        {
          title: `${counted(locks, "held lock")}, ${counted(SERVERS, "server")}`,
          columns: [
            "library",
            "TTL, s",
            "extends after, s",
            "heap, MB",
            "share of a core",
            "commands per second",
            "lost locks",
          ],
          rows: results.map((result) => [
            result.subject,
            figure(result.ttlMs / 1_000),
            (result.periodMs / 1_000).toFixed(1),
            (result.heapBytes / 1e6).toFixed(0),
            percent(result.cpuShare),
            rounded(result.commandsPerSecond),
            figure(result.lost),
          ]),
        },
      ],
      notes: [
        "Each row is one trial in a new process, on loopback. The process holds the locks with " +
          "`using` or with redis-semaphore's `RedlockMutex`, and the library extends them at its default interval. " +
          "All locks are acquired in one burst. " +
          `After a warm-up, the process's CPU time and commands are counted for ${counted(periods, "whole interval")}. ` +
          "The heap is what the locks have added to it, after a garbage collection. A lock counts as lost if its " +
          "library reports that.",
      ],
      trials: results,
    };
  },
};

async function measure({ sizes, say }: Bench, worker: Worker, row: Row): Promise<Result> {
  const { locks, warmUpPeriods, periods } = sizes.scaleLeases;
  const { subject, ttlMs, periodMs } = row;
  say(`${subject}, TTL ${ttlMs / 1_000} s`);
  await using pool = await startServers(SERVERS);
  const urls = pool.servers.map(({ url }) => url);
  await worker.ask({ kind: "open", subject, urls, terms: { ttlMs } });
  await worker.ask({ kind: "hold", subject, locks });
  await sleep(warmUpPeriods * periodMs);
  await resetTraffic(pool.servers);
  const durationMs = periods * periodMs;
  const cost = await worker.ask({ kind: "watch", subject, durationMs });
  const commands = await countCommands(pool.servers);
  await worker.ask({ kind: "close", subject });
  return { ...row, ...cost, commandsPerSecond: (commands / durationMs) * 1_000 };
}
