import { roundTimeoutMs } from "../base/settings.ts";
import { Call } from "./call.ts";
import { type FailedAttempt, isBlockedByRestarts } from "./failed-attempt.ts";
import { RetryTimer } from "./retry-timer.ts";

/** A call that waits outside the line. It waits longer after each failure, and retries early if it hears of a release. */
export class BackoffCall extends Call {
  readonly #timer: RetryTimer = new RetryTimer(this);

  override get keepsWaiting(): boolean {
    const { engine, settings, wait } = this;
    return wait.leftMs() > roundTimeoutMs(engine.nodeGroup.nodes, settings);
  }

  override end(): void {
    this.#timer.listen([]);
    super.end();
  }

  override async waitToRetry(failure: FailedAttempt): Promise<void> {
    const { primitive, settings, turn } = this;
    const delayMs = this.#timer.chooseDelayMs(failure);
    // If nobody can get the lock, a release would not help, and other tasks need not try.
    const isBlocked = isBlockedByRestarts(failure);
    this.#timer.listen(settings.wakeUp && !isBlocked ? primitive.channels : []);
    if (!isBlocked) turn.yieldResources();
    await this.#timer.sleep(delayMs);
    this.#timer.clearMessage();
  }
}
