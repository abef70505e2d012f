import type { TryUsingResult } from "../api/calls.ts";
import type { Redlock } from "../api/redlock.ts";
import { isRedlockError } from "../base/errors.ts";
import type { UsingOptions } from "../base/options.ts";
import type { Work } from "../lease/using.ts";

/** Each job that blocks the process costs the other jobs one try. */
const MOST_TRIES = 10;

/**
 * Runs the work under the job's lock if that is free. No other machine will do this run, so it tries again if the
 * process was blocked until the lock expired.
 */
export async function tryJob<Value>(
  redlock: Redlock,
  name: string,
  options: UsingOptions,
  work: Work<Value>,
  tries = 1,
): Promise<TryUsingResult<Value>> {
  try {
    return await redlock.tryUsing(name, options, work);
  } catch (error) {
    if (!wasGrantedTooLate(error) || tries === MOST_TRIES) throw error;
    const result = await tryJob(redlock, name, options, work, tries + 1);
    // The holder may be the key of our earlier try, so "overlap" could be false.
    if (!result.ran) throw error;
    return result;
  }
}

/** Whether the work has not begun although most votes granted the lock, which rules out an outage. */
function wasGrantedTooLate(error: unknown): boolean {
  if (!isRedlockError(error, "QUORUM_UNREACHABLE") || error.workStarted) return false;
  const grants = error.votes.filter((vote) => vote.outcome === "granted");
  return grants.length > error.votes.length / 2;
}
