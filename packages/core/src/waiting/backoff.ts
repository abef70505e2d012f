import type { Settings } from "../base/settings.ts";

/** Outside a line, the delay grows to at most this many times its first value. */
export const MAX_GROWTH = 10;

/** The delay doubles with each failed attempt, so it is at its longest after this many. */
export const FAILURES_UNTIL_LONGEST: number = Math.ceil(Math.log2(MAX_GROWTH));

/**
 * After slow attempts, the delay grows only to this many times `retryDelayMs`. An attempt that has timed out would
 * otherwise keep its call asleep long after the nodes are back. Without any growth, distant waiters poll twice as often.
 */
const MAX_RETRY_DELAYS = 20;

/** After a split vote the competitors spread over this many times the duration of an attempt. */
const SPLIT_SPREAD = 8;

/**
 * How long to wait after a failed attempt. Considerably longer than a majority takes to answer, as the Redis
 * documentation demands, so that competitors do not stay in step.
 *
 * @param attempts - How many attempts have failed before this one. The delay doubles with each.
 * @param uniform - A random number in [0, 1). It spreads the delay by `retryJitter` in both directions.
 */
export function backoffMs(
  { retryDelayMs, retryJitter }: Pick<Settings, "retryDelayMs" | "retryJitter">,
  attempts: number,
  attemptMs: number,
  uniform: number,
): number {
  const firstMs = Math.max(retryDelayMs, 2 * attemptMs);
  const longestMs = Math.max(firstMs, MAX_RETRY_DELAYS * retryDelayMs);
  const baseMs = Math.min(firstMs * Math.min(2 ** attempts, MAX_GROWTH), longestMs);
  return baseMs * (1 + retryJitter * (2 * uniform - 1));
}

/** The upper limit of {@link backoffMs} after attempts of this duration. */
export const longestBackoffMs = (settings: Settings, attemptMs: number): number =>
  backoffMs(settings, FAILURES_UNTIL_LONGEST, attemptMs, 1);

/**
 * How long to wait after a split vote, so that one of the competitors is first next time.
 *
 * @param attemptMs - At least a millisecond counts: a clock with a low resolution may have measured 0.
 * @param uniform - A random number in [0, 1).
 * @param leftMs - The time that the call has left. Delays that were cut off at its end would all be the same.
 */
export function splitVoteDelayMs(
  attemptMs: number,
  uniform: number,
  leftMs: number = Infinity,
): number {
  const unitMs = Math.max(1, attemptMs);
  const leastMs = Math.min(2 * unitMs, leftMs / 2);
  return leastMs + Math.min(SPLIT_SPREAD * unitMs, leftMs - leastMs) * uniform;
}
