import { findHolder, isComplete, majorityAnswer, quorumSize, type Tally } from "../base/tally.ts";
import { readDenial, type Vote } from "../base/vote.ts";
import { nameKeyOnNode } from "../nodes/node-group.ts";

/**
 * What the nodes say about a handle.
 *
 * - `won`: a majority has given its keys the new token.
 * - `gone`: too many nodes have no keys.
 * - `taken`: another token has a majority.
 * - `contested`: too many nodes have other tokens, but these may belong to calls that will give the keys back.
 * - `unknown`: too many nodes have failed.
 */
export type RestoreVerdict = "won" | "gone" | "taken" | "contested" | "unknown";

/**
 * Undefined while the missing votes can change the verdict.
 *
 * @param releasing - The keys that this Redlock's failed calls may have left behind.
 */
export function decideRestore(
  tally: Tally,
  votes: readonly Vote[],
  releasing: ReadonlySet<string>,
): RestoreVerdict | undefined {
  const majority = majorityAnswer(tally);
  if (majority !== "no") return majority === "yes" ? "won" : majority;
  const quorum = quorumSize(tally.nodes);
  const denials = votes.filter((vote) => vote.outcome === "denied");
  const withoutKeys = denials.filter(({ free }) => free).length;
  const ofOthers = denials.filter(
    (vote) => !releasing.has(nameKeyOnNode(vote.node, readDenial(vote).id)),
  );
  if (withoutKeys > tally.nodes - quorum) return "gone";
  if (findHolder(ofOthers).nodes >= quorum) return "taken";
  return isComplete(tally) && "contested";
}
