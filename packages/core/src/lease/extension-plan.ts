import { driftMs, laterBy, laterDeadline, remainingMs, roundDown } from "../base/validity.ts";
import { type Instant, readClocks } from "../runtime/clock.ts";
import type { ExtendedLease } from "./extended-lease.ts";

/** Automatic extension runs after this part of the TTL, which leaves time for several more attempts. */
export const EXTEND_AT: number = 1 / 3;

/** If too few nodes have answered, it runs again after this part of the TTL. `LostKeys` also uses both. */
export const RETRY_AT: number = 1 / 10;

/** The time between extensions has this many slots. Those in one slot run at its start, and so share a wake-up. */
const SLOTS = 32;

/**
 * When a lease is next extended automatically.
 *
 * | phase   | meaning                                                                  |
 * | ------- | ------------------------------------------------------------------------ |
 * | planned | the next extension has a time                                            |
 * | begun   | it runs, or waits for another extension. Its result decides the next one |
 * | off     | `autoExtend` is false, or automatic extension has ended for good         |
 */
export class ExtensionPlan {
  readonly #lease: ExtendedLease;
  #phase: "planned" | "begun" | "off";
  #dueAt: Instant;

  /** @param leftMs - How long the lease still lasts. */
  constructor(lease: ExtendedLease, leftMs: number) {
    const { ttlMs, autoExtend = true, driftFactor } = lease.settings;
    this.#lease = lease;
    this.#phase = autoExtend ? "planned" : "off";
    // The first interval counts from when the keys were set, however late the answer came. A restored lease can have
    // more than its TTL left, and then counts from now.
    const validityMs = ttlMs - driftMs(ttlMs, driftFactor);
    const dueBeforeDeadlineMs = Math.max(leftMs, validityMs) - validityMs * this.#extendAt;
    this.#dueAt = laterBy(lease.deadline, -dueBeforeDeadlineMs);
  }

  get isOff(): boolean {
    return this.#phase === "off";
  }

  /** How long until the next extension. Infinity unless one is planned. */
  remainingMs(now: Instant): number {
    return this.#phase === "planned" ? remainingMs(this.#dueAt, now) : Infinity;
  }

  /** Notes that the planned extension has begun, so that the lease's timer starts no second one. */
  begin(): void {
    this.#phase = "begun";
  }

  /** Plans the next extension after one that has begun at `started` and has renewed the lease. */
  planNext(started: Instant, ttlMs: number): void {
    const intervalMs = ttlMs * this.#extendAt;
    // After an extension with a longer TTL, a usual one would not move the deadline for a while.
    const dueAt = laterDeadline(
      laterBy(started, intervalMs),
      laterBy(this.#lease.deadline, intervalMs - ttlMs),
      this.#now(),
    );
    this.planAt(roundDown(dueAt, intervalMs / SLOTS));
  }

  /** Plans the next extension after one that has not renewed the lease, or was not sent. */
  planRetry(ttlMs: number): void {
    // The extension that asked for a longer TTL may have failed.
    const shorterTtlMs = Math.min(ttlMs, this.#lease.settings.ttlMs);
    this.planAt(laterBy(this.#now(), shorterTtlMs * Math.min(RETRY_AT, this.#extendAt)));
  }

  /** A heartbeat calls this directly, because all its leases get the same time. */
  planAt(dueAt: Instant): void {
    if (this.#phase === "off") return;
    this.#phase = "planned";
    this.#dueAt = dueAt;
  }

  turnOff(): void {
    this.#phase = "off";
  }

  get #extendAt(): number {
    return this.#lease.lock.claim.primitive.extendAt ?? EXTEND_AT;
  }

  #now(): Instant {
    return readClocks(this.#lease.nodeGroup.clock);
  }
}
