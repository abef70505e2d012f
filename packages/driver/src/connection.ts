import {
  after,
  type Connection,
  type ConnectionEvents,
  hidePassword,
  isServerError,
  isUnanswered,
  markUnanswered,
} from "@redlatch/connection";
import type { Command } from "@redlatch/core";
import type { DriverConnection, OpenConnection } from "./contract.ts";
import { readText, toError } from "./errors.ts";

const CLOSED = "the connection was closed";

/** Timeouts do not count, because the supervisor deals with silence. */
const mayBeSocketError = (error: unknown): boolean => !isServerError(error) && !isUnanswered(error);

/**
 * Opens a connection of the user's driver, and gives it the form that the supervisor expects. The driver may throw
 * anything, forget commands, or never call `onClose`.
 */
export class GuardedConnection implements Connection {
  readonly #events: ConnectionEvents;
  readonly #isOrdered: boolean;
  readonly #attempt = new AbortController();
  /** Rejects the unanswered commands, which a driver may forget when it is closed. */
  readonly #unanswered = new Set<(error: Error) => void>();
  #connection: DriverConnection | undefined;
  #hasEnded = false;
  /** Shared by the commands that fail while it runs. */
  #runningProbe: Promise<"alive" | "lost" | "unknown"> | undefined;

  constructor(open: OpenConnection, events: ConnectionEvents, { ordered }: { ordered: boolean }) {
    this.#events = events;
    this.#isOrdered = ordered;
    this.#start(open).catch((reason) => this.#reportFailure(reason));
  }

  get isReady(): boolean {
    return this.#connection !== undefined && !this.#hasEnded;
  }

  send(command: Command, key: string): Promise<unknown> {
    return this.#request((opened) => opened.send(command, { key })).catch((reason) => {
      const error = toError(reason);
      if (this.isReady && mayBeSocketError(error)) return this.#rejectAfterProbe(error, key);
      return Promise.reject(error);
    });
  }

  /** A connection for subscriptions takes no PING. It has no command to lose, so a doubt is enough to replace it. */
  subscribe(channel: string): Promise<unknown> {
    return this.#callOptional("subscribe", channel).catch((error) => {
      if (mayBeSocketError(error)) this.#noteEnd(error);
      throw error;
    });
  }

  unsubscribe(channel: string): Promise<unknown> {
    return this.#callOptional("unsubscribe", channel);
  }

  close(): void {
    this.#hasEnded = true;
    if (this.#connection) closeQuietly(this.#connection);
    else this.#attempt.abort();
    for (const reject of this.#unanswered) reject(new Error(CLOSED));
  }

  async #start(open: OpenConnection): Promise<void> {
    const opened = await open({
      signal: this.#attempt.signal,
      onClose: (reason) => this.#noteEnd(reason),
      onMessage: (channel) => this.#events.onMessage(String(channel)),
    });
    const mistake = findMistake(opened);
    if (mistake || this.#hasEnded) closeQuietly(opened);
    if (mistake) throw new TypeError(mistake);
    if (this.#hasEnded) return;
    this.#connection = opened;
    this.#events.onReady();
  }

  #request(send: (connection: DriverConnection) => unknown): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (!this.#connection || this.#hasEnded) throw new Error(CLOSED);
      const reply = Promise.resolve(send(this.#connection));
      this.#unanswered.add(reject);
      reply.then(resolve, reject).then(() => this.#unanswered.delete(reject));
    });
  }

  #callOptional(method: "subscribe" | "unsubscribe", channel: string): Promise<unknown> {
    return this.#request((opened) => {
      if (!opened[method]) throw new TypeError(`the connection has no method ${method}`);
      return opened[method](channel);
    }).catch((reason) => Promise.reject(toError(reason)));
  }

  /** The command waits for the probe, because the core retries it only if its connection is known to be lost. */
  async #rejectAfterProbe(error: Error, key: string): Promise<never> {
    this.#runningProbe ??= this.#probe(key).finally(() => {
      this.#runningProbe = undefined;
    });
    const state = await this.#runningProbe;
    if (state === "lost") this.#noteEnd(error);
    throw state === "unknown" ? markUnanswered(error) : error;
  }

  async #probe(key: string): Promise<"alive" | "lost" | "unknown"> {
    const earlierCommands = [...this.#unanswered];
    try {
      await this.#request((opened) => opened.send(["PING"], { key }));
      return "alive";
    } catch (reason) {
      const error = toError(reason);
      if (isServerError(error)) return "alive";
      // A client refuses commands if it has too many in flight, and a Cluster client may have lost only one master.
      const mayStillAnswer =
        !this.#isOrdered || earlierCommands.some((command) => this.#unanswered.has(command));
      return mayStillAnswer || isUnanswered(error) ? "unknown" : "lost";
    }
  }

  #noteEnd(reason: unknown): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    // The event "close" of a socket passes a boolean.
    const cause = readText(reason) ? reason : new Error(`${CLOSED} unexpectedly`);
    if (this.#connection) this.#reportFailure(cause);
    // The function is probably about to reject, with a better cause.
    else after(0, () => this.#reportFailure(cause));
  }

  #reportFailure(reason: unknown): void {
    const cause = toError(reason);
    hidePassword(cause);
    this.#events.onFailure(cause);
  }
}

/** Does not show the value, which may be a URL with a password. */
export function findMistake(value: unknown): string | undefined {
  const missing = ["send", "close"].filter((name) => typeof Object(value)[name] !== "function");
  if (missing.length === 0) return undefined;
  const type = value === null ? "null" : typeof value;
  const got = type === "object" ? `one without ${missing.join(" and ")}` : type;
  return `the function of supervisedNode has to return an object with the methods send and close, got ${got}`;
}

/** Nobody waits for the end of a connection, and some clients throw if they are closed already. */
async function closeQuietly(connection: DriverConnection): Promise<void> {
  try {
    await connection.close();
  } catch {}
}
