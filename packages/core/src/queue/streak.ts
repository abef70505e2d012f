import type { Settings } from "../base/settings.ts";
import type { Instant } from "../runtime/clock.ts";

/*
 * For a short time after a process has got a lock, its tasks follow each other without standing in the line, and reuse
 * the keys if they can. That saves round trips ("Lock Cohorting", Dice, Marathe & Shavit, PPoPP 2012).
 */

/** A streak lasts for this part of `retryDelayMs`. */
const STREAK_DELAYS = 0.5;

/** If other processes wait, a streak has at most this many leases for each waiting task, so that their waits stay short. */
const LEASES_PER_TASK = 3;

/** The time during which the tasks of this process keep a lock among themselves, by the monotonic clock. */
export interface Streak {
  readonly sinceMs: number;
  readonly untilMs: number;
  /** How many more tasks may follow. */
  readonly successorsLeft: number;
}

/** @param waitingTasks - How many tasks wait behind the first holder. Infinity if no other process is known to wait. */
export const beginStreak = (
  nowMs: number,
  waitingTasks: number,
  { retryDelayMs }: Settings,
): Streak => ({
  sinceMs: nowMs,
  untilMs: nowMs + retryDelayMs * STREAK_DELAYS,
  successorsLeft: waitingTasks * LEASES_PER_TASK,
});

/** Whether another task may follow. */
export const mayContinue = ({ successorsLeft, untilMs }: Streak, now: Instant): boolean =>
  successorsLeft > 0 && now.monotonicMs < untilMs;

/** The streak as the next task sees it. */
export const continueStreak = ({ sinceMs, untilMs, successorsLeft }: Streak): Streak => ({
  sinceMs,
  untilMs,
  successorsLeft: successorsLeft - 1,
});
