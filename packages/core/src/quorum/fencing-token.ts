import { FENCE_PREFIX, siblingKey } from "../base/key-names.ts";
import type { RedisNode } from "../base/redis-node.ts";
import { quorumSize } from "../base/tally.ts";
import type { Vote } from "../base/vote.ts";
import type { Script, ScriptCommand } from "../nodes/script.ts";
import type { Contents } from "./primitive.ts";

/** A node accepts a proposed token only if it differs from the node's clock by at most this many microseconds. */
const BOUND_US = 10_000_000;

/**
 * How long a fence outlives its lease, in milliseconds. When it is gone, any accepted token has to be larger than all
 * earlier ones. So this is longer than twice the bound and the difference between the nodes' clocks.
 */
const FENCE_OUTLIVES_MS = 86_400_000;

/** The resolution of the wall clock, in microseconds. That many tokens can be proposed within one reading. */
const WALL_STEP_US = 1_000;

/** Proposes fencing tokens: the time in microseconds. */
export class FencingTokenSource {
  #last = 0;

  /** The time of the wall clock, or the next number if this process has already proposed that one. */
  next(wallMs: number): number {
    const wallUs = Math.floor(wallMs * 1_000);
    const aheadUs = this.#last - wallUs;
    this.#last = aheadUs >= 0 && aheadUs < WALL_STEP_US ? this.#last + 1 : wallUs;
    return this.#last;
  }
}

/** Builds a command. With fencing, adds the keys and options of the fences (`lua/include/fences.lua`). */
export function buildWithFences(
  script: Script,
  keys: readonly string[],
  node: RedisNode,
  { value, fence, fenceTtlMs }: Contents,
  ms: number,
): ScriptCommand {
  if (fence === undefined) return { script, keys, args: [value, String(ms)] };
  const fenceTtl = String(fenceTtlMs ?? ms + FENCE_OUTLIVES_MS);
  return {
    script,
    keys: [...keys, ...keys.map((key) => siblingKey(node, FENCE_PREFIX, key))],
    args: [value, String(ms), "fence", String(fence), "fenceTtl", fenceTtl],
  };
}

/** The same for an acquisition, whose fencing token is only a proposal (`lua/include/acquire-keys.lua`). */
export function buildWithProposal(
  script: Script,
  keys: readonly string[],
  node: RedisNode,
  contents: Contents,
  ms: number,
): ScriptCommand {
  const command = buildWithFences(script, keys, node, contents, ms);
  if (contents.fence === undefined) return command;
  return { ...command, args: [...command.args, "bound", String(BOUND_US)] };
}

/** Whether a majority has stored the proposed token. */
export const isStoredByQuorum = (votes: readonly Vote[], nodes: number): boolean =>
  votes.filter((vote) => vote.outcome === "granted" && vote.fence === undefined).length >=
  quorumSize(nodes);

/**
 * A token larger than every fence of the nodes that have granted. One of them has the fence of the previous holder.
 *
 * @param candidate - The proposed token. It counts only if some node has stored it. Otherwise a client whose clock is
 *   years ahead would set the tokens of all others.
 */
export const nextTokenAbove = (votes: readonly Vote[], candidate: number): number => {
  const fences = votes.map((vote) => (vote.outcome === "granted" ? (vote.fence ?? candidate) : 0));
  return Math.max(...fences) + 1;
};
