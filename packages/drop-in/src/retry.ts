import type { Vote } from "@redlatch/core/internal";
import { Failure } from "./failure.ts";
import { sleep } from "./timing.ts";

/** The settings that both versions of `redlock` have. */
export interface RetrySettings {
  /** How many attempts follow the first one. -1: as many as it takes. */
  readonly retryCount: number;
  /** The time between two attempts, in milliseconds. */
  readonly retryDelay: number;
  /** How much shorter or longer that time may be, in milliseconds. */
  readonly retryJitter: number;
}

/**
 * Calls `attempt` until it succeeds, or resolves with the failure of the last one. A lost lease ends the attempts,
 * because it never becomes valid again.
 *
 * @param onFailure - Is called after each attempt that has failed.
 */
export async function retry<Value>(
  attempt: () => Promise<Value | Failure>,
  { retryCount, retryDelay, retryJitter }: RetrySettings,
  onFailure: (votes: readonly Vote[]) => void,
): Promise<Value | Failure> {
  for (let retries = 0; ; retries++) {
    const result = await attempt();
    if (!(result instanceof Failure)) return result;
    onFailure(result.votes);
    const mayRetry = retryCount === -1 || retries < retryCount;
    if (!mayRetry || result.code === "LEASE_LOST") {
      await result.untilUndone?.();
      return result;
    }
    await sleep(retryDelay + (2 * Math.random() - 1) * retryJitter);
  }
}
