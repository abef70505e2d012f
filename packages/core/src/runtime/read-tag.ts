/** The kind of a built-in object of any realm, such as "AbortSignal". Plain objects have none. Never throws. */
export function readTag(value: unknown): string | undefined {
  if (typeof value !== "object" || value === null) return undefined;
  try {
    const tag = (value as { [Symbol.toStringTag]?: unknown })[Symbol.toStringTag];
    return typeof tag === "string" ? tag : undefined;
  } catch {
    // A getter or a Proxy has thrown.
    return undefined;
  }
}
