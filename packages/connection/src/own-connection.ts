import type { Clock } from "@redlatch/core";
import { isUnanswered } from "@redlatch/core/internal";
import type { Connection, Connector } from "./driver.ts";
import { STILL_CONNECTING } from "./errors.ts";
import { startBackgroundTimer } from "./runtime/timer.ts";
import { LONGEST_BACKLOG_MS, OPEN_TIMEOUT_MS } from "./time-limits.ts";

export interface ConnectionListeners {
  /** Called once, whether the connection was lost, was closed, or could not be opened. */
  onClose?(): void;
  /** Called before that if the driver has reported the end: the connection was refused or lost. */
  onFailure?(cause: unknown): void;
  /** Called when a Cluster has lost the connection to one of its servers. */
  onServerLost?(): void;
  onMessage?(channel: string): void;
}

interface WatchedCommand {
  readonly key: string;
  readonly sentMs: number;
  /** When it was sent, or when a command ahead of it last got an answer, up to `LONGEST_BACKLOG_MS` later. */
  unansweredSinceMs: number;
  /** Whether the driver has given up on it. It then stays watched until any command gets an answer. */
  isGivenUp: boolean;
}

/** A connection of our own, from the attempt to open it to its end. */
export class OwnConnection {
  readonly startedMs: number;
  /** The connection as the adapter provides it. Commands that are sent directly on it are not watched. */
  readonly driver: Connection;
  /** Resolves when the attempt to connect is over, also if it has failed. */
  readonly attempt: Promise<void>;
  /** Called when the watched command has got a reply. */
  onAnswer: ((key: string, sentMs: number) => void) | undefined;
  readonly #clock: Clock;
  readonly #listeners: ConnectionListeners;
  #cause: unknown;
  #pendingCount = 0;
  #watched: WatchedCommand | undefined;
  #closedSilentSinceMs: number | undefined;
  #state: "opening" | "open" | "draining" | "closed" = "opening";
  #endAttempt = (): void => {};

  constructor(client: Connector, clock: Clock, listeners: ConnectionListeners = {}) {
    this.startedMs = clock.monotonicMs();
    this.#clock = clock;
    this.#listeners = listeners;
    this.driver = client.connect({
      onReady: () => {
        if (this.#state === "opening") this.#state = "open";
        this.#endAttempt();
      },
      onFailure: (cause) => {
        if (!this.isClosed) listeners.onFailure?.(cause);
        this.close(cause);
      },
      onServerLost: () => listeners.onServerLost?.(),
      onMessage: (channel) => listeners.onMessage?.(channel),
    });
    const cancelTimeout = startBackgroundTimer(clock, OPEN_TIMEOUT_MS, () =>
      this.close(new Error(STILL_CONNECTING)),
    );
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#endAttempt = resolve;
    this.attempt = promise.then(cancelTimeout);
  }

  get isReady(): boolean {
    return this.#state === "open" && this.driver.isReady;
  }

  get isClosed(): boolean {
    return this.#state === "closed";
  }

  /** Why it was lost or could not be opened. */
  get cause(): unknown {
    return this.#cause;
  }

  /** The number of unanswered commands. */
  get pendingCount(): number {
    return this.#pendingCount;
  }

  /** One unanswered command. Answers to later ones prove nothing: in a Cluster they may come from other masters. */
  get watched(): Readonly<WatchedCommand> | undefined {
    return this.#watched;
  }

  /** Since when it is closed, or a command is unanswered. Infinity if neither is so. */
  get silentSinceMs(): number {
    return this.#closedSilentSinceMs ?? this.#watched?.sentMs ?? Infinity;
  }

  /**
   * Watches a command that has just been sent on `driver`, and passes its reply on.
   *
   * @param onError - Works like a `catch` on the result, without another promise for each command.
   */
  watch(
    key: string,
    sentMs: number,
    answer: Promise<unknown>,
    onError: (error: unknown) => unknown,
  ): Promise<unknown> {
    const isWatched = !this.#watched;
    this.#watched ??= { key, sentMs, unansweredSinceMs: sentMs, isGivenUp: false };
    const watchedAtSend = this.#watched;
    this.#pendingCount++;
    return answer.then(
      (reply) => {
        if (isWatched) this.onAnswer?.(key, sentMs);
        this.#endCommand(watchedAtSend, { isWatched, isAnswered: true });
        return reply;
      },
      (error) => {
        this.#endCommand(watchedAtSend, { isWatched, isAnswered: !isUnanswered(error) });
        return onError(error);
      },
    );
  }

  /** Resolves when the server of `key` has answered, also with an error, or when the connection is lost. */
  async probe(key: string): Promise<void> {
    await this.driver.send(["PTTL", key], key).catch(() => {});
  }

  /** Closes after the last answer, because the core has to learn of keys that were set late. */
  drain(): void {
    if (this.#pendingCount === 0) this.close();
    else if (this.#state === "open") this.#state = "draining";
  }

  close(cause?: unknown): void {
    if (this.#state === "closed") return;
    this.#state = "closed";
    this.#cause = cause;
    this.#closedSilentSinceMs = this.#watched?.sentMs ?? this.#clock.monotonicMs();
    this.driver.close();
    this.#endAttempt();
    this.#listeners.onClose?.();
  }

  #endCommand(
    watchedAtSend: WatchedCommand,
    { isWatched, isAnswered }: { isWatched: boolean; isAnswered: boolean },
  ): void {
    const watched = this.#watched;
    if (watched && (isWatched || watched.isGivenUp)) {
      if (isAnswered) this.#watched = undefined;
      else watched.isGivenUp = true;
    } else if (watched && watched !== watchedAtSend && isAnswered) {
      // This command was ahead of the watched one, which is only waiting for its turn.
      const nowMs = this.#clock.monotonicMs();
      watched.unansweredSinceMs = Math.min(nowMs, watched.sentMs + LONGEST_BACKLOG_MS);
    }
    this.#pendingCount--;
    // The close is delayed, because the node must not count as ordered while the core handles this answer.
    if (this.#pendingCount === 0 && this.#state === "draining")
      startBackgroundTimer(this.#clock, 0, () => this.close());
  }
}
