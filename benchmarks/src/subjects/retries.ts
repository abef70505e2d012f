import type { Terms } from "../subject.ts";

/** The default interval of redlock 4, redlock 5 and its fork. A test compares it with theirs. */
export const REDLOCK_POLL_MS = 200;

/**
 * Returns the settings for redlock and its fork: enough retries to wait as long as requested, with the library's own
 * interval or the given one. What the terms leave open is left out, so that the library applies its default.
 */
export function redlockRetryOptions({ waitMs, pollMs }: Terms) {
  return {
    ...(waitMs !== undefined && { retryCount: countRetries(waitMs, pollMs ?? REDLOCK_POLL_MS) }),
    ...(pollMs !== undefined && { retryDelay: pollMs, retryJitter: pollMs / 2 }),
  };
}

export const countRetries = (waitMs: number, pollMs: number): number => Math.ceil(waitMs / pollMs);
