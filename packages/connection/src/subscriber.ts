import type { Connector } from "./driver.ts";
import { Duplicate, IDLE_MS, SILENCE_MS } from "./duplicate.ts";
import { isDenial, notSent } from "./errors.ts";
import { isWorkerd } from "./per-request.ts";
import { after, startStopwatch } from "./timer.ts";

/** The pause before a lost connection is opened again. */
const RETRY_MS = 250;
/** The pause after the server has turned a connection away. */
const DENIED_RETRY_MS = 5_000;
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
  #current: Duplicate | undefined;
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
    const { cause, untilMs = 0 } = this.#failure ?? {};
    if (!client.isOpen || performance.now() < untilMs) throw notSent(client.name, client, cause);
    this.#reuseIdleConnection();
    // A new function for each call, so that a listener that is added twice counts as two subscriptions.
    const onMessage = (): void => listener();
    this.#channels.set(channel, (this.#channels.get(channel) ?? new Set()).add(onMessage));
    try {
      await this.#subscribe(channel);
    } catch (error) {
      if (isDenial(error, client) && !/NOPERM/.test(`${error}`)) this.#current?.close(error);
      this.#remove(channel, onMessage);
      throw error;
    }
    return async () => {
      if (!this.#remove(channel, onMessage)) return;
      const unsubscribed = this.#unsubscribe(channel);
      // The last subscription ends even without an answer, when its connection is closed.
      if (this.#idle) unsubscribed.catch(() => this.#idle && this.close());
      else await unsubscribed;
    };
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
    if (earlier?.isReady && !isWorkerd()) {
      if (await trySubscribe(earlier, channel)) return;
      if (earlier === this.#current) this.close();
      if (!client.isOpen) throw notSent(client.name, client, earlier.cause);
    }
    const duplicate = this.#current ?? this.#connect(channel);
    await duplicate.attempt;
    if (!duplicate.isReady) throw notSent(client.name, client, duplicate.cause);
    await duplicate.connection.subscribe(channel);
  }

  /** @param pending - A channel to which the caller subscribes by itself. */
  #connect(pending?: string): Duplicate {
    this.close();
    this.#failure = undefined;
    const onMessage = (channel: string): void => {
      for (const listener of this.#channels.get(channel) ?? []) listener();
    };
    const duplicate: Duplicate = new Duplicate(
      this.#client,
      () => this.#noteLoss(duplicate),
      onMessage,
    );
    const earlier = [...this.#channels.keys()].filter((channel) => channel !== pending);
    duplicate.attempt.then(() => {
      for (const channel of duplicate.isReady ? earlier : [])
        if (this.#channels.has(channel))
          duplicate.connection
            .subscribe(channel)
            // A message may have been missed between the two connections.
            .then(() => onMessage(channel))
            .catch(() => {});
    });
    this.#current = duplicate;
    return duplicate;
  }

  #noteLoss(duplicate: Duplicate): void {
    if (duplicate !== this.#current) return;
    this.close();
    // Servers close idle connections. That is no reason to delay the next one.
    if (this.#channels.size === 0) return;
    const { cause } = duplicate;
    const delayMs = isDenial(cause, this.#client) ? DENIED_RETRY_MS : RETRY_MS;
    this.#failure = { cause, untilMs: performance.now() + delayMs };
    this.#reopenAfter(delayMs);
  }

  #reopenAfter(delayMs: number): void {
    this.#cancelReopen ??= after(delayMs, () => this.reopen());
  }

  /** Returns whether that was the channel's last listener. */
  #remove(channel: string, listener: () => void): boolean {
    const listeners = this.#channels.get(channel);
    if (!listeners?.delete(listener) || listeners.size > 0) return false;
    this.#channels.delete(channel);
    if (this.#channels.size === 0) this.#beginIdleTime();
    return true;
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
    await current.connection.unsubscribe(channel).catch((error) => {
      if (!current.isReady) return;
      // An ACL without +unsubscribe leaves only one way to end a subscription.
      this.#reopenAfter(CLEANUP_MS);
      throw error;
    });
  }
}

/** Subscribes, and resolves with false if the connection is lost or silent. Rejects if the server refuses. */
function trySubscribe(duplicate: Duplicate, channel: string): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const cancelTimeout = after(SILENCE_MS, () => resolve(false));
    const onError = (error: unknown): void =>
      duplicate.isReady && !Object(error).isConnectionLost ? reject(error) : resolve(false);
    duplicate.connection
      .subscribe(channel)
      .then(() => resolve(true), onError)
      .finally(cancelTimeout);
  });
}
