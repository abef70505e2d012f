import type { Connector } from "./driver.ts";
import { describe, errorFields, hasRun } from "./errors.ts";

// What the text of a driver's error says about the server. Valkey GLIDE replaces some of Redis' error codes with names of
// its own, so these functions also look for the words behind a code.

/** Whether a replica has refused a command, before that could change anything. */
export const isReplica = (error: unknown): boolean =>
  /You can't write against|MASTER is down/.test(describe(error));

/**
 * Whether the server cannot store locks at the moment. It may be an old primary, or the only one and about to recover.
 * Unless the error says `hasRun`, the command has changed nothing.
 */
export const cannotStore = (error: unknown): boolean =>
  hasRun(error) ||
  /^LOADING |is loading the dataset|Not enough good replicas/.test(describe(error));

/** A list, because the errors of sockets begin with capitals, too: "EPIPE broken pipe", "TLS connection closed". */
const REDIS_CODES =
  /\b(ASK|BUSY|CLUSTERDOWN|CROSSSLOT|ERR|LOADING|MASTERDOWN|MISCONF|MOVED|NOAUTH|NOPERM|NOREPLICAS|NOSCRIPT|OOM|READONLY|TRYAGAIN|WRONGPASS|WRONGTYPE)\b/;
const GLIDE_WORDS = /signalled by the server|NoScript/;
/** For drivers that remove the code: the errors with which Redis also refuses a PING or a subscription. */
const REDIS_WORDS = /busy running|no permissions|Authentication required/i;

/** Whether an error is known to be an answer of the server. Any other error may still be one. */
export function isServerError(error: unknown): boolean {
  const text = describe(error);
  const isKnown = [REDIS_CODES, REDIS_WORDS, GLIDE_WORDS].some((pattern) => pattern.test(text));
  return isKnown || isReplica(error) || cannotStore(error);
}

/** Whether the driver has given up on a command without an answer, as after a timeout of its own. */
export const isUnanswered = (error: unknown): boolean =>
  errorFields(error).isUnanswered === true || /timed? ?out\b/i.test(describe(error));

/** Whether the server has turned our connection away for a reason that need not apply to the user's own connection. */
export function isDenial(cause: unknown, { hasCredentials }: Connector): boolean {
  const reason = describe(cause);
  if (/\b(WRONGPASS|NOAUTH) |invalid password/.test(reason)) return true;
  // Our connection is the default user, while the client may have logged in with auth().
  return !hasCredentials && reason.startsWith("NOPERM ");
}
