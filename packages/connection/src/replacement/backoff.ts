import type { Clock } from "@redlatch/core";

/** The delays between repeated attempts. */
export class Backoff {
  readonly #clock: Clock;
  readonly #firstMs: number;
  readonly #maxMs: number;
  #delayMs = 0;
  #lastMs = -Infinity;

  /** The delay doubles from `firstMs` to `maxMs`, and starts anew after a quiet time. */
  constructor(clock: Clock, firstMs: number, maxMs: number = firstMs) {
    this.#clock = clock;
    this.#firstMs = firstMs;
    this.#maxMs = maxMs;
  }

  get isDelaying(): boolean {
    return this.#clock.monotonicMs() - this.#lastMs < this.#delayMs;
  }

  startDelay(): void {
    const nowMs = this.#clock.monotonicMs();
    const wasQuiet = nowMs - this.#lastMs > 2 * this.#maxMs;
    this.#delayMs = wasQuiet ? this.#firstMs : Math.min(2 * this.#delayMs, this.#maxMs);
    this.#lastMs = nowMs;
  }
}
