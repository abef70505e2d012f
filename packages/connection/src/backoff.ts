/** Spaces out something that is asked for again and again. */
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

  /** Returns whether the pause is over. If so, the next one begins. */
  tryPass(): boolean {
    const nowMs = performance.now();
    const elapsedMs = nowMs - this.#lastMs;
    if (elapsedMs < this.#delayMs) return false;
    const wasQuiet = elapsedMs > 2 * this.#maxMs;
    this.#delayMs = wasQuiet ? this.#firstMs : Math.min(2 * this.#delayMs, this.#maxMs);
    this.#lastMs = nowMs;
    return true;
  }
}
