import {
  describeRefusedClient,
  errorFields,
  errorText,
  hideEcho,
  isClosedWithoutReason,
  isConnectTimeout,
  isRefusedOrClosed,
  markConnectionLost,
  markHasRun,
  markNotSent,
  markOwnError,
} from "@redlatch/core/internal";
import type { Connector } from "./driver.ts";

const TLS_QUESTION = ". Do both ends use TLS, or neither?";
const TIMEOUT_CAUSES = ". The server may be unreachable, or DNS may be slow";

/** Why a server may close a new connection. Must contain no word by which the core classifies an error. */
export const CLOSING_CAUSES: string =
  "The server may be at maxclients, be in protected mode or need a client certificate, or a proxy may have no server or refuse this client";

/** A slow handshake looks the same as one in which only one side uses TLS. The core looks for "connecting". */
export const STILL_CONNECTING: string =
  "still connecting. If it never connects, check the address, DNS, and whether only one end uses TLS";

/** Removes a refused login from a driver's error. A server that does not know the command repeats its arguments. */
export function hidePassword(error: unknown): void {
  const fields = errorFields(error);
  delete fields.command;
  hideEcho(fields as Error);
  if (fields.lastNodeError) hidePassword(fields.lastNodeError);
}

/** Says why there is no connection yet. `cause` is that of the last failed attempt, if there was one. */
export function describeAttempt(cause: unknown): string {
  const fact = errorText(cause ?? STILL_CONNECTING);
  if (isConnectTimeout(fact)) return fact + TIMEOUT_CAUSES + TLS_QUESTION;
  if (isRefusedOrClosed(fact))
    return `${fact} Is the server running? ${CLOSING_CAUSES}${TLS_QUESTION}`;
  return isClosedWithoutReason(fact) ? `${fact}. ${CLOSING_CAUSES}${TLS_QUESTION}` : fact;
}

/** The error of a command that has lost its connection before the answer. */
export const connectionLost = (name: string, cause: unknown): Error =>
  markConnectionLost(new Error(`not connected to ${name}: ${errorText(cause)}`, { cause }));

/** The error of a command that found no connection. */
export function notSent(
  name: string,
  client: Pick<Connector, "isOpen" | "adviceIfClosed">,
  cause: unknown,
): Error {
  const { isOpen, adviceIfClosed = "call client.connect() first" } = client;
  const reason = isOpen
    ? describeAttempt(cause)
    : `${errorText(cause ?? "closed")}, ${adviceIfClosed}`;
  return markNotSent(new Error(`not connected to ${name}: ${reason}`, { cause }));
}

/** The error of a script that has run, but whose reply does not count because replicas may lack its data. */
export const notReplicated = (message: string, options?: ErrorOptions): Error =>
  markHasRun(new Error(message, options));

const createClientError = (why: string, options?: ErrorOptions): Error =>
  markOwnError(new Error(describeRefusedClient(why), options), "client refused");

/** The error of a lock that is not asked for, because of its client. `why` names the cause and the fix. */
export const refuseLock = (why: string, options?: ErrorOptions): Error =>
  markNotSent(createClientError(why, options));

/** The same if the server has answered already, so that the core has to undo the attempt. */
export const refuseGrant = (why: string, options?: ErrorOptions): Error =>
  markHasRun(createClientError(why, options));
