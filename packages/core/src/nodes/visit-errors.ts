/** Real chains of causes are much shorter, but a getter can return a new cause each time. */
const MOST_ERRORS = 20;

/** Calls `visit` with a client's error and with those inside it. Never throws. */
export function visitErrors(error: unknown, visit: (error: Error) => void): void {
  // The loop also visits what it adds, but each error only once.
  const errors = new Set<unknown>([error]);
  for (const current of errors) {
    try {
      const fields = Object(current);
      visit(fields);
      if (errors.size >= MOST_ERRORS) continue;
      // A Cluster attaches the error of the last server that it has tried, and an AggregateError has a list.
      errors.add(fields.cause).add(fields.lastNodeError);
      if (Array.isArray(fields.errors)) for (const inner of fields.errors) errors.add(inner);
    } catch {
      // A getter or a Proxy has thrown. The other errors may still have a secret.
    }
  }
}

/** Edits an error's message, and the copy in its stack. Writes with `Reflect.set`, because the error may be frozen. */
export function editMessage(error: Error, edit: (text: string) => string): void {
  const { message } = error;
  if (typeof message !== "string" || edit(message) === message) return;
  Reflect.set(error, "message", edit(message));
  if (typeof error.stack === "string") Reflect.set(error, "stack", edit(error.stack));
}
