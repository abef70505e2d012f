import { setTimeout as sleep } from "node:timers/promises";
import { startServers } from "@redlatch/test-servers";
import type { HoldingCost } from "../measure/held-locks.ts";
import { sum } from "../measure/statistics.ts";
import { countCommands, resetTraffic } from "../measure/wire-meter.ts";
import { coarse, counted, figure, ratio, rounded } from "../report/figures.ts";
import type { Bench, Scenario, Table } from "../scenario.ts";
import type { Sizes } from "../sizes.ts";
import { extendingLibraries, subjectNamed } from "../subjects/index.ts";
import { startCrew, type Worker } from "../workers/worker-pool.ts";

const TTL_MS = 10_000;
const LONG_TTL_MS = 30_000;
const PATTERNS = ["in one burst", "evenly"] as const;

type Pattern = (typeof PATTERNS)[number];

interface Row {
  readonly subject: string;
  /** How the locks are acquired. */
  readonly pattern: Pattern;
  readonly ttlMs: number;
  /** The time from one extension of a lock to the next. */
  readonly periodMs: number;
  /** The time over which the locks are acquired, or 0 for a burst. */
  readonly spreadMs: number;
  /** For how long the costs are measured. */
  readonly durationMs: number;
}

interface Result extends Row, HoldingCost {
  /** How long the acquisition really took. */
  readonly acquiredAfterMs: number;
  readonly commandsPerSecond: number;
}

export const scaleLeases: Scenario = {
  name: "scale-leases",
  title: "Locks held and extended by one process",
  secondsFor({ scaleLeases: sizes }) {
    const startMs = sizes.sharesProcess ? 200 : 2_000;
    const rowsMs = listRows(sizes).map(
      (row) => startMs + row.spreadMs + sizes.warmUpMs + row.durationMs,
    );
    return sum(rowsMs) / 1_000;
  },
  async run(bench) {
    const sizes = bench.sizes.scaleLeases;
    await using shared = sizes.sharesProcess ? await startCrew(1) : undefined;
    const run = async (row: Row): Promise<Result> => {
      if (shared) return measure(bench, shared.workerFor(0), row);
      await using own = await startCrew(1);
      return await measure(bench, own.workerFor(0), row);
    };
    const byRow = await bench.trials.runRounds({ items: listRows(sizes), rounds: 1, run });
    const results = [...byRow.values()].flat();
    return {
      tables: PATTERNS.map((pattern) =>
        createTable(
          `${counted(sizes.locks, "held lock")}, acquired ${pattern}, ${counted(sizes.servers, "server")}`,
          results.filter((result) => result.pattern === pattern),
        ),
      ),
      notes: [
        "Each row is one trial in a new process, on loopback. The process holds the locks with " +
          "`using` or with redis-semaphore's `RedlockMutex`, and the library extends them at its default interval. " +
          `Even acquisitions are spread over ${counted(sizes.spreadPeriods, "interval")}, as those of sessions would be. ` +
          `After a warm-up of ${sizes.warmUpMs / 1_000} s, the process's CPU time and commands are ` +
          `counted for whole intervals, and at least ${sizes.watchMs / 1_000} s. The relative CPU time is compared with the lowest ` +
          "of the other libraries. The heap is what the locks have added to it, after a garbage collection. A lock " +
          "counts as lost if its library reports that.",
      ],
      trials: results,
    };
  },
};

function listRows({ libraries, spreadPeriods, watchMs, stepPeriods }: Sizes["scaleLeases"]): Row[] {
  const chosen = extendingLibraries.filter(
    ({ name }) => libraries?.some((word) => name.includes(word)) ?? true,
  );
  return PATTERNS.flatMap((pattern) =>
    chosen.flatMap(({ name: subject, extensionPeriodMs }) => {
      const isBurst = pattern === "in one burst";
      // One row is enough to show what a longer TTL saves, and it is the slowest.
      const ttlsMs = isBurst && subject === "Redlatch" ? [TTL_MS, LONG_TTL_MS] : [TTL_MS];
      return ttlsMs.map((ttlMs) => {
        const periodMs = extensionPeriodMs(ttlMs);
        const spreadMs = isBurst ? 0 : spreadPeriods * periodMs;
        const stepMs = stepPeriods * periodMs;
        const durationMs = Math.ceil(watchMs / stepMs) * stepMs;
        return { subject, pattern, ttlMs, periodMs, spreadMs, durationMs };
      });
    }),
  );
}

async function measure({ sizes, say }: Bench, worker: Worker, row: Row): Promise<Result> {
  const { locks, servers, warmUpMs } = sizes.scaleLeases;
  const { subject, pattern, ttlMs, spreadMs, durationMs } = row;
  await using pool = await startServers(servers);
  const urls = pool.servers.map(({ url }) => url);
  await worker.ask({ kind: "open", subject, urls, terms: { ttlMs } });
  const { acquiredAfterMs } = await worker.ask({ kind: "hold", subject, locks, spreadMs });
  say(
    `${subject}, TTL ${ttlMs / 1_000} s: acquired ${pattern} in ${(acquiredAfterMs / 1_000).toFixed(1)} s`,
  );
  await sleep(warmUpMs);
  await resetTraffic(pool.servers);
  const cost = await worker.ask({ kind: "watch", subject, durationMs });
  const commands = await countCommands(pool.servers);
  await worker.ask({ kind: "close", subject });
  return { ...row, ...cost, acquiredAfterMs, commandsPerSecond: (commands / durationMs) * 1_000 };
}

function createTable(title: string, results: readonly Result[]): Table {
  const peers = results.filter(({ subject }) => subjectNamed(subject).kind === "peer");
  const lowestShare =
    peers.length > 0 ? Math.min(...peers.map(({ cpuShare }) => cpuShare)) : Number.NaN;
  return {
    title,
    columns: [
      "library",
      "TTL, s",
      "extends after, s",
      "heap, MB",
      "share of a core",
      "relative CPU time",
      "commands per second",
      "lost locks",
    ],
    rows: results.map((result) => [
      result.subject,
      figure(result.ttlMs / 1_000),
      (result.periodMs / 1_000).toFixed(1),
      coarse(result.heapBytes / 1e6),
      `${coarse(result.cpuShare * 100)} %`,
      ratio(result.cpuShare / lowestShare),
      rounded(result.commandsPerSecond),
      figure(result.lost),
    ]),
  };
}
