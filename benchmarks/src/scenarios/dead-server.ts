import { setTimeout as sleep } from "node:timers/promises";
import { startServers } from "@redlatch/test-servers";
import type { HoldingCost } from "../measure/held-locks.ts";
import { sum } from "../measure/statistics.ts";
import { coarse, counted, figure } from "../report/figures.ts";
import type { Bench, Scenario } from "../scenario.ts";
import type { Sizes } from "../sizes.ts";
import { extendingLibraries } from "../subjects/index.ts";
import { startCrew, type Worker } from "../workers/worker-pool.ts";

const TTL_MS = 10_000;

interface Row {
  readonly subject: string;
  /** For how long the costs are measured. */
  readonly durationMs: number;
}

interface Result extends Row, HoldingCost {}

export const deadServer: Scenario = {
  name: "dead-server",
  title: "Held locks while one of three servers is down",
  secondsFor({ deadServer: sizes }) {
    const startMs = sizes.sharesProcess ? 300 : 4_000;
    return sum(listRows(sizes).map((row) => startMs + sizes.warmUpMs + row.durationMs)) / 1_000;
  },
  async run(bench) {
    const sizes = bench.sizes.deadServer;
    await using shared = sizes.sharesProcess ? await startCrew(1) : undefined;
    const run = async (row: Row): Promise<Result> => {
      if (shared) return measure(bench, shared.workerFor(0), row);
      await using own = await startCrew(1);
      return await measure(bench, own.workerFor(0), row);
    };
    const byRow = await bench.trials.runRounds({ items: listRows(sizes), rounds: 1, run });
    const results = [...byRow.values()].flat();
    return {
      tables: [
        {
          title: `${counted(sizes.locks, "held lock")}, and one of three servers is down`,
          columns: ["library", "share of a core", "lost locks"],
          rows: results.map(({ subject, cpuShare, lost }) => [
            subject,
            `${coarse(cpuShare * 100)} %`,
            figure(lost),
          ]),
        },
      ],
      notes: [
        `Each row is one trial in a new process, with a TTL of ${figure(TTL_MS / 1_000)} s. The locks are acquired in ` +
          `one burst, and ${sizes.warmUpMs / 1_000} s later one server is killed (SIGKILL). From then on, the process's ` +
          `CPU time is counted for whole intervals of the library, and at least ${sizes.watchMs / 1_000} s. A lock ` +
          "counts as lost if its library has reported that by then.",
      ],
      trials: results,
    };
  },
};

function listRows({ watchMs, stepPeriods }: Sizes["deadServer"]): Row[] {
  return extendingLibraries.map(({ name: subject, extensionPeriodMs }) => {
    const stepMs = stepPeriods * extensionPeriodMs(TTL_MS);
    return { subject, durationMs: Math.ceil(watchMs / stepMs) * stepMs };
  });
}

async function measure({ sizes, say }: Bench, worker: Worker, row: Row): Promise<Result> {
  const { locks, warmUpMs } = sizes.deadServer;
  const { subject, durationMs } = row;
  say(subject);
  await using pool = await startServers(3);
  const urls = pool.servers.map(({ url }) => url);
  await worker.ask({ kind: "open", subject, urls, terms: { ttlMs: TTL_MS } });
  await worker.ask({ kind: "hold", subject, locks, spreadMs: 0 });
  await sleep(warmUpMs);
  await pool.servers.at(-1)?.kill();
  const cost = await worker.ask({ kind: "watch", subject, durationMs });
  await worker.ask({ kind: "close", subject });
  return { ...row, ...cost };
}
