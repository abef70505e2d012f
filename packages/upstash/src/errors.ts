import { errorFields, errorText, markConnectionLost, markNotSent } from "@redlatch/core/internal";

// What the responses of Upstash and the errors of `fetch` say about a command. The core gets that as marks on errors.

/**
 * HTTP statuses that mean that no command was executed: no valid token, no access, wrong method, too large, too many.
 * Not 404 or 5xx, because gateways also send those after the database has executed the commands.
 */
const REJECTING_STATUSES = [401, 403, 405, 413, 429];

/**
 * The errors with which Upstash rejects a whole command, whatever the status. Its limits on the size of a record, a
 * field or a member are not among them, because a script may meet those after it has written something else.
 */
const REJECTING_ERRORS = [
  /^ERR max (daily )?requests? limit exceeded/,
  /^ERR max (request|key) size exceeded/,
  /^ERR max concurrent connections exceeded/,
  /^ERR DB capacity quota exceeded/,
  /^(ERR )?Your database has been temporarily rate-limited/,
  /^ERR This database has (been suspended|reached current Fixed plan limits)/,
  /^(NOAUTH|WRONGPASS) /,
];

/** A script may have run partly if it has met a forbidden command, or if the error names one of its lines. */
const STOPPED_SCRIPT = /^NOPERM|user_script/;

/**
 * The beginnings of errors of Node and Deno that mean that no connection was opened, so that nothing was sent:
 * `connect ECONNREFUSED …`, `getaddrinfo ENOTFOUND …`, `Connect Timeout Error`, or only a code if the host has several
 * addresses.
 */
const NO_CONNECTION = /^([Cc]onnect |getaddrinfo |E[A-Z]+$)|\(Connect\)/;

/** A connection that is reset while it opens, as in Deno's TLS handshake, has sent nothing. The next one may work. */
const RESET = /reset/i;

/** Whether a response shows that its command was certainly not executed. */
export function isRejection(status: number, error: string): boolean {
  if (STOPPED_SCRIPT.test(error)) return false;
  return (
    REJECTING_STATUSES.includes(status) || REJECTING_ERRORS.some((pattern) => pattern.test(error))
  );
}

/**
 * Explains why `fetch` has failed, if it was not aborted. Each runtime has its own texts for the many ways in which a
 * TCP, TLS or HTTP/2 connection closes. So every failure is a lost connection, unless no connection was opened. A
 * lasting failure, such as an untrusted certificate, then costs only the few retries that the core allows.
 */
export function explainFetchError(thrown: unknown): Error {
  const error = createError(thrown);
  if (!hasFailedToConnect(thrown)) return markConnectionLost(error);
  if (RESET.test(error.message)) markConnectionLost(error);
  return markNotSent(error);
}

/** Explains why the body of a response could not be read. The request was sent, whatever the error says. */
export function explainBodyError(thrown: unknown): Error {
  return markConnectionLost(createError(thrown));
}

/** Bun's error has a code instead of a cause. */
function hasFailedToConnect(thrown: unknown): boolean {
  return NO_CONNECTION.test(describeCause(thrown)) || errorFields(thrown).code === "ECONNREFUSED";
}

/** Marks go on a new error, because what was thrown may be frozen, shared with other calls, or no object. */
function createError(thrown: unknown): Error {
  const message = errorText(thrown);
  const detail = describeCause(thrown);
  if (!detail) return new Error(message, { cause: thrown });
  // Node's own message is only "fetch failed".
  return new Error(`${message}: ${detail}`, { cause: errorFields(thrown).cause });
}

/** Returns the message or code of an error's cause, or an empty string. Under Jest, neither is an instance of `Error`. */
function describeCause(thrown: unknown): string {
  const { message, code } = errorFields(errorFields(thrown).cause);
  return String(message || code || "");
}
