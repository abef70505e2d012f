import { after, type Connection, type ConnectionEvents, hidePassword } from "@redlatch/connection";
import type { DriverConnection, OpenConnection } from "./contract.ts";
import { readText, toError } from "./errors.ts";

const CLOSED = "the connection was closed";

/** Starts to open a connection of the user's driver, and gives it the form that the supervisor expects. */
export function connect(open: OpenConnection, events: ConnectionEvents): Connection {
  const attempt = new AbortController();
  /** Rejects the unanswered commands, which a driver may forget when it is closed. */
  const unanswered = new Set<(error: Error) => void>();
  let connection: DriverConnection | undefined;
  let hasEnded = false;

  const fail = (reason: unknown): void => {
    const cause = toError(reason);
    hidePassword(cause);
    events.onFailure(cause);
  };

  const onClose = (reason?: unknown): void => {
    if (hasEnded) return;
    hasEnded = true;
    // The event "close" of a socket passes a boolean.
    const cause = readText(reason) ? reason : new Error(`${CLOSED} unexpectedly`);
    if (connection) fail(cause);
    // The function is probably about to reject, with a better cause.
    else after(0, () => fail(cause));
  };

  const start = async (): Promise<void> => {
    const onMessage = (channel: string): void => events.onMessage(String(channel));
    const opened = await open({ signal: attempt.signal, onClose, onMessage });
    const mistake = findMistake(opened);
    if (mistake || hasEnded) closeQuietly(opened);
    if (mistake) throw new TypeError(mistake);
    if (hasEnded) return;
    connection = opened;
    events.onReady();
  };

  const request = (send: (connection: DriverConnection) => unknown): Promise<unknown> =>
    new Promise((resolve, reject) => {
      if (!connection || hasEnded) throw new Error(CLOSED);
      const reply = Promise.resolve(send(connection));
      unanswered.add(reject);
      reply.then(resolve, reject).then(() => unanswered.delete(reject));
    }).catch((reason) => Promise.reject(toError(reason)));

  const callOptional = (method: "subscribe" | "unsubscribe", channel: string): Promise<unknown> =>
    request((opened) => {
      if (!opened[method]) throw new TypeError(`the connection has no method ${method}`);
      return opened[method](channel);
    });

  start().catch(fail);
  return {
    get isReady() {
      return connection !== undefined && !hasEnded;
    },
    send: (command, key) => request((opened) => opened.send(command, { key })),
    subscribe: (channel) => callOptional("subscribe", channel),
    unsubscribe: (channel) => callOptional("unsubscribe", channel),
    close() {
      hasEnded = true;
      if (connection) closeQuietly(connection);
      else attempt.abort();
      for (const reject of unanswered) reject(new Error(CLOSED));
    },
  };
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
