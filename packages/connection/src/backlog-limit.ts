import type { Clock } from "@redlatch/core";
import { startBackgroundTimer } from "./runtime/timer.ts";
import { GRACE_MS, SILENCE_MS } from "./time-limits.ts";

/** How many commands may wait for a silent server. Some have to, so that releases follow the locks they undo. */
const MAX_BACKLOG = 1_000;

/** A long time without an answer. */
interface Silence {
  /** When the oldest command began to wait. This tells one silence from the next. */
  readonly sinceMs: number;
  /** Whether the process has had time to send and to read since the silence was noticed. */
  isConfirmed: boolean;
}

/** Decides when a silent server gets no more commands, so that they do not fill the memory. */
export class BacklogLimit {
  readonly #clock: Clock;
  #silence: Silence | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Returns whether another command may join the backlog. A busy process may be the cause of a silence, so that counts
   * only if it outlasts a timer.
   *
   * @param sinceMs - When the oldest command of the backlog began to wait.
   */
  admit(backlog: number, sinceMs: number | undefined): boolean {
    if (backlog <= MAX_BACKLOG || sinceMs === undefined) return true;
    if (this.#silence?.sinceMs === sinceMs) return !this.#silence.isConfirmed;
    if (this.#clock.monotonicMs() - sinceMs > SILENCE_MS) this.#noteSilence(sinceMs);
    return true;
  }

  #noteSilence(sinceMs: number): void {
    const silence: Silence = { sinceMs, isConfirmed: false };
    this.#silence = silence;
    const confirm = (): void => {
      silence.isConfirmed = true;
    };
    // The grace begins when the present task is over.
    startBackgroundTimer(this.#clock, 0, () =>
      startBackgroundTimer(this.#clock, GRACE_MS, confirm),
    );
  }
}
