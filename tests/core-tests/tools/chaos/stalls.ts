const TICK_MS = 10;
/** Shorter delays of timers are normal. */
const LEAST_STALL_MS = 50;

/**
 * Measures how long this process did not run, because it was suspended or got no CPU time. No library can keep its time
 * limits then.
 */
export class Stalls {
  #totalMs = 0;
  #seenMs: number = performance.now();
  readonly #ticking: NodeJS.Timeout = setInterval(() => this.#tick(), TICK_MS);

  /** The total time, in milliseconds. */
  stalledMs(): number {
    this.#tick();
    return this.#totalMs;
  }

  stop(): void {
    clearInterval(this.#ticking);
  }

  #tick(): void {
    const nowMs = performance.now();
    const lateMs = nowMs - this.#seenMs - TICK_MS;
    if (lateMs >= LEAST_STALL_MS) this.#totalMs += lateMs;
    this.#seenMs = nowMs;
  }
}
