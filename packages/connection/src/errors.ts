import type { Connector } from "./driver.ts";

/** The properties of an error that this package reads or sets. `RedisNode.send` says what the core does with them. */
export interface ErrorFields {
  message?: string | undefined;
  stack?: string | undefined;
  cause?: unknown;
  /** "NOT_SENT" if the command was not executed and never will be. Drivers have codes of their own. */
  code?: unknown;
  /** The connection ended before the answer. */
  isConnectionLost?: boolean;
  /** The server has executed the command, but its reply does not count. */
  hasRun?: boolean;
  /** The error is the driver's own, and the connection may be dead. It counts like a timeout. */
  isUnanswered?: boolean;
  /** Set by ioredis: the refused command with its arguments. */
  command?: unknown;
  /** Set by an ioredis Cluster: the error of the last server that it has tried. */
  lastNodeError?: unknown;
}

/** Gives access to the properties of anything that was thrown. A value that is no object has none of them. */
export const errorFields = (error: unknown): ErrorFields => Object(error);

const mark = (error: Error, fields: ErrorFields): Error => Object.assign(error, fields);

/** Tells the core that a command has lost its connection before the answer, and that a new one may well work. */
export const markConnectionLost = (error: Error): Error => mark(error, { isConnectionLost: true });

/** Tells the core that there is nothing to undo. */
export const markNotSent = (error: Error): Error => mark(error, { code: "NOT_SENT" });

export const markUnanswered = (error: Error): Error => mark(error, { isUnanswered: true });

export const isConnectionLost = (error: unknown): boolean =>
  Boolean(errorFields(error).isConnectionLost);

export const hasRun = (error: unknown): boolean => errorFields(error).hasRun === true;

const TLS_QUESTION = ". Do both ends use TLS, or neither?";
/** How a connection fails if only one side uses TLS: the server closes it, or the client gives up waiting. */
const TLS_MISMATCH = /unexpectedly|timeout|TIMEDOUT|RESET/;

/** A slow handshake looks the same as one in which only one side uses TLS. The core looks for "connecting". */
export const STILL_CONNECTING: string =
  "still connecting. If it never connects, check whether only one end uses TLS";

/** Returns the text of anything that was thrown. */
export function describe(cause: unknown): string {
  // If a host has several addresses, Node's error has a code and no message.
  const { message, code } = errorFields(cause);
  return `${message || code || cause}`;
}

/** Removes a refused login from a driver's error. A server that does not know the command repeats its arguments. */
export function hidePassword(error: unknown): void {
  const fields = errorFields(error);
  const echo = /, with args beginning with:.*/;
  delete fields.command;
  if (fields.message && echo.test(fields.message)) {
    fields.message = fields.message.replace(echo, "");
    fields.stack = fields.stack?.replace(echo, "");
  }
  if (fields.lastNodeError) hidePassword(fields.lastNodeError);
}

/** Says why there is no connection yet. `cause` is that of the last failed attempt, if there was one. */
export function describeAttempt(cause: unknown): string {
  const fact = describe(cause ?? STILL_CONNECTING);
  return TLS_MISMATCH.test(fact) ? fact + TLS_QUESTION : fact;
}

/** The error of a command that has lost its connection before the answer. */
export const connectionLost = (name: string, cause: unknown): Error =>
  markConnectionLost(new Error(`not connected to ${name}: ${describe(cause)}`, { cause }));

/** The error of a command that found no connection. */
export function notSent(
  name: string,
  client: Pick<Connector, "isOpen" | "adviceIfClosed">,
  cause: unknown,
): Error {
  const { isOpen, adviceIfClosed = "call client.connect() first" } = client;
  const reason = isOpen
    ? describeAttempt(cause)
    : `${describe(cause ?? "closed")}, ${adviceIfClosed}`;
  return markNotSent(new Error(`not connected to ${name}: ${reason}`, { cause }));
}

/** The error of a script that has run, but whose reply does not count because replicas may lack its data. */
export const notReplicated = (message: string, options?: ErrorOptions): Error =>
  mark(new Error(message, options), { hasRun: true });
