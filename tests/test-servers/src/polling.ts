import { setTimeout as sleep } from "node:timers/promises";

export interface PollingOptions {
  /** The timeout, in milliseconds. It is long because only failures reach it. @defaultValue 30000 */
  readonly timeoutMs?: number;
  /** The shortest pause between two questions, in milliseconds. @defaultValue 5 */
  readonly intervalMs?: number;
}

/** Pauses grow to this share of the time that has passed, because frequent questions in a long wait cost much CPU time. */
const PAUSE_SHARE = 1 / 20;
const LONGEST_GROWN_PAUSE_MS = 50;

/**
 * Calls `ask` until its result is truthy, and returns that.
 *
 * @param what - The awaited fact, for the error message.
 * @throws Error after `timeoutMs`. Its cause is the last error of `ask`.
 */
export async function pollUntil<T>(
  what: string,
  ask: () => T | Promise<T>,
  { timeoutMs = 30_000, intervalMs = 5 }: PollingOptions = {},
): Promise<Exclude<T, false | undefined | null | 0 | "">> {
  const startMs = performance.now();
  const deadline = startMs + timeoutMs;
  let cause: unknown;
  do {
    try {
      const answer = await ask();
      if (answer) return answer as Exclude<T, false | undefined | null | 0 | "">;
      cause = undefined;
    } catch (error) {
      cause = error;
    }
    const grownMs = Math.min((performance.now() - startMs) * PAUSE_SHARE, LONGEST_GROWN_PAUSE_MS);
    await sleep(Math.max(intervalMs, grownMs));
  } while (performance.now() < deadline);
  throw new Error(`not within ${timeoutMs} ms: ${what}`, { cause });
}
