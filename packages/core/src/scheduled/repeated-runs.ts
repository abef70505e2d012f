import type { Engine } from "../acquire/engine.ts";
import { quote } from "../runtime/format-value.ts";

/** A program can have a job for each of its tenants, so a Redlock does not remember them all. */
const MOST_JOBS = 1_000;

/** Remembers a job's run, and warns if it is the same as the previous one, which usually means that `run` is wrong. */
export function warnOfRepeatedRun(
  { latestRuns, nodeGroup }: Engine,
  name: string,
  id: string,
): void {
  if (latestRuns.get(name) === id)
    nodeGroup.warnings.print(
      "repeated run",
      `the job ${quote(name)} got the run ${quote(id)} twice in a row. A repeat within minHoldMs is skipped, even if the first call failed. That is expected if your scheduler delivered one run twice. Otherwise pass runScheduled() a different run for each time on the schedule. With @LockedCron, start an extra run by calling the method, not fireOnTick()`,
    );
  latestRuns.set(name, id);
  if (latestRuns.size > MOST_JOBS) forgetNewerHalf(latestRuns);
}

/**
 * Makes room, but keeps the job that was just added. If the oldest jobs made room, each job of a long list would be
 * forgotten before its next run.
 */
function forgetNewerHalf(runs: Map<string, string>): void {
  for (const name of [...runs.keys()].slice(MOST_JOBS / 2, -1)) runs.delete(name);
}
