import {
  type GrantedVote,
  readDenial,
  receivedVotes,
  type Vote,
  type VotesByNode,
} from "./vote.ts";

/** The number of votes so far. `nodes` is the number of configured nodes, whether they are connected or not. */
export interface Tally {
  readonly nodes: number;
  readonly granted: number;
  readonly denied: number;
  readonly failed: number;
}

/** A majority: floor(N/2) + 1. */
export const quorumSize = (nodes: number): number => Math.floor(nodes / 2) + 1;

const missingVotes = ({ nodes, granted, denied, failed }: Tally): number =>
  nodes - granted - denied - failed;

/**
 * Whether a majority has granted (`won`) or no longer can (`lost`, for example after a tie). Undefined while both are
 * possible.
 */
export function decideVerdict(tally: Tally): "won" | "lost" | undefined {
  const quorum = quorumSize(tally.nodes);
  if (tally.granted >= quorum) return "won";
  if (tally.granted + missingVotes(tally) < quorum) return "lost";
  return undefined;
}

/**
 * Whether an attempt needs the suspected nodes, because too few of the others have answered. Undefined until all others
 * have voted. If these have split the vote, another attempt is faster than a node that hangs, and the competitors do not
 * have to wait for this one.
 *
 * @param skipped - The number of suspected nodes that have not voted.
 */
export function needsSkippedNodes(tally: Tally, skipped: number): boolean | undefined {
  const quorum = quorumSize(tally.nodes);
  if (
    tally.granted >= quorum ||
    (lossReason(tally) === "held" && decideVerdict(tally) === "lost")
  ) {
    return false;
  }
  return missingVotes(tally) > skipped ? undefined : lossReason(tally) !== "held";
}

/** The same for an extension, which needs them unless the others have confirmed or denied it. */
export function extensionNeedsSkippedNodes(tally: Tally, skipped: number): boolean | undefined {
  if (majorityAnswer(tally)) return false;
  return tally.granted + missingVotes(tally) - skipped < quorumSize(tally.nodes) || undefined;
}

/** Like `decideVerdict`, but `split` if a majority has answered and the verdict depends on the other nodes. */
export const decideOrSplit = (tally: Tally): "won" | "lost" | "split" | undefined =>
  decideVerdict(tally) ?? (lossReason(tally) === "held" ? "split" : undefined);

/** Why the votes are lost. Undefined while the order of the replies could still make a difference. */
export function lossReason(tally: Tally): "held" | "unreachable" | undefined {
  const quorum = quorumSize(tally.nodes);
  if (tally.granted + tally.denied >= quorum) return "held";
  if (tally.failed > tally.nodes - quorum) return "unreachable";
  return undefined;
}

/** `unknown` if all have voted and there is no majority. */
export type MajorityAnswer = "yes" | "no" | "unknown";

/** What a majority answers to a command about our own keys. */
export function majorityAnswer(tally: Tally): MajorityAnswer | undefined {
  const quorum = quorumSize(tally.nodes);
  if (tally.granted >= quorum) return "yes";
  if (tally.denied > tally.nodes - quorum) return "no";
  return missingVotes(tally) === 0 ? "unknown" : undefined;
}

/** Whether the missing votes can change neither the majority's answer nor the reason why the votes are lost. */
export const isDecidedByMajority = (tally: Tally): boolean =>
  majorityAnswer(tally) !== undefined && lossReason(tally) !== undefined;

/** True if every node has voted, otherwise undefined. */
export const isComplete = (tally: Tally): true | undefined =>
  missingVotes(tally) === 0 ? true : undefined;

/** The choice that most nodes have granted, and how many have. */
export function findChoice(votes: Readonly<VotesByNode>): {
  choice: string | undefined;
  grants: number;
} {
  const choices = votes.flatMap((vote) => (vote as GrantedVote | undefined)?.choice ?? []);
  const count = (choice: string | undefined): number =>
    choices.filter((other) => other === choice).length;
  const [choice] = choices.toSorted((a, b) => count(b) - count(a));
  return { choice, grants: count(choice) };
}

/**
 * How a new vote counts. Grants of different permits do not add up, so one counts as a denial unless it raises the most
 * grants that any choice has.
 *
 * @param votes - The votes so far, with the new one.
 * @param tally - Their numbers, without the new one.
 */
export function countAs(vote: Vote, votes: Readonly<VotesByNode>, tally: Tally): Vote["outcome"] {
  if (vote.outcome !== "granted" || !("choice" in vote)) return vote.outcome;
  return findChoice(votes).grants > tally.granted ? "granted" : "denied";
}

/** The votes so far, in which grants of another choice than that of the majority are marked. */
export function markOtherChoices(votes: Readonly<VotesByNode>): readonly Vote[] {
  const { choice } = findChoice(votes);
  return receivedVotes(votes).map((vote) =>
    vote.outcome === "granted" && vote.choice !== choice ? { ...vote, countsAs: "denied" } : vote,
  );
}

/** The client that has a lock, according to the nodes that denied it. */
export interface Holder {
  /** Tells holders apart. Do not show it in messages, as it may be the user's data. */
  readonly id?: string | undefined;
  /** Absent if the key may not belong to a lock. */
  readonly token?: string;
  readonly owner?: string | undefined;
  /** The shortest remaining time that a node named, in milliseconds. Absent if the keys never expire. */
  readonly remainingMs?: number | undefined;
  /** How many nodes name this holder. */
  readonly nodes: number;
}

/** The holder that most nodes name. Its `nodes` is 0 if none names one. */
export function findHolder(votes: readonly Vote[]): Holder {
  const holders = new Map<string | undefined, Holder>();
  for (const vote of votes) {
    if (vote.outcome !== "denied" || vote.free) continue;
    const { token, owner, remainingMs } = vote;
    const { id } = readDenial(vote);
    const known = holders.get(id);
    const leftMs = Math.min(remainingMs ?? Infinity, known?.remainingMs ?? Infinity);
    holders.set(id, {
      id,
      ...(token !== undefined && { token }),
      owner,
      remainingMs: leftMs === Infinity ? undefined : leftMs,
      nodes: (known?.nodes ?? 0) + 1,
    });
  }
  return [...holders.values()].reduce(
    (most, holder) => (holder.nodes > most.nodes ? holder : most),
    {
      nodes: 0,
    },
  );
}
