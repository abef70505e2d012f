import { virtualClock } from "@redlatch/testing";
import { Chance } from "@redlatch/testing/simulator";
import * as connection from "../../../../packages/connection/src/index.ts";
import { KEYS } from "./driver.ts";
import { History } from "./history.ts";
import { type Build, drawReturnTraits, drawTraits, Process } from "./process.ts";
import { ReturnNotices } from "./return-notices.ts";
import { findLateNews } from "./rules/late-news.ts";
import { findMissingPauses } from "./rules/missing-pause.ts";
import { findNeedlessPauses } from "./rules/needless-pause.ts";
import type { Violation } from "./rules/promises.ts";
import { findNeedlessNotices, findOvertakenHolders } from "./rules/returning-holders.ts";
import { findEarlyGrants, findNeedlessDelays } from "./rules/young-server.ts";
import { drawRuns, type Run } from "./runs.ts";

const DURATION_MS = 60_000;
const PROCESSES = 4;

interface Result {
  readonly runs: readonly Run[];
  readonly histories: readonly History[];
  readonly acquisitions: number;
  readonly violations: readonly Violation[];
}

/** Runs the server check of several processes through restarts and failovers. One seed in three has a Cluster. */
export async function simulateServerCheck({
  seed,
  ...build
}: Partial<Build> & { readonly seed: number }): Promise<Result> {
  const clock = virtualClock();
  const chance = new Chance(seed);
  const isInCluster = seed % 3 === 0;
  const runs = (isInCluster ? KEYS : [KEYS[0]]).flatMap((shard) =>
    drawRuns(chance, { shard, isInCluster, durationMs: DURATION_MS }),
  );
  const notices = new ReturnNotices();
  const histories = Array.from({ length: PROCESSES }, (_, index) => {
    const history = new History({
      ...drawTraits(chance, runs, DURATION_MS),
      ...drawReturnTraits(new Chance(seed, `holder ${index}`)),
    });
    const network = { clock, chance: new Chance(seed, `process ${index}`), runs, notices, history };
    const process = new Process({ ...connection, ...build }, network);
    clock.after(history.traits.startMs, () => process.start());
    return history;
  });
  await clock.advance(DURATION_MS);

  const violations = histories.flatMap((history, index) =>
    [
      ...findMissingPauses(history),
      ...findEarlyGrants(history),
      ...findNeedlessDelays(history),
      ...findNeedlessPauses(history, runs),
      ...findOvertakenHolders(history, histories),
      ...findNeedlessNotices(history, histories),
      ...findLateNews(history, runs, DURATION_MS),
    ].map(({ invariant, message }) => ({ invariant, message: `process ${index}: ${message}` })),
  );
  const acquisitions = histories.reduce((sum, { grants }) => sum + grants.length, 0);
  return { runs, histories, acquisitions, violations };
}
