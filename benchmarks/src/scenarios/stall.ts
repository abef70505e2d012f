import { setTimeout as sleep } from "node:timers/promises";
import { startServers } from "@redlatch/test-servers";
import { sum } from "../measure/statistics.ts";
import { counted, figure } from "../report/figures.ts";
import type { Bench, Scenario } from "../scenario.ts";
import { libraries } from "../subjects/index.ts";
import { startCrew, type Worker } from "../workers/worker-pool.ts";

const TTL_MS = 10_000;

interface Row {
  readonly subject: string;
  /** The time from one extension of a lock to the next. */
  readonly periodMs: number;
}

interface Result extends Row {
  readonly lost: number;
}

const ROWS: readonly Row[] = libraries.flatMap(({ name, extensionPeriodMs }) =>
  extensionPeriodMs ? [{ subject: name, periodMs: extensionPeriodMs(TTL_MS) }] : [],
);

export const stall: Scenario = {
  name: "stall",
  title: "Held locks while their server stalls",
  secondsFor: ({ stall: { spreadPeriods, stallMs, afterMs } }) =>
    2 + sum(ROWS.map(({ periodMs }) => spreadPeriods * periodMs + stallMs + afterMs)) / 1_000,
  async run(bench) {
    const { locks, stallMs, afterMs } = bench.sizes.stall;
    await using crew = await startCrew(1);
    const run = (row: Row): Promise<Result> => measure(bench, crew.workerFor(0), row);
    const byRow = await bench.trials.runRounds({ items: ROWS, rounds: 1, run });
    const results = [...byRow.values()].flat();
    return {
      tables: [
        {
          title: `${counted(locks, "held lock")}, and the server stalls for ${figure(stallMs / 1_000)} s`,
          columns: ["library", "left of the TTL at an extension, s", "lost locks"],
          rows: results.map(({ subject, periodMs, lost }) => [
            subject,
            ((TTL_MS - periodMs) / 1_000).toFixed(1),
            figure(lost),
          ]),
        },
      ],
      notes: [
        `Each row is one trial on one server, with a TTL of ${figure(TTL_MS / 1_000)} s. The locks are acquired evenly ` +
          "over one of the library's intervals, as those of sessions would be. Then the server is stopped (SIGSTOP) " +
          `and resumed. A lock counts as lost if its library has reported that ${figure(afterMs / 1_000)} s later.`,
      ],
      trials: results,
    };
  },
};

async function measure({ sizes, say }: Bench, worker: Worker, row: Row): Promise<Result> {
  const { locks, spreadPeriods, stallMs, afterMs } = sizes.stall;
  const { subject, periodMs } = row;
  say(subject);
  await using pool = await startServers(1);
  const urls = pool.servers.map(({ url }) => url);
  await worker.ask({ kind: "open", subject, urls, terms: { ttlMs: TTL_MS } });
  await worker.ask({ kind: "hold", subject, locks, spreadMs: spreadPeriods * periodMs });
  for (const server of pool.servers) await server.hang();
  await sleep(stallMs);
  for (const server of pool.servers) await server.resume();
  const { lost } = await worker.ask({ kind: "watch", subject, durationMs: afterMs });
  await worker.ask({ kind: "close", subject });
  return { ...row, lost };
}
