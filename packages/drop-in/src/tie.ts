import { hasNoReplyYet, quorumSize, type Vote } from "@redlatch/core/internal";
import { Failure } from "./failure.ts";
import { sleep } from "./timing.ts";

/** The longest delay between two rounds, in milliseconds. It is random, so that competitors do not tie again. */
const DELAY_MS = 200;

/**
 * Repeats an operation for up to `limitMs` while the servers that answer disagree, and slow ones would decide. The core
 * ends such a round after a second. A longer one would hold keys that competitors need while a minority hangs.
 *
 * @param total - The number of all servers.
 */
export function repeatWhileTied<Value>(
  operation: () => Promise<Value | Failure>,
  total: number,
  limitMs: number,
): Promise<Value | Failure> {
  // A single server cannot disagree with others.
  return total === 1 ? operation() : repeat(operation, total, limitMs);
}

async function repeat<Value>(
  operation: () => Promise<Value | Failure>,
  total: number,
  limitMs: number,
): Promise<Value | Failure> {
  const endMs = performance.now() + limitMs;
  for (;;) {
    const result = await operation();
    const isTied = result instanceof Failure && isTie(result.votes, total);
    if (!isTied || performance.now() >= endMs) return result;
    await sleep(Math.random() * DELAY_MS);
  }
}

/** Whether a server has denied, but the silent ones could still complete a majority. */
export function isTie(votes: readonly Vote[], total: number): boolean {
  const against = votes.filter((vote) => vote.outcome !== "granted" && !hasNoReplyYet(vote));
  const isDenied = against.some(({ outcome }) => outcome === "denied");
  return isDenied && total - against.length >= quorumSize(total);
}
