import type { Settings } from "../base/settings.ts";
import { remainingMs } from "../base/validity.ts";
import type { Place } from "../line/place.ts";
import type { Primitive } from "../quorum/primitive.ts";
import { type Clock, type Instant, readClocks } from "../runtime/clock.ts";
import type { HeldLock } from "./held-lock.ts";
import { continueStreak, type Streak } from "./streak.ts";

/** Keys are reused while this part of their TTL is left, because then they are as good as new ones. */
const FRESH = 0.9;

/** Options that decide how keys are set, extended and released. */
const KEY_OPTIONS = ["nodeTimeoutMs", "driftFactor", "waitUntil", "wakeUp"] as const;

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

/** The lock of a task that goes on with the keys of the one before it. */
export interface ReusedLock {
  readonly lock: HeldLock;
  readonly leftMs: number;
}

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

/** Continues a streak with the keys of a lease, which stay on the nodes. */
export const passKeysOn = (
  streak: Streak,
  { lock, deadline, now }: EndedLease,
  place: Place | undefined,
): Succession => ({
  streak: continueStreak(streak),
  lock: { ...lock, deadline, heldSince: now, grantedAt: now },
  place,
  reusesKeys: true,
});

/** Continues a streak after the release of the keys. The next task only passes the line. */
export const passTurnOn = (
  streak: Streak,
  lock: HeldLock,
  place: Place | undefined,
): Succession => ({
  streak: continueStreak(streak),
  lock,
  place,
  reusesKeys: false,
});

/** Lets the readers that have waited behind the ticket of a new holder pass the line with it. */
export function leadReaders(
  streak: Streak,
  lock: HeldLock,
  place: Place | undefined,
): Succession | undefined {
  return place?.hasWaited ? { streak, lock, place, reusesKeys: false } : undefined;
}

/**
 * Gives a call the right to pass the line, or the keys if they are still valid. Returns the lock in the second case, and
 * the place of the succession then belongs to the call.
 */
export function acceptSuccession(
  { lock, place, reusesKeys }: Succession,
  primitive: Primitive,
  ownPlace: Place | undefined,
  clock: Clock,
): ReusedLock | undefined {
  if (!reusesKeys) {
    ownPlace?.goFirst(lock.token);
    return undefined;
  }
  const leftMs = remainingMs(lock.deadline, readClocks(clock));
  if (leftMs <= 0 || lock.claim.checks?.areKeysGone) {
    lock.claim.release();
    return undefined;
  }
  place?.passTo(primitive);
  return { lock, leftMs };
}

/** Releases the keys that were left to a call that will not use them. */
export function declineSuccession({ lock, reusesKeys }: Succession, { wakeUp }: Settings): void {
  if (reusesKeys) lock.claim.release({ publishes: wakeUp });
}
