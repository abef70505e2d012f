/** The pauses between repeated attempts. */
export class Backoff {
  readonly #firstMs: number;
  readonly #maxMs: number;
  #delayMs = 0;
  #lastMs = -Infinity;

  /** The pause doubles from `firstMs` to `maxMs`, and starts anew after a quiet time. */
  constructor(firstMs: number, maxMs: number = firstMs) {
    this.#firstMs = firstMs;
    this.#maxMs = maxMs;
  }

  get isPausing(): boolean {
    return performance.now() - this.#lastMs < this.#delayMs;
  }

  startPause(): void {
    const nowMs = performance.now();
    const wasQuiet = nowMs - this.#lastMs > 2 * this.#maxMs;
    this.#delayMs = wasQuiet ? this.#firstMs : Math.min(2 * this.#delayMs, this.#maxMs);
    this.#lastMs = nowMs;
  }
}
