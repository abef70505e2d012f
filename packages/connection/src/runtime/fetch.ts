/**
 * Whether `fetch` sends a request at most once. Deno's repeats it if a reused connection is closed or reset, even after
 * the server has executed it, and has no option against that.
 */
export const isFetchAtMostOnce = (): boolean => !("Deno" in globalThis);
