import { MOST_PERMITS, parsePermitName } from "@redlatch/core/internal";
import { findPermits } from "./find-permits.ts";

/** How often all permits are searched. */
const SEARCH_INTERVAL_MS = 30_000;
/** How many permits each look covers at least. Most semaphores have no more. */
const FIRST_PERMITS = 20;

/**
 * Returns a cheaper `findPermits` for repeated looks at one name. Between two searches of all permits, it looks only
 * at the first ones, and at as many as the semaphore seems to have.
 */
export function followPermits(): typeof findPermits {
  let likelyCount = FIRST_PERMITS;
  let nextSearchMs = 0;
  return async (connection, name) => {
    const isDue = performance.now() >= nextSearchMs;
    const permits = await findPermits(connection, name, isDue ? MOST_PERMITS : likelyCount);
    const isAnswered = permits.every(({ verdict }) => verdict !== "unreachable");
    if (isDue && isAnswered) nextSearchMs = performance.now() + SEARCH_INTERVAL_MS;
    const lastHeld = permits.findLast(({ holder }) => holder);
    if (lastHeld) likelyCount = Math.max(likelyCount, estimateCount(lastHeld.resource));
    return permits;
  };
}

/** Clients choose permits at random, so a held one is on average in the middle of its semaphore. */
function estimateCount(heldPermit: string): number {
  const number = parsePermitName(heldPermit)?.permit ?? 0;
  return Math.min(MOST_PERMITS, 2 * (number + 1));
}
