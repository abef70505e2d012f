/**
 * Returns the cause of a node's failure. For "not connected" this is, for example, a refused connection or a wrong
 * password.
 */
export function reasonText(cause: Error): string {
  const root = cause.cause instanceof Error ? cause.cause.message : "";
  const text = cause.message.includes(root) ? cause.message : `${cause.message}: ${root}`;
  return withoutSecrets(translateOptions(text));
}

/** Replaces the library's options with those of the command line, in timeouts and in the advice of `abstention.ts`. */
export const translateOptions = (message: string): string =>
  message
    .replaceAll("with restartGuard: false", "with REDLATCH_RESTART_GUARD=off")
    .replaceAll(" ms (waitMs)", " ms (--wait)")
    .replaceAll("set allowEviction", "pass --allow-eviction to run or elect");

/** Hides the user and the password in what follows the `//` of an address. The core may have cut it before its `@`. */
export const hideCredentials = (address: string): string => address.replace(/^.+([@…])/, "***$1");

/** Removes credentials from an error's message. A server that does not know AUTH or HELLO repeats their arguments. */
export const withoutSecrets = (message: string): string =>
  message
    .replace(/(?<=\/\/)[^\s'"]+/g, hideCredentials)
    .replace(/, with args beginning with:.*/s, "");
