import { cutEcho } from "./server-echo.ts";
import { editMessage, visitErrors } from "./visit-errors.ts";

/** What precedes a server's echo of a login. */
const UNKNOWN_LOGIN_COMMAND = "unknown command .(?:auth|hello).";

/** Deno's `URL` and Node's `fetch` repeat a URL that they refuse. */
const REPEATED_URL = /(Invalid URL|parse URL|URL that includes credentials)(?:: | from ).*/g;

/**
 * Removes the arguments of a refused login, and a refused URL, from a client's error and from those inside it. Returns
 * the same error. ioredis rejects all waiting commands with the error of its login, which concerns the replacements and
 * nodes from `defineNode`, as they send on the user's connection. Never throws.
 */
export function removePassword<Thrown>(error: Thrown): Thrown {
  visitErrors(error, removeLogin);
  visitErrors(error, removeUrl);
  return error;
}

/** Writes with `Reflect.set`, which does not throw if the error is frozen. */
function removeLogin(error: Error & { readonly command?: { readonly name?: string } }): void {
  // The name stays, because the program's own commands are rejected with the same object.
  const name = error.command?.name;
  if (name === "auth" || name === "hello") Reflect.set(error, "command", { name, args: [] });
  editMessage(error, (text) => cutEcho(text, UNKNOWN_LOGIN_COMMAND));
}

function removeUrl(error: Error & { readonly code?: unknown }): void {
  if (error.code === "ERR_INVALID_URL") Reflect.deleteProperty(error, "input");
  editMessage(error, (text) => text.replace(REPEATED_URL, "$1"));
}
