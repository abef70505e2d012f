import type { Command } from "@redlatch/core";
import type { Connection, ConnectionEvents, Connector } from "./driver.ts";
import { isTimeout, STILL_CONNECTING } from "./errors.ts";
import { after } from "./timer.ts";

/** Limits an attempt to connect, as a server may accept a connection and never answer. */
export const OPEN_TIMEOUT_MS = 10_000;
/** How long a command or an attempt to connect may be unanswered before another connection is tried. */
export const SILENCE_MS = 2_000;
/** How long a connection that is in doubt gets to prove itself. */
export const GRACE_MS = 200;
/** A connection that was not used for this long may be dead: firewalls drop it, and a frozen process misses its end. */
export const IDLE_MS = 30_000;

/** A connection of our own, from the attempt to open it to its end. */
export class Duplicate {
  readonly startedMs: number = performance.now();
  readonly connection: Connection;
  /** Resolves when the attempt to connect is over, also if it has failed. */
  readonly attempt: Promise<void>;
  /** Why it was lost or could not be opened. */
  cause: unknown;
  /** The number of unanswered commands. */
  pending = 0;
  /** One unanswered command. Other answers prove nothing: in a Cluster they may come from other masters. */
  watched: { readonly key: string; readonly sentMs: number } | undefined;
  /** Whether the driver has given up on the watched command. It then stays watched until the next answer. */
  #hasTimedOut = false;
  #state: "opening" | "open" | "draining" | "closed" = "opening";
  #endAttempt = (): void => {};
  readonly #onClose: () => void;

  constructor(
    client: Connector,
    onClose: () => void = () => {},
    onMessage: ConnectionEvents["onMessage"] = () => {},
  ) {
    this.#onClose = onClose;
    this.connection = client.connect({
      onReady: () => {
        if (this.#state === "opening") this.#state = "open";
        this.#endAttempt();
      },
      onFailure: (cause) => this.close(cause),
      onMessage,
    });
    const cancelTimeout = after(OPEN_TIMEOUT_MS, () => this.close(new Error(STILL_CONNECTING)));
    this.attempt = new Promise<void>((resolve) => {
      this.#endAttempt = resolve;
    }).then(cancelTimeout);
  }

  get isReady(): boolean {
    return this.#state === "open" && this.connection.isReady;
  }

  get isClosed(): boolean {
    return this.#state === "closed";
  }

  send(command: Command, key: string, onError: (error: unknown) => unknown): Promise<unknown> {
    const isWatched = !this.watched;
    this.watched ??= { key, sentMs: performance.now() };
    this.pending++;
    return this.connection.send(command, key).then(
      (reply) => {
        this.#noteAnswer(isWatched, false);
        return reply;
      },
      (error) => {
        this.#noteAnswer(isWatched, isTimeout(error));
        return onError(error);
      },
    );
  }

  /** Resolves when the server of `key` has answered, also with an error, or when the connection is lost. */
  async probe(key: string): Promise<void> {
    await this.connection.send(["PTTL", key], key).catch(() => {});
  }

  /** Closes after the last answer, because the core has to learn of keys that were set late. */
  drain(): void {
    if (this.pending === 0) this.close();
    else if (this.#state === "open") this.#state = "draining";
  }

  close(cause?: unknown): void {
    if (this.#state === "closed") return;
    this.#state = "closed";
    this.cause = cause;
    this.connection.close();
    this.#endAttempt();
    this.#onClose();
  }

  #noteAnswer(isWatched: boolean, hasTimedOut: boolean): void {
    if (isWatched || this.#hasTimedOut) {
      this.#hasTimedOut = hasTimedOut;
      if (!hasTimedOut) this.watched = undefined;
    }
    // Not at once: while the core handles this answer, the node must not count as ordered yet.
    if (--this.pending === 0 && this.#state === "draining") after(0, () => this.close());
  }
}
