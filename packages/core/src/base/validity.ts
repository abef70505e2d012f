import type { Instant } from "../runtime/clock.ts";

/*
 * How long a lease is valid (the Redis documentation, "Distributed Locks with Redis"). Every moment is read on two
 * clocks. The monotonic clock never jumps, and the wall clock goes on while the machine sleeps. A lease has expired as
 * soon as one of them says so.
 */

/** How far the clocks of a node and of this process can drift apart during `ttlMs`, and 2 ms for rounding in Redis. */
export const driftMs = (ttlMs: number, driftFactor: number): number =>
  Math.ceil(ttlMs * driftFactor) + 2;

/** The TTL that leaves `validityMs` after the drift is subtracted. */
export const ttlForValidity = (validityMs: number, driftFactor: number): number =>
  Math.max(10, Math.ceil((validityMs + 3) / (1 - driftFactor)));

/** The longest TTL that certainly leaves less than `validityMs` after the drift is subtracted. */
export const ttlBelowValidity = (validityMs: number, driftFactor: number): number =>
  Math.max(1, Math.floor(validityMs / (1 - driftFactor)));

/** The moment `ms` after another one, by both clocks. */
export const laterBy = ({ monotonicMs, wallMs }: Instant, ms: number): Instant => ({
  monotonicMs: monotonicMs + ms,
  wallMs: wallMs + ms,
});

/** The last moment up to `at` that is a multiple of `stepMs` by the monotonic clock. */
export const roundDown = (at: Instant, stepMs: number): Instant =>
  laterBy(at, -(at.monotonicMs % stepMs));

/** Until when a key certainly lives if it was set, or seen with this TTL, at `from` or later. */
export const deadlineAfter = (from: Instant, ttlMs: number, driftFactor: number): Instant =>
  laterBy(from, ttlMs - driftMs(ttlMs, driftFactor));

/** How long until `deadline`, by the clock that says less. */
export const remainingMs = (deadline: Instant, now: Instant): number =>
  Math.min(deadline.monotonicMs - now.monotonicMs, deadline.wallMs - now.wallMs);

/** How long ago `since` was, by the clock that says more. */
export const elapsedMs = (since: Instant, now: Instant): number => 0 - remainingMs(since, now);

/** How long ago `since` was, by the clock that says less. Never negative. */
export const surelyElapsedMs = (since: Instant, now: Instant): number =>
  Math.max(0, remainingMs(now, since));

/**
 * The deadline that leaves more time, so that an extension never shortens a lease. Does not mix the two: after the wall
 * clock was set back, its part of the old deadline would be too late.
 */
export const laterDeadline = (a: Instant, b: Instant, now: Instant): Instant =>
  remainingMs(b, now) > remainingMs(a, now) ? b : a;
