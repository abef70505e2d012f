import type { RedisNode, ReleaseOutcome, Vote } from "@redlatch/core";
import { systemClock } from "../../core/src/runtime/clock.ts";
import { RELEASE } from "./lua/scripts.generated.ts";
import { readReplies } from "./timing.ts";

const NEVER = new AbortController().signal;

/** The outcome of a release, and the votes that decided it. */
export interface Release {
  readonly outcome: ReleaseOutcome;
  readonly votes: readonly Vote[];
}

/**
 * Deletes the keys that have this value. Programs acquire again or quit their client without waiting for the reply, so
 * this is a single command, written at once. EVALSHA could need a second one.
 */
export async function sendRelease(
  node: RedisNode,
  keys: readonly string[],
  value: string,
): Promise<Vote> {
  try {
    const options = { key: keys[0] as string, signal: NEVER };
    const reply = await node.send(["EVAL", RELEASE.lua, `${keys.length}`, ...keys, value], options);
    return { node: node.name, outcome: Number(reply) === keys.length ? "granted" : "denied" };
  } catch (error) {
    return { node: node.name, outcome: "failed", cause: error as Error };
  }
}

export interface ReleaseOptions {
  /** Whether to wait for the votes that tell `released` from `expired`, although a majority is rid of the keys. */
  readonly detectsExpiry: boolean;
}

/** Waits until the votes decide, for at most `limitMs`. */
export function decideRelease(
  nodes: readonly RedisNode[],
  answers: readonly Promise<Vote>[],
  limitMs: number,
  options: ReleaseOptions,
): Promise<Release> {
  return new Promise((resolve) => {
    const votes: Vote[] = [];
    const count = (...more: Vote[]): void => {
      votes.push(...more);
      const outcome = findOutcome(votes, nodes.length, options);
      if (!outcome) return;
      cancelTimeout();
      resolve({ outcome, votes: [...votes] });
    };
    const cancelTimeout = systemClock.after(limitMs, async () => {
      await readReplies();
      const cause = new Error(`no answer within ${Math.ceil(limitMs)} ms`);
      const silent = nodes.filter(({ name }) => !votes.some(({ node }) => node === name));
      count(...silent.map(({ name }): Vote => ({ node: name, outcome: "failed", cause })));
    });
    for (const answer of answers) answer.then(count);
  });
}

function findOutcome(
  votes: readonly Vote[],
  total: number,
  { detectsExpiry }: ReleaseOptions,
): ReleaseOutcome | undefined {
  const share = (...outcomes: Vote["outcome"][]): number =>
    votes.filter(({ outcome }) => outcomes.includes(outcome)).length / total;
  if (share("granted") > 1 / 2) return "released";
  if (share("denied") >= 1 / 2) return "expired";
  if (share("failed") >= 1 / 2) return "unreachable";
  const isGone = share("granted", "denied") > 1 / 2;
  return votes.length === total || (isGone && !detectsExpiry) ? "expired" : undefined;
}
