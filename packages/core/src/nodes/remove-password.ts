/** A server that does not know a command repeats its arguments. */
const REPEATED_LOGIN = /(unknown command .(?:auth|hello).), with args beginning with:.*/gi;

/** Real chains of causes are much shorter, but a getter can return a new cause each time. */
const MOST_ERRORS = 20;

/**
 * Removes the arguments of a refused login from a client's error and from those inside it, and returns the same error.
 * ioredis rejects all waiting commands with the error of its login. The adapters clean their own errors, so this is for
 * the replacements and for nodes from `defineNode`, which send on the user's connection. Never throws.
 */
export function removePassword<Thrown>(error: Thrown): Thrown {
  // The loop also visits what it adds, but each error only once.
  const errors = new Set<unknown>([error]);
  for (const current of errors) {
    try {
      const fields = Object(current);
      removeLogin(fields);
      // A Cluster attaches the error of the last server that it has tried.
      if (errors.size < MOST_ERRORS) errors.add(fields.cause).add(fields.lastNodeError);
    } catch {
      // A getter or a Proxy has thrown. The other errors may still have a password.
    }
  }
  return error;
}

/** Writes with `Reflect.set`, which does not throw if the error is frozen. */
function removeLogin(error: Error & { readonly command?: { readonly name?: string } }): void {
  // The name stays, because the program's own commands are rejected with the same object.
  const name = error.command?.name;
  if (name === "auth" || name === "hello") Reflect.set(error, "command", { name, args: [] });
  if (!String(error.message).match(REPEATED_LOGIN)) return;
  Reflect.set(error, "message", error.message.replace(REPEATED_LOGIN, "$1"));
  Reflect.set(error, "stack", error.stack?.replace(REPEATED_LOGIN, "$1"));
}
