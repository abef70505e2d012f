import {
  atMost,
  decideOrSplit,
  findHolder,
  quorumSize,
  type Round,
  splitVoteDelayMs,
  systemClock,
  type Vote,
} from "@redlatch/core/internal";
import {
  Failure,
  isTie,
  type Lease,
  sleep,
  untilVerdict,
  type WaitForVotes,
} from "@redlatch/drop-in";

/** After a split vote, silent servers get as long again as the others took, and at least this many milliseconds. */
const SPLIT_WAIT_MS = 20;

/**
 * Attempts again for up to `limitMs` while competitors split the vote. If all gave up, a job that several machines start
 * at once would run on none.
 *
 * @param total - The number of all servers.
 */
export async function settleSplitVote(
  attempt: (waitForVotes: WaitForVotes) => Promise<Lease | Failure>,
  total: number,
  limitMs: number,
): Promise<Lease | Failure> {
  const endMs = performance.now() + limitMs;
  for (let lastRival: string | undefined; ;) {
    const startMs = performance.now();
    const result = await attempt(untilSplit);
    if (!(result instanceof Failure) || result.code !== "RESOURCE_HELD") return result;
    const { votes } = result;
    // The competitors that have a grant decide among themselves. More would only split the vote again.
    if (!votes.some(({ outcome }) => outcome === "granted")) return result;
    const rival = findHolder(votes);
    const nowMs = performance.now();
    if (rival.nodes >= quorumSize(total) || nowMs >= endMs) return result;
    // This rival does not give way, so only the silent servers can help.
    if (rival.id === lastRival) return isTie(votes, total) ? attempt(untilVerdict) : result;
    lastRival = rival.id;
    await sleep(chooseDelayMs(votes, nowMs - startMs, endMs - nowMs));
  }
}

/** If the silent servers hang, another attempt is faster than waiting for them, and competitors need our keys. */
async function untilSplit(round: Round): Promise<void> {
  const startMs = performance.now();
  if ((await round.until(decideOrSplit)) !== "split") return;
  const splitWaitMs = Math.max(SPLIT_WAIT_MS, performance.now() - startMs);
  await atMost(systemClock, splitWaitMs, untilVerdict(round));
}

function chooseDelayMs(votes: readonly Vote[], attemptMs: number, leftMs: number): number {
  // The first server that answers has granted to one competitor only, so all agree on who goes first.
  const goesFirst = votes.find(({ outcome }) => outcome !== "failed")?.outcome === "granted";
  return goesFirst ? attemptMs / 2 : splitVoteDelayMs(attemptMs, Math.random(), leftMs);
}
