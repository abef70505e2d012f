import type { Warnings } from "../base/warnings.ts";
import type { Clock } from "../runtime/clock.ts";
import { WaitGroup } from "../runtime/wait-group.ts";

type WaitUntil = (promise: Promise<unknown>) => void;

/** The work of one Redlock that continues after a call has returned. */
export class Background {
  /** Rounds that wait for votes, and other work that `close` waits for. */
  readonly work: WaitGroup = new WaitGroup();
  readonly #clock: Clock;
  readonly #warnings: Warnings;
  readonly #sleeping = new Set<() => void>();
  #isClosed = false;

  constructor(clock: Clock, warnings: Warnings) {
    this.#clock = clock;
    this.#warnings = warnings;
  }

  /** Whether the Redlock is closed. Then no background work starts or waits any more. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Lets `close` and serverless platforms wait for `work`. */
  track(work: Promise<unknown>, waitUntil?: WaitUntil): void {
    this.work.track(work).catch(() => {});
    // A failure of `waitUntil` must not affect the lock, or become an unhandled rejection.
    if (waitUntil) this.#passToPlatform(work, waitUntil).catch(() => {});
  }

  /** Warns only if `waitUntil` throws. If it returns a promise that rejects, the platform may still have the work. */
  async #passToPlatform(work: Promise<unknown>, waitUntil: WaitUntil): Promise<void> {
    try {
      // Without `await`, a rejection skips the `catch` block.
      return waitUntil(work);
    } catch (error) {
      this.#warnings.print(
        "waitUntil",
        `waitUntil threw an error, so the platform may cut off a release. If you passed a method such as ctx.waitUntil, pass (promise) => ctx.waitUntil(promise) instead. The error was "${String(error)}"`,
      );
    }
  }

  /**
   * Waits for `ms`, or until the Redlock closes. Does not keep the process alive.
   *
   * @param onStart - Receives the function that ends the wait.
   */
  sleep(ms: number, onStart?: (end: () => void) => void): Promise<void> {
    return new Promise((resolve) => {
      if (this.#isClosed) return resolve();
      const cancel = this.schedule(ms, resolve);
      onStart?.(() => {
        cancel();
        resolve();
      });
    });
  }

  /** Like `sleep`, with a callback. Returns a function that cancels it. */
  schedule(ms: number, callback: () => void): () => void {
    const cancel = (): void => {
      cancelTimer();
      this.#sleeping.delete(end);
    };
    const end = (): void => {
      cancel();
      callback();
    };
    const cancelTimer = this.#clock.after(ms, end, true);
    this.#sleeping.add(end);
    return cancel;
  }

  /** Ends all waits. Resolves when the commands in progress have ended, at their timeouts at the latest. */
  close(): Promise<void> {
    this.#isClosed = true;
    for (const end of this.#sleeping) end();
    return this.work.wait();
  }
}
