import type { Clock } from "../runtime/clock.ts";

/** A server that delays a call for longer keeps restarting, or its clock stands still. That is an outage. */
export const LONGEST_START_DELAY_MS = 6_000;

/**
 * Adds up the time in which calls of one Redlock wait for servers that have just started. No call counts that time
 * against its `waitMs`, because it may be in the local queue behind one that is delayed. Times are those of the
 * monotonic clock.
 */
export class StartDelays {
  readonly #clock: Clock;
  #delayedCalls = 0;
  #untilMs = -Infinity;
  #totalMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The length of all delays, including the rest of the present one. Delays that overlap count once. */
  get totalMs(): number {
    return this.#totalMs;
  }

  /** The part of that which has passed. */
  passedMs(): number {
    if (this.#delayedCalls === 0) return this.#totalMs;
    return this.#totalMs - Math.max(0, this.#untilMs - this.#clock.monotonicMs());
  }

  begin(delayMs: number): void {
    const nowMs = this.#clock.monotonicMs();
    const fromMs = this.#delayedCalls === 0 ? nowMs : Math.max(nowMs, this.#untilMs);
    this.#delayedCalls++;
    this.#untilMs = Math.max(fromMs, nowMs + delayMs);
    this.#totalMs += this.#untilMs - fromMs;
  }

  end(): void {
    // The last delay ends early if its call is aborted, or if the clock is a fake one that stands still.
    if (this.#delayedCalls === 1) this.#totalMs = this.passedMs();
    this.#delayedCalls--;
  }
}
