import {
  decideVerdict,
  majorityAnswer,
  quorumSize,
  type Round,
  type Vote,
} from "@redlatch/core/internal";
import type { RedlockKeys } from "./redlock-keys.ts";

/** Whether a majority has had the keys until their release, and the votes that decided it. */
export interface Release {
  readonly answer: "yes" | "no" | "unknown";
  readonly votes: readonly Vote[];
}

/**
 * Waits until the servers have decided a release.
 *
 * @param askAll - Sends the release again, also to the servers that `round` has skipped.
 */
export async function decideRelease(
  round: Round,
  keys: RedlockKeys,
  askAll: () => Round,
): Promise<Release> {
  // A release that is sent again must not take the effect of an earlier one for a loss.
  const hasDeleted = ({ node }: Vote): boolean => keys.wereDeletedOn(node);
  const release = await round.until(() => countVotes(round, hasDeleted));
  if (release.answer !== "unknown") return release;
  const skipped = release.votes.filter(isSkipped).map(({ node }) => node);
  if (skipped.length === 0) return release;

  // `redlock` would have set the keys on a skipped server, too. So its answer stands in for that of a server that
  // fails, but not for that of a server that has lost the keys.
  const denied = release.votes.filter(({ outcome }) => outcome === "denied").length;
  const mayHaveMajority = round.nodes - denied - skipped.length >= quorumSize(round.nodes);
  const standsIn = ({ node, outcome }: Vote): boolean =>
    mayHaveMajority && outcome === "denied" && skipped.includes(node);
  const second = askAll();
  return second.until(() => countVotes(second, (vote) => hasDeleted(vote) || standsIn(vote)));
}

/** Undefined while the missing votes can still complete a majority. */
function countVotes(round: Round, countsAsGrant: (vote: Vote) => boolean): Release | undefined {
  const votes = round.votes.map(
    (vote): Vote => (countsAsGrant(vote) ? { node: vote.node, outcome: "granted" } : vote),
  );
  const tally = { nodes: round.nodes, granted: 0, denied: 0, failed: 0 };
  for (const { outcome } of votes) tally[outcome]++;
  return decideVerdict(tally) && { answer: majorityAnswer(tally) ?? "unknown", votes };
}

const isSkipped = (vote: Vote): boolean => vote.outcome === "failed" && vote.reason === "skipped";
