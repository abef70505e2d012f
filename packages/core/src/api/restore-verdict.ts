import { findHolder, isComplete, majorityAnswer, quorumSize, type Tally } from "../base/tally.ts";
import type { Vote } from "../base/vote.ts";

/**
 * What the nodes say about a handle.
 *
 * - `won`: a majority has given its keys the new token.
 * - `lost`: too many nodes have no keys, or another holder has a majority.
 * - `contested`: too many nodes have other tokens, but these may belong to calls that will give the keys back.
 * - `unknown`: too many nodes have failed.
 */
export type RestoreVerdict = "won" | "lost" | "contested" | "unknown";

/**
 * Undefined while the missing votes can change the verdict.
 *
 * @param mayGiveBack - Whether the token in a denial may belong to a call that has failed.
 */
export function decideRestore(
  tally: Tally,
  votes: readonly Vote[],
  mayGiveBack: (denial: Vote) => boolean,
): RestoreVerdict | undefined {
  const majority = majorityAnswer(tally);
  if (majority !== "no") return majority === "yes" ? "won" : majority;
  const quorum = quorumSize(tally.nodes);
  const denials = votes.filter((vote) => vote.outcome === "denied");
  const withoutKeys = denials.filter(({ free }) => free).length;
  const ofOthers = denials.filter((denial) => !mayGiveBack(denial));
  if (withoutKeys > tally.nodes - quorum || findHolder(ofOthers).nodes >= quorum) return "lost";
  return isComplete(tally) && "contested";
}
