/* How to recognise the errors that work throws because its signal has aborted. */

/** As in axios, got, node-fetch and openai, with what a bundler may add. Not a program's own `OrderCanceledError`. */
const CANCELLED_NAME = /^_?(AbortError|APIUserAbortError|CanceledError)[\d$_]*$/;

/** Whether an error is the reason of an abort, or wraps it, as the errors of Node.js do. */
export const isCausedBy = (error: unknown, reason: unknown): boolean =>
  error === reason || Object(error).cause === reason;

/**
 * Guesses whether an error is a library's own for a cancelled call. One with a cause is not: it may be the AbortError
 * of a wait with a time limit, or say that the job could not be stopped.
 */
export function isCancellation(error: unknown): boolean {
  const fields = Object(error);
  // The cause of got's AbortError is an empty object.
  if (fields.cause?.name) return false;
  // The errors of openai all have the name "Error".
  return CANCELLED_NAME.test(fields.name) || CANCELLED_NAME.test(fields.constructor?.name);
}
