import { isYoung } from "../base/error-kinds.ts";
import type { RedisNode } from "../base/redis-node.ts";
import { roundTimeoutMs, type Settings } from "../base/settings.ts";
import { quorumSize } from "../base/tally.ts";
import type { Vote } from "../base/vote.ts";
import type { CommandOptions } from "../nodes/command-options.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import { type OnVote, requestVote } from "../nodes/run-script.ts";
import type { ScriptCommand } from "../nodes/script.ts";
import type { ClaimPhase } from "./claim-phase.ts";
import type { KeyStates } from "./key-states.ts";
import type { Contents, Primitive } from "./primitive.ts";

/*
 * A repair sets the keys of a lease on one node, if they are free there. Its answer is no vote, because it does not show
 * that the lease was still valid when the node set the keys.
 *
 * | repair            | what starts it                                           | what follows a denial            |
 * | ----------------- | -------------------------------------------------------- | -------------------------------- |
 * | repairFreeNodes   | a majority has renewed the lease, and a node has no keys | nothing until the next renewal   |
 * | repairNode        | the same after a beat, on each node that has denied it   | nothing until the next renewal   |
 * | repairAbsentNodes | an extension needs nodes that have missed the keys       | more repairs, within one timeout |
 * | repairOtherChoice | a node has granted other permits than the lease, or none | one more repair, at once         |
 * | repairYoungNode   | a majority has granted, and a server has just started    | nothing until the next renewal   |
 * | putBack           | the keys of a lost lease went with a server              | the next round of `LostKeys`     |
 */

/** `repairAbsentNodes` sends a denied repair again after up to this part of the timeout. */
const REPAIR_AGAIN_AT = 1 / 20;

/** The keys to repair. `Claim` describes the members. */
export interface RepairedKeys extends Contents {
  readonly nodeGroup: NodeGroup;
  readonly settings: Settings;
  readonly phase: ClaimPhase;
  readonly asked: Primitive;
  readonly primitive: Primitive;
  readonly choice: string | undefined;
  readonly keyStates: KeyStates;
  readonly writeOptions: CommandOptions;
  write(
    index: number,
    command: ScriptCommand,
    ttlMs: number,
    options: CommandOptions,
    onVote?: OnVote,
  ): void;
}

/** Repaired keys expire with their lease. */
interface RepairedLease {
  remainingMs(): number;
}

/**
 * Sets the keys again on all nodes that have none.
 *
 * @param votes - The answers to an extension that has renewed the lease.
 */
export function repairFreeNodes(
  keys: RepairedKeys,
  lease: RepairedLease,
  votes: readonly Vote[],
): void {
  votes.forEach((vote, index) => {
    if (vote.outcome === "denied" && vote.free) repairNode(keys, index, lease.remainingMs());
  });
}

/**
 * Sets the keys on nodes that have never granted them, or have missed extensions until they expired. Other nodes
 * without keys have lost data, which a repair would hide. Tries again for one timeout, because waiting clients take a
 * free key for the moment of an attempt. Resolves with whether a majority has the keys now.
 *
 * @param votes - The answers to an extension that no majority has confirmed or denied.
 */
export async function repairAbsentNodes(
  keys: RepairedKeys,
  lease: RepairedLease,
  votes: readonly Vote[],
): Promise<boolean> {
  const { nodeGroup, settings, keyStates } = keys;
  const { nodes, background } = nodeGroup;
  const absent = [...votes.keys()].filter(
    (index) => votes[index]?.outcome === "denied" && !keyStates.hasPromised(index),
  );
  const grants = votes.filter(({ outcome }) => outcome === "granted").length;
  let missing = quorumSize(nodes.length) - grants;
  if (absent.length < missing) return false;

  const limitMs = Math.min(roundTimeoutMs(nodes, settings), lease.remainingMs());
  let isOver = false;
  await background.sleep(limitMs, (endSleep) => {
    const repairUntilGranted = (index: number): void => {
      if (isOver || background.isClosed) return;
      repairNode(keys, index, lease.remainingMs(), ({ outcome }) => {
        if (outcome === "granted") {
          missing--;
          if (missing <= 0) endSleep();
        } else if (outcome === "denied" && !isOver) {
          const delayMs = 1 + limitMs * REPAIR_AGAIN_AT * settings.random.uniform();
          background.schedule(delayMs, () => repairUntilGranted(index));
        }
      });
    };
    for (const index of absent) repairUntilGranted(index);
  });
  isOver = true;
  return missing <= 0;
}

/**
 * Gives a node the majority's choice of permits in place of its own. Otherwise the next client would find another key
 * free on each node, and no majority would grant it the same one.
 *
 * @param vote - The node's answer to the acquisition. It is checked when the lease begins, or when it comes late.
 */
export function repairOtherChoice(keys: RepairedKeys, index: number, vote: Vote): void {
  const { asked, phase, keyStates } = keys;
  if (!asked.narrow || phase === "attempting" || phase === "released") return;
  if (vote.outcome === "failed") return;
  const choice = vote.outcome === "granted" ? vote.choice : undefined;
  if (choice === keys.choice) return;
  keyStates.forgetPromise(index);
  if (choice !== undefined) {
    const node = keys.nodeGroup.nodes[index] as RedisNode;
    // The keys that have won stay, because their release could arrive after the repair.
    const surplus = asked.narrow(choice, keys.choice);
    requestVote(node, surplus.release(node, keys, 0), keys.writeOptions, () => {});
  }
  repairNode(keys, index, keyStates.leftMs, ({ outcome }) => {
    // The node may have granted our key to the new holder of another one, who takes it back now, too.
    if (outcome === "denied") repairNode(keys, index, keyStates.leftMs);
  });
}

/**
 * Sets the keys on a server that has abstained because it has just started. Otherwise the first lease on three new
 * servers could be on only two, and would not survive the loss of one. A lock by owner is handed over at once, so it
 * gets no repair after a late answer.
 */
export function repairYoungNode(keys: RepairedKeys, index: number, vote: Vote): void {
  if (vote.outcome === "failed" && isYoung(vote.cause))
    repairNode(keys, index, keys.keyStates.leftMs);
}

/** Sets the keys of a lost lease on one node for `leftMs`. */
export function putBack(keys: RepairedKeys, index: number, leftMs: number, onVote: OnVote): void {
  if (keys.phase === "lost") sendRepair(keys, index, leftMs, onVote);
}

/** Sets the keys on one node for `leftMs`, as long as this process has the lease. */
export function repairNode(
  keys: RepairedKeys,
  index: number,
  leftMs: number,
  onVote?: OnVote,
): void {
  if (keys.phase === "held") sendRepair(keys, index, leftMs, onVote);
}

function sendRepair(keys: RepairedKeys, index: number, leftMs: number, onVote?: OnVote): void {
  const ttlMs = Math.floor(leftMs);
  if (ttlMs <= 0) return;
  const node = keys.nodeGroup.nodes[index] as RedisNode;
  const command = keys.primitive.repair(node, keys, ttlMs);
  // A command that is sent again for its script could arrive after the release by another process that has the lease.
  keys.write(index, { ...command, sendsText: true }, ttlMs, keys.writeOptions, onVote);
}
