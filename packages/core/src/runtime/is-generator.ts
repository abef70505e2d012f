/** Whether `value` comes from a `function*` or an `async function*`, of any realm. Never throws. */
export function isGenerator(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  try {
    // Other iterators can have the same methods as a generator, but not its tag.
    const tag = (value as { [Symbol.toStringTag]?: unknown })[Symbol.toStringTag];
    return tag === "Generator" || tag === "AsyncGenerator";
  } catch {
    // A getter or a Proxy has thrown.
    return false;
  }
}
