import { HoldLimitError, type RedlockError } from "../base/errors.ts";
import { elapsedMs } from "../base/validity.ts";
import { type Instant, readClocks } from "../runtime/clock.ts";
import type { ExtendedLease } from "./extended-lease.ts";

/** The limit if `maxHoldMs` is not set. */
const HOUR_MS = 3_600_000;

/**
 * How long a lease may be extended automatically.
 *
 * | kind    | applies to                               | what happens at the limit                                    |
 * | ------- | ---------------------------------------- | ------------------------------------------------------------ |
 * | warning | running work, if `maxHoldMs` is not set  | the signal aborts, a warning is printed, and the limit moves |
 * | final   | any other lease                          | the signal aborts, and automatic extension ends              |
 */
export class HoldLimit {
  readonly #lease: ExtendedLease;
  #kind: "final" | "warning" = "final";
  /** In milliseconds after the acquisition. */
  #limitMs: number;
  #error: RedlockError | undefined;

  constructor(lease: ExtendedLease) {
    const { ttlMs, autoExtend, maxHoldMs = HOUR_MS } = lease.settings;
    this.#lease = lease;
    // Under the default, a program that calls `extend` itself has the whole first TTL in which to call it.
    this.#limitMs = autoExtend === undefined ? Math.max(maxHoldMs, ttlMs) : maxHoldMs;
  }

  /** Whether a final limit has been reached. */
  get isOver(): boolean {
    return this.#kind === "final" && this.remainingMs(this.#now()) <= 0;
  }

  /** The error with which a final limit has ended automatic extension. */
  get error(): RedlockError | undefined {
    return this.#error;
  }

  remainingMs(now: Instant): number {
    return this.#limitMs - this.#heldMs(now);
  }

  /**
   * Starts `maxHoldMs` again if the lease is extended by default. A holder that extends or restores its lease is alive,
   * and has asked for no limit. So it also gets all of its TTL.
   */
  postpone(ttlMs: number): void {
    const { autoExtend, maxHoldMs = HOUR_MS } = this.#lease.settings;
    if (autoExtend !== undefined) return;
    const limitMs = this.#heldMs(this.#now()) + Math.max(maxHoldMs, ttlMs);
    this.#limitMs = Math.max(this.#limitMs, limitMs);
  }

  /** Notes that running work will release the lease, which therefore outlasts the default limit. */
  beginWork(): void {
    if (this.#lease.settings.maxHoldMs === undefined) this.#kind = "warning";
  }

  /** Tells the holder that a final limit has ended automatic extension. */
  reportEnd(): void {
    const { resources, settings, notice } = this.#lease;
    this.#error = new HoldLimitError(resources, settings.maxHoldMs ?? HOUR_MS);
    notice.interrupt(this.#error);
  }

  /** If work has reached a limit that only warns, tells it to stop, warns, and moves the limit to the next hour. */
  reportLongWork(): void {
    const { lock, nodeGroup, notice, resources } = this.#lease;
    const heldMs = this.#heldMs(this.#now());
    if (this.#kind === "final" || heldMs < this.#limitMs) return;
    const hours = Math.floor(heldMs / HOUR_MS);
    this.#limitMs = (hours + 1) * HOUR_MS;
    // `forceRelease` needs the name of a permit, not that of its semaphore.
    nodeGroup.warnings.printLongWork(lock.claim.primitive.resources, hours);
    notice.interrupt(new HoldLimitError(resources, HOUR_MS));
  }

  #heldMs(now: Instant): number {
    return elapsedMs(this.#lease.lock.heldSince, now);
  }

  #now(): Instant {
    return readClocks(this.#lease.nodeGroup.clock);
  }
}
