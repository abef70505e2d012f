import { editMessage, visitErrors } from "./visit-errors.ts";

/** A server that does not know a command repeats its arguments. */
const REPEATED_LOGIN = /(unknown command .(?:auth|hello).), with args beginning with:.*/gi;

/**
 * Removes the arguments of a refused login from a client's error and from those inside it, and returns the same error.
 * ioredis rejects all waiting commands with the error of its login. The adapters clean their own errors, so this is for
 * the replacements and for nodes from `defineNode`, which send on the user's connection. Never throws.
 */
export function removePassword<Thrown>(error: Thrown): Thrown {
  visitErrors(error, removeLogin);
  return error;
}

/** Writes with `Reflect.set`, which does not throw if the error is frozen. */
function removeLogin(error: Error & { readonly command?: { readonly name?: string } }): void {
  // The name stays, because the program's own commands are rejected with the same object.
  const name = error.command?.name;
  if (name === "auth" || name === "hello") Reflect.set(error, "command", { name, args: [] });
  editMessage(error, (text) => text.replace(REPEATED_LOGIN, "$1"));
}
