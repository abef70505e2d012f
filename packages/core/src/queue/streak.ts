import type { Settings } from "../base/settings.ts";
import { remainingMs } from "../base/validity.ts";
import type { Place } from "../line/place.ts";
import type { Instant } from "../runtime/clock.ts";
import type { HeldLock } from "./held-lock.ts";

/*
 * For a short time after a process has got a lock, its tasks follow each other without standing in the line, and reuse
 * the keys if they can. That saves round trips ("Lock Cohorting", Dice, Marathe & Shavit, PPoPP 2012).
 */

/** A streak lasts for this part of `retryDelayMs`. */
const STREAK_DELAYS = 0.5;

/** If other processes wait, a streak has at most this many leases for each waiting task, so that their waits stay short. */
const LEASES_PER_TASK = 3;

/** Keys are reused while this part of their TTL is left, because then they are as good as new ones. */
const FRESH = 0.9;

/** Options that decide how keys are set, extended and released. */
const KEY_OPTIONS = ["nodeTimeoutMs", "driftFactor", "waitUntil", "wakeUp"] as const;

/** The time during which the tasks of this process keep a lock among themselves, by the monotonic clock. */
export interface Streak {
  readonly sinceMs: number;
  readonly untilMs: number;
  /** How many more tasks may follow. */
  readonly successors: number;
}

/** What a task gets from the one before it in a streak: the right to pass the line, and perhaps its keys. */
export interface Succession {
  readonly streak: Streak;
  /** The lock of the task before, and its place in the line. */
  readonly lock: HeldLock;
  readonly place: Place | undefined;
  /** Whether the keys of that lock are still set, and belong to the next task now. */
  readonly reusesKeys: boolean;
}

/** A lease at its release. */
export interface EndedLease {
  readonly lock: HeldLock;
  /** Its deadline and TTL after all extensions. */
  readonly deadline: Instant;
  readonly ttlMs: number;
  readonly wasLost: boolean;
  /** How long its keys have to stay because of `minHoldMs`. */
  readonly keepMs: number;
  readonly now: Instant;
}

/** @param waitingTasks - How many tasks wait behind the first holder. Infinity if no other process is known to wait. */
export const beginStreak = (
  nowMs: number,
  waitingTasks: number,
  { retryDelayMs }: Settings,
): Streak => ({
  sinceMs: nowMs,
  untilMs: nowMs + retryDelayMs * STREAK_DELAYS,
  successors: waitingTasks * LEASES_PER_TASK,
});

/** Whether another task may follow. */
export const mayContinue = ({ successors, untilMs }: Streak, now: Instant): boolean =>
  successors > 0 && now.monotonicMs < untilMs;

/** The streak as the next task sees it. */
export const continueStreak = ({ sinceMs, untilMs, successors }: Streak): Streak => ({
  sinceMs,
  untilMs,
  successors: successors - 1,
});

/**
 * Whether the next task can go on with the keys of a lease. With fencing it needs a token of its own.
 *
 * @param previous - The settings of the lease.
 * @param next - The settings of the next task.
 */
export function canReuseKeys(
  { lock, deadline, ttlMs, now }: EndedLease,
  previous: Settings,
  next: Settings,
): boolean {
  const { keyStates, fence, primitive } = lock.claim;
  return (
    primitive.check !== undefined &&
    !next.fencing &&
    fence === undefined &&
    !keyStates.isExtending &&
    lock.owner === next.owner &&
    ttlMs === next.ttlMs &&
    remainingMs(deadline, now) >= FRESH * ttlMs &&
    // An extension can have asked for more. If the next holder crashed, its keys would outlive its TTL.
    keyStates.leftMs <= ttlMs &&
    KEY_OPTIONS.every((name) => previous[name] === next[name])
  );
}
