import { isLoading, isRefusedByDriver } from "../base/error-kinds.ts";
import type { NodeGroup } from "../nodes/node-group.ts";

/** A short pause is this part of the time so far. */
const SHORT_PAUSE_SHARE = 1 / 8;

/** A short pause lasts at least this long for each unreleased key, or thousands of them would keep the process busy. */
const PAUSE_PER_KEY_MS = 0.25;

/**
 * The pauses between the repeated releases on one node. They begin at one timeout and double, because a failed release
 * may have cost the server work or a Worker one of its requests, may wait in a client's queue, or may only be slow.
 */
export class ReleasePauses {
  readonly #nodeGroup: NodeGroup;
  readonly #timeoutMs: number;
  /** By the monotonic clock. */
  readonly #startMs: number;
  #nextPauseMs: number;
  #endSleep: (() => void) | undefined;
  #cancelEarlyEnd: (() => void) | undefined;

  constructor(nodeGroup: NodeGroup, timeoutMs: number) {
    this.#nodeGroup = nodeGroup;
    this.#timeoutMs = timeoutMs;
    this.#startMs = nodeGroup.clock.monotonicMs();
    this.#nextPauseMs = timeoutMs;
  }

  /** Pauses until the next release is due, or the keys expire after `leftMs`. Once they have, pauses for one timeout. */
  async wait(leftMs: number): Promise<void> {
    const pauseMs = leftMs > 0 ? Math.min(this.#nextPauseMs, leftMs) : this.#timeoutMs;
    this.#nextPauseMs *= 2;
    await this.#nodeGroup.background.sleep(pauseMs, (end) => {
      this.#endSleep = end;
    });
    this.#cancelEarlyEnd?.();
  }

  /**
   * Shortens the current pause if the latest release has failed as it does during a restart. Such a release is cheap to
   * repeat, and a server that comes back with its data would otherwise keep the keys for as long again as it was away.
   */
  noteFailure(cause: Error): void {
    if (!isRefusedByDriver(cause) && !isLoading(cause)) return;
    const { clock, background, releasing } = this.#nodeGroup;
    const elapsedMs = clock.monotonicMs() - this.#startMs;
    const pauseMs = Math.max(
      this.#timeoutMs,
      elapsedMs * SHORT_PAUSE_SHARE,
      releasing.size * PAUSE_PER_KEY_MS,
    );
    this.#nextPauseMs = Math.min(this.#nextPauseMs, 2 * pauseMs);
    this.#cancelEarlyEnd?.();
    this.#cancelEarlyEnd = background.schedule(pauseMs, () => this.end());
  }

  /** Ends the current pause. */
  end(): void {
    this.#endSleep?.();
  }
}
