import { isLoading, isRefusedByDriver } from "../base/error-kinds.ts";
import type { NodeGroup } from "../nodes/node-group.ts";

/** A short delay is this part of the time so far. */
const SHORT_DELAY_SHARE = 1 / 8;

/** A short delay lasts at least this long for each unreleased key, or thousands of them would keep the process busy. */
const DELAY_PER_KEY_MS = 0.25;

/**
 * The delays between the repeated releases on one node. They begin at one timeout and double, because a failed release
 * may have cost the server work or a Worker one of its requests, may wait in a client's queue, or may only be slow.
 */
export class ReleaseDelays {
  readonly #nodeGroup: NodeGroup;
  readonly #timeoutMs: number;
  /** By the monotonic clock. */
  readonly #startMs: number;
  #nextDelayMs: number;
  #endSleep: (() => void) | undefined;
  #cancelEarlyEnd: (() => void) | undefined;

  constructor(nodeGroup: NodeGroup, timeoutMs: number) {
    this.#nodeGroup = nodeGroup;
    this.#timeoutMs = timeoutMs;
    this.#startMs = nodeGroup.clock.monotonicMs();
    this.#nextDelayMs = timeoutMs;
  }

  /** Waits until the next release is due, or the keys expire after `leftMs`. Once they have, waits for one timeout. */
  async wait(leftMs: number): Promise<void> {
    const delayMs = leftMs > 0 ? Math.min(this.#nextDelayMs, leftMs) : this.#timeoutMs;
    this.#nextDelayMs *= 2;
    await this.#nodeGroup.background.sleep(delayMs, (end) => {
      this.#endSleep = end;
    });
    this.#cancelEarlyEnd?.();
  }

  /**
   * Shortens the current delay if the latest release has failed as it does during a restart. Such a release is cheap to
   * repeat, and a server that comes back with its data would otherwise keep the keys for as long again as it was away.
   */
  noteFailure(cause: Error): void {
    if (!isRefusedByDriver(cause) && !isLoading(cause)) return;
    const { clock, background, releasing } = this.#nodeGroup;
    const elapsedMs = clock.monotonicMs() - this.#startMs;
    const delayMs = Math.max(
      this.#timeoutMs,
      elapsedMs * SHORT_DELAY_SHARE,
      releasing.size * DELAY_PER_KEY_MS,
    );
    this.#nextDelayMs = Math.min(this.#nextDelayMs, 2 * delayMs);
    this.#cancelEarlyEnd?.();
    this.#cancelEarlyEnd = background.schedule(delayMs, () => this.end());
  }

  /** Ends the current delay. */
  end(): void {
    this.#endSleep?.();
  }
}
