import type { Contents } from "../quorum/primitive.ts";

/**
 * On a single node: how long a fence outlives its last acquisition or extension, and its record. Several nodes need
 * their fences for a day (packages/core/decisions/results-of-once.md).
 */
export const FENCE_TAIL_MS = 300_000;

/** Gives the fence a TTL that does not depend on the lock's, because no store could shorten it later. */
export const withShortFence = ({ value, fence }: Contents): Contents => ({
  value,
  fence,
  fenceTtlMs: FENCE_TAIL_MS,
});
