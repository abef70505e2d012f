import { quoteNames } from "../base/errors.ts";
import type { OnceCall } from "./once-call.ts";
import { encodePayload } from "./payload.ts";

/** The shortest and the longest time for which a result is kept. */
const LEAST_KEEP_MS = 10;
const MOST_KEEP_MS = Number.MAX_SAFE_INTEGER;

/** The options of `once` that say what to store. */
export interface StoreOptions<Value> {
  readonly keepMs: number | ((value: Value) => number);
  readonly fingerprint: string | undefined;
}

/** What to store, and until when by the monotonic clock. */
export interface PreparedResult {
  readonly payload: string;
  readonly untilMs: number;
}

/**
 * Turns the value of the work into a result. If that fails, the program has a bug that makes every call run the work.
 * Programs have to swallow RESULT_NOT_STORED, so the console says so, too.
 */
export function prepareResult<Value>(
  { engine, lock }: OnceCall,
  { keepMs, fingerprint }: StoreOptions<Value>,
  value: Value,
): PreparedResult {
  const warnIfItThrows = <Result>(step: () => Result, reason?: string): Result => {
    try {
      return step();
    } catch (error) {
      engine.nodeGroup.warnings.print(
        "once",
        `the value for ${quoteNames(lock.resources)} cannot be stored, so each call runs the work again: ${reason ?? (error as Error).message}`,
      );
      throw error;
    }
  };
  const payload = warnIfItThrows(() => encodePayload({ fingerprint, value }));
  // What the program's own function has thrown may show the value.
  const ms = warnIfItThrows(
    () => computeKeepMs(keepMs, value),
    "keepMs has thrown, or has not returned a number",
  );
  return { payload, untilMs: lock.nowMs + ms };
}

function computeKeepMs<Value>(keepMs: StoreOptions<Value>["keepMs"], value: Value): number {
  const ms: unknown = typeof keepMs === "function" ? keepMs(value) : keepMs;
  if (typeof ms === "number" && !Number.isNaN(ms))
    return Math.min(Math.max(Math.floor(ms), LEAST_KEEP_MS), MOST_KEEP_MS);
  // An async function may reject, and nobody else would handle that.
  Promise.resolve(ms).catch(() => {});
  // What it has returned may be a part of the value, which errors do not show.
  const got = typeof ms === "number" ? "NaN" : ms instanceof Promise ? "a promise" : typeof ms;
  throw new TypeError(`keepMs must return a number of milliseconds, got ${got}`);
}
