import { isRedlockError } from "@redlatch/core/internal";
import { type Lease, startTimer, subdivide } from "@redlatch/drop-in";
import { createExecutionError } from "./errors.ts";
import type { Settings } from "./settings.ts";

/** Aborts when the lock is lost. Then `error` says why. */
export type RedlockAbortSignal = AbortSignal & { error?: Error };

/** The longest time between two extensions, as a part of the duration. The rest is for servers that fail meanwhile. */
const EXTEND_AT = 1 / 4;

/** The shortest time between two extensions, in milliseconds. */
const SHORTEST_DELAY_MS = 20;

/** The public members of a lock. Subclasses and tests may have replaced them. */
interface Renewable<Lock> {
  readonly expiration: number;
  extend(durationMs: number): Promise<Lock>;
  release(): Promise<unknown>;
}

/** Keeps the lock of `using` extended. */
export class Renewal<Lock extends Renewable<Lock>> {
  readonly #controller = new AbortController();
  readonly signal: RedlockAbortSignal = this.#controller.signal;
  readonly #durationMs: number;
  /** How long before its expiration the lock is extended. */
  readonly #marginMs: number;
  readonly #findLease: (lock: Lock) => Lease | undefined;
  #lock: Lock;
  #lease: Lease | undefined;
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(
    lock: Lock,
    durationMs: number,
    settings: Settings,
    findLease: (lock: Lock) => Lease | undefined,
  ) {
    const validityMs = durationMs * (1 - settings.driftFactor);
    const untilThresholdMs = validityMs - (settings.automaticExtensionThreshold || 0);
    const intervalMs = Math.max(untilThresholdMs, SHORTEST_DELAY_MS);
    this.#marginMs = validityMs - subdivide(intervalMs, durationMs * EXTEND_AT);
    this.#durationMs = durationMs;
    this.#findLease = findLease;
    this.#lock = lock;
    this.#watch(lock);
  }

  /** Ends the extensions and releases the lock. */
  async release(): Promise<void> {
    this.#stop();
    await this.#lock.release();
  }

  get #leftMs(): number {
    // A stub may have no expiration.
    return (this.#lock.expiration ?? Infinity) - Date.now();
  }

  #watch(lock: Lock): void {
    this.#lock = lock;
    this.#schedule(this.#leftMs - this.#marginMs);
    this.#lease?.watch(undefined);
    this.#lease = this.#findLease(lock);
    this.#lease?.watch((error) => this.#abort(createExecutionError(error, [])));
  }

  #schedule(delayMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = startTimer(() => this.#extend(), delayMs);
  }

  async #extend(): Promise<void> {
    // The retries of `extend` may end too early, or come too late.
    this.#schedule(Math.max(this.#leftMs / 2, SHORTEST_DELAY_MS));
    try {
      const lock = await this.#lock.extend(this.#durationMs);
      if (lock && !this.#isStopped) this.#watch(lock);
    } catch (error) {
      // A lease reports its own loss.
      if (this.#lease) return;
      const isLost = this.#leftMs <= 0 || isRedlockError((error as Error)?.cause, "LEASE_LOST");
      if (isLost) this.#abort(error as Error);
    }
  }

  #abort(error: Error): void {
    if (this.#isStopped) return;
    this.#stop();
    this.signal.error = error;
    this.#controller.abort();
  }

  #stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }
}
