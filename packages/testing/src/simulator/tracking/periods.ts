/** Adds up periods of time, and counts the parts that overlap only once. */
export class Periods {
  /** They do not overlap, and the latest comes last. */
  readonly #periods: { readonly fromMs: number; readonly untilMs: number }[] = [];

  get totalMs(): number {
    return this.#periods.reduce((sumMs, { fromMs, untilMs }) => sumMs + untilMs - fromMs, 0);
  }

  /** Adds a period that ends after all others. */
  add(fromMs: number, untilMs: number): void {
    if (fromMs >= untilMs) return;
    const firstOverlap = this.#periods.findLastIndex((period) => period.untilMs < fromMs) + 1;
    const [first] = this.#periods.splice(firstOverlap);
    this.#periods.push({ fromMs: Math.min(fromMs, first?.fromMs ?? fromMs), untilMs });
  }
}
