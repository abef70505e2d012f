import type { RedlockError } from "../base/errors.ts";
import type { Clock } from "../runtime/clock.ts";
import type { CandidateOptions } from "./election-types.ts";

/** Decides by `stallMs` and `healthCheck` whether a leader may renew, and remembers why it may not. */
export class LeaderHealth {
  readonly #clock: Clock;
  readonly #healthCheck: CandidateOptions["healthCheck"];
  readonly #stallMs: number;
  /** When the work last reported progress, by the monotonic clock. */
  #progressMs = 0;
  /** What has held back the renewals since the last one was sent. */
  #obstacle: "stall" | "failed check" | "pending check" | undefined;
  readonly #report: (error: unknown) => void;

  /** @param report - Receives the errors of the health check. */
  constructor(clock: Clock, options: CandidateOptions, report: (error: unknown) => void) {
    this.#clock = clock;
    this.#healthCheck = options.healthCheck;
    this.#stallMs = options.stallMs ?? Infinity;
    this.#report = report;
  }

  noteProgress(): void {
    this.#progressMs = this.#clock.monotonicMs();
  }

  /** Called when a term begins, and when a renewal is sent. */
  clearObstacle(): void {
    this.#obstacle = undefined;
  }

  /** Resolves with whether the leader may renew. Called before each renewal. */
  async check(): Promise<boolean> {
    if (this.#clock.monotonicMs() - this.#progressMs > this.#stallMs) {
      this.#obstacle = "stall";
      return false;
    }
    if (this.#healthCheck) this.#obstacle ??= "pending check";
    try {
      if ((await this.#healthCheck?.()) !== false) return true;
    } catch (error) {
      this.#report(error);
    }
    this.#obstacle = "failed check";
    return false;
  }

  /**
   * Adds the option that has stopped the renewals, if one has, to the reason why a term has run out.
   *
   * @param failure - Why the last renewal has failed, if it has.
   */
  explain(why: string, failure: RedlockError | undefined): string {
    switch (this.#obstacle) {
      case "stall":
        return `${why}, because leadership.progress() was not called within stallMs (${this.#stallMs} ms)`;
      case "failed check":
        return `${why}, because healthCheck has returned false or thrown`;
      case "pending check":
        // During an outage of Redis, the term can run out in the middle of an ordinary check.
        return failure ? why : `${why}, because healthCheck has not answered in time`;
      default:
        return why;
    }
  }
}
