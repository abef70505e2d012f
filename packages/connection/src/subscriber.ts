import {
  isCommandForbidden,
  isConnectionLost,
  isLoginRefused,
  isUnanswered,
  systemClock,
} from "@redlatch/core/internal";
import type { Connector } from "./driver.ts";
import { notSent } from "./errors.ts";
import { OwnConnection } from "./own-connection.ts";
import { isWorkerd } from "./runtime/per-request.ts";
import { after, startStopwatch } from "./runtime/timer.ts";
import { IDLE_MS, SILENCE_MS } from "./time-limits.ts";

/** The delay before a lost connection is opened again. */
const RETRY_MS = 250;
/** The delay after the server has turned a connection away. */
const REFUSED_LOGIN_RETRY_MS = 5_000;
/** How long subscriptions that the server refuses to end pile up before their connection is replaced. */
const CLEANUP_MS = 1_000;

/**
 * Subscribes over one connection. It is opened for the first channel, and kept for a while after the last one, so that
 * the next wait needs no handshake. The connection for locks is not used, not even with RESP3, because ioredis cannot
 * move a connection with subscriptions when its server is maintained.
 */
export class Subscriber {
  readonly #client: Connector;
  readonly #channels = new Map<string, Set<() => void>>();
  #current: OwnConnection | undefined;
  /** Whether an unanswered subscription has cost a connection, and no call of `subscribe` has succeeded since. */
  #hasReplacedSinceSuccess = false;
  /** Why the last connection has failed, and when to try another one. */
  #failure: { readonly cause: unknown; readonly untilMs: number } | undefined;
  #cancelReopen: (() => void) | undefined;
  /** Set while the connection is open without a channel. */
  #idle: { elapsedMs(): number; cancelClose(): void } | undefined;

  constructor(client: Connector) {
    this.#client = client;
  }

  async subscribe(channel: string, listener: () => void): Promise<() => Promise<void>> {
    const client = this.#client;
    const failure = this.#failure;
    const isDelaying = failure !== undefined && performance.now() < failure.untilMs;
    if (!client.isOpen || isDelaying) throw notSent(client.name, client, failure?.cause);
    this.#reuseIdleConnection();
    // A new function for each call, so that a listener that is added twice counts as two subscriptions.
    const onMessage = (): void => listener();
    this.#addListener(channel, onMessage);
    try {
      await this.#subscribe(channel);
    } catch (error) {
      const isLoginMissingOrWrong = isLoginRefused(error, client) && !isCommandForbidden(error);
      if (isLoginMissingOrWrong) this.#current?.close(error);
      this.#removeListener(channel, onMessage);
      throw error;
    }
    this.#hasReplacedSinceSuccess = false;
    return () => this.#endSubscription(channel, onMessage);
  }

  /** Subscribes again to the channels that have lost their connection. */
  open(): void {
    this.#failure = undefined;
    if (!this.#current && this.#channels.size > 0 && this.#client.isOpen) this.#connect();
  }

  /** Closes the connection, and remembers the channels. */
  close(): void {
    const current = this.#current;
    this.#current = undefined;
    current?.close();
    this.#endIdleTime();
    this.#cancelReopen?.();
    this.#cancelReopen = undefined;
  }

  /** Moves the subscriptions to a new connection. */
  reopen(): void {
    this.close();
    this.open();
  }

  /** Tries the open connection, and then a new one. There SUBSCRIBE has no time limit, so that a slow server can answer. */
  async #subscribe(channel: string): Promise<void> {
    const client = this.#client;
    const earlier = this.#current;
    if (earlier?.isReady && this.#mayReplace(earlier)) {
      const outcome = await trySubscribe(earlier, channel);
      if (outcome === "confirmed") return;
      this.#hasReplacedSinceSuccess = true;
      if (earlier === this.#current) this.close();
      if (!client.isOpen) throw notSent(client.name, client, earlier.cause);
    }
    const connection = this.#current ?? this.#connect({ exceptChannel: channel });
    await connection.attempt;
    if (!connection.isReady) throw notSent(client.name, client, connection.cause);
    await connection.driver.subscribe(channel);
  }

  /** A driver may fail on every connection. That must not cost a connection for each wait. */
  #mayReplace(connection: OwnConnection): boolean {
    if (isWorkerd()) return false;
    return !this.#hasReplacedSinceSuccess || performance.now() - connection.startedMs > IDLE_MS;
  }

  /** Opens a connection, and subscribes to all channels except the one to which the caller subscribes by itself. */
  #connect({ exceptChannel }: { exceptChannel?: string } = {}): OwnConnection {
    this.close();
    this.#failure = undefined;
    const connection: OwnConnection = new OwnConnection(this.#client, systemClock, {
      onClose: () => this.#noteLoss(connection),
      onMessage: (channel) => this.#notify(channel),
    });
    const channels = [...this.#channels.keys()].filter((channel) => channel !== exceptChannel);
    connection.attempt.then(() => this.#resubscribe(connection, channels));
    this.#current = connection;
    return connection;
  }

  #resubscribe(connection: OwnConnection, channels: readonly string[]): void {
    if (!connection.isReady) return;
    for (const channel of channels) {
      if (!this.#channels.has(channel)) continue;
      connection.driver
        .subscribe(channel)
        // A message may have been missed between the two connections.
        .then(() => this.#notify(channel))
        .catch(() => {});
    }
  }

  #notify(channel: string): void {
    for (const listener of this.#channels.get(channel) ?? []) listener();
  }

  #noteLoss(connection: OwnConnection): void {
    if (connection !== this.#current) return;
    this.close();
    // Servers close idle connections. That is no reason to delay the next one.
    if (this.#channels.size === 0) return;
    const { cause } = connection;
    const delayMs = isLoginRefused(cause, this.#client) ? REFUSED_LOGIN_RETRY_MS : RETRY_MS;
    this.#failure = { cause, untilMs: performance.now() + delayMs };
    this.#reopenAfter(delayMs);
  }

  #reopenAfter(delayMs: number): void {
    this.#cancelReopen ??= after(delayMs, () => this.reopen());
  }

  #addListener(channel: string, listener: () => void): void {
    this.#channels.getOrInsertComputed(channel, () => new Set()).add(listener);
  }

  #removeListener(channel: string, listener: () => void): void {
    const listeners = this.#channels.get(channel);
    listeners?.delete(listener);
    if (listeners?.size === 0) this.#channels.delete(channel);
    if (this.#channels.size === 0) this.#beginIdleTime();
  }

  async #endSubscription(channel: string, listener: () => void): Promise<void> {
    if (!this.#channels.get(channel)?.has(listener)) return;
    this.#removeListener(channel, listener);
    if (this.#channels.has(channel)) return;
    const unsubscribed = this.#unsubscribe(channel);
    if (this.#idle) {
      // The last subscription ends even without an answer, when its connection is closed.
      unsubscribed.catch(() => {
        if (this.#idle) this.close();
      });
    } else {
      await unsubscribed;
    }
  }

  #beginIdleTime(): void {
    // A request of a Worker has only six connections.
    if (isWorkerd() || !this.#current?.isReady) {
      this.close();
      return;
    }
    this.#idle = { elapsedMs: startStopwatch(), cancelClose: after(IDLE_MS, () => this.close()) };
  }

  #reuseIdleConnection(): void {
    if (!this.#idle) return;
    // The timer is late if the process was frozen.
    if (this.#idle.elapsedMs() > IDLE_MS || !this.#current?.isReady) this.close();
    else this.#endIdleTime();
  }

  #endIdleTime(): void {
    this.#idle?.cancelClose();
    this.#idle = undefined;
  }

  async #unsubscribe(channel: string): Promise<void> {
    const current = this.#current;
    if (!current?.isReady) return;
    await current.driver.unsubscribe(channel).catch((error) => {
      if (!current.isReady) return;
      // An ACL without +unsubscribe leaves only one way to end a subscription.
      this.#reopenAfter(CLEANUP_MS);
      throw error;
    });
  }
}

/** Subscribes, and resolves with "unanswered" if the connection is lost or silent. Rejects if the server refuses. */
function trySubscribe(
  connection: OwnConnection,
  channel: string,
): Promise<"confirmed" | "unanswered"> {
  return new Promise((resolve, reject) => {
    const cancelTimeout = after(SILENCE_MS, () => resolve("unanswered"));
    const onError = (error: unknown): void => {
      if (!connection.isReady || isConnectionLost(error) || isUnanswered(error))
        resolve("unanswered");
      else reject(error);
    };
    connection.driver
      .subscribe(channel)
      .then(() => resolve("confirmed"), onError)
      .finally(cancelTimeout);
  });
}
