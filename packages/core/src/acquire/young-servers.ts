import { decideVerdict, lossReason } from "../base/tally.ts";
import { listYoungMs } from "../nodes/server-check.ts";
import type { Round } from "../quorum/round.ts";

/**
 * How long a call has to wait until the next of the servers that have just started takes part. Undefined if their votes
 * could not have changed the outcome of its attempt.
 *
 * It is the shortest of their times, so that all competitors are back as soon as a majority can grant the lock.
 */
export function findStartDelayMs({ votes, tally }: Round): number | undefined {
  const youngMs = listYoungMs(votes);
  if (youngMs.length === 0) return undefined;
  const ofOthers = { ...tally, failed: tally.failed - youngMs.length };
  const isDecided = decideVerdict(ofOthers) !== undefined && lossReason(ofOthers) !== undefined;
  return isDecided ? undefined : Math.min(...youngMs);
}

/** Whether a majority has granted, or may do so when the servers that have just started take part. */
export const mayGrant = (round: Round): boolean =>
  decideVerdict(round.tally) === "won" || findStartDelayMs(round) !== undefined;

/** Calls back as soon as it is known that servers which have just started have not held up the round's attempt. */
export function unlessDelayed(round: Round, callback: () => void): void {
  const isDelayed = (): boolean => findStartDelayMs(round) !== undefined;
  if (!isDelayed()) {
    callback();
    return;
  }
  // The missing votes may still name a holder.
  round.onDecision(lossReason, () => {
    if (!isDelayed()) callback();
  });
}
