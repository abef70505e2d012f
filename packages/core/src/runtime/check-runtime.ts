/**
 * Refuses a runtime that is too old, where a missing method would otherwise crash the process later, in a listener or
 * timer. One method stands for all new features. Unlike a version number, it also tells about Bun, Deno and workerd.
 *
 * Each entry point calls this when it is first used. A check at import would be a side effect, which bundlers drop.
 */
export function checkRuntime(): void {
  if (typeof Map.prototype.getOrInsertComputed === "function") return;
  throw new Error(
    "Redlatch needs Node.js 26 or newer, or a current Bun, Deno or workerd. This runtime lacks Map.prototype.getOrInsertComputed: upgrade it",
  );
}
