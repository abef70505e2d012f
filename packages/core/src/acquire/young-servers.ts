import { decideVerdict, lossReason, type Tally } from "../base/tally.ts";
import type { Vote } from "../base/vote.ts";
import { listYoungMs } from "../nodes/server-check.ts";

/**
 * How long a call has to wait until the next of the servers that have just started takes part. Undefined if their votes
 * could not have changed the outcome of its attempt.
 *
 * It is the shortest of their times, so that all competitors are back as soon as a majority can grant the lock.
 */
export function findStartDelayMs(votes: readonly Vote[], tally: Tally): number | undefined {
  const youngMs = listYoungMs(votes);
  if (youngMs.length === 0) return undefined;
  const ofOthers = { ...tally, failed: tally.failed - youngMs.length };
  const isDecided = decideVerdict(ofOthers) !== undefined && lossReason(ofOthers) !== undefined;
  return isDecided ? undefined : Math.min(...youngMs);
}
