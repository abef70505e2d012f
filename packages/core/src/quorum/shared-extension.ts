import {
  isCommandForbidden,
  isCrossSlot,
  isMoved,
  isNotSent,
  isUnsupported,
} from "../base/error-kinds.ts";
import type { Command, RedisNode } from "../base/redis-node.ts";
import { MUTEX_EXTEND_MANY } from "../lua/scripts.generated.ts";
import { findAnswerLog, nextSerial } from "../nodes/answer-log.ts";
import type { CommandOptions } from "../nodes/command-options.ts";
import { readVote, replyText, sendCommand, skippedVote } from "../nodes/run-script.ts";
import type { Claim } from "./claim.ts";
import { REPEATED } from "./overtime.ts";
import { createRound } from "./send-round.ts";
import type { TimedRound } from "./timed-round.ts";

/** Hears what a node has not done. */
interface Listener {
  /** A node lacks the key of the claim at this position, or has not extended it. */
  onDenial(position: number): void;
  /** A node has given no usable answer in time. */
  onFailure(): void;
  /** A node will never extend several claims at once. */
  onUnsupported(): void;
}

/**
 * Creates a round that extends the plain keys of several claims, with one script for each node. A node's grant covers
 * all claims except those whose denials the listener has heard before it.
 *
 * An error does not count against a node, which may well extend the claims one by one.
 */
export function createSharedExtension(
  claims: readonly Claim[],
  ttlMs: number,
  listener: Listener,
): TimedRound {
  const { nodeGroup, settings, primitive } = claims[0] as Claim;
  const sentMs = nodeGroup.clock.monotonicMs();
  return createRound(nodeGroup, {
    key: primitive.key,
    settings,
    overtime: REPEATED,
    extendsLease: true,
    async send(node, index, onVote, options) {
      try {
        const results = await extendOnNode(node, claims, ttlMs, options);
        if (results.includes("elsewhere")) listener.onUnsupported();
        const readMs = nodeGroup.clock.monotonicMs();
        claims.forEach((claim, position) => {
          if (results[position] === "extended") claim.noteGrant(index, sentMs, ttlMs, readMs);
          else listener.onDenial(position);
        });
        onVote(readVote(node, 1));
      } catch (error) {
        if (isPermanent(error)) listener.onUnsupported();
        onVote(skippedVote(node));
      }
    },
    onVote({ outcome }, index) {
      if (outcome !== "failed") return;
      // The node may reconnect to another server.
      for (const { keyStates } of claims) keyStates.noteSeparate(index, false);
      listener.onFailure();
    },
  });
}

/** What has become of a key. It is `elsewhere` if the node has it, but not on the server that has run the script. */
type Result = "extended" | "denied" | "elsewhere";

async function extendOnNode(
  node: RedisNode,
  claims: readonly Claim[],
  ttlMs: number,
  options: CommandOptions,
): Promise<readonly Result[]> {
  const keys = claims.map(({ primitive }) => primitive.key);
  const values = claims.map(({ value }) => value);
  // With the text, because a command that is sent again for its script could arrive after a release.
  const script: Command = ["EVAL", MUTEX_EXTEND_MANY.lua, `${keys.length}`, ...keys];
  script.push(`${ttlMs}`, ...values);
  const serial = nextSerial();
  const [reply, holders] = await Promise.all([
    sendCommand(node, script, options),
    // A proxy sends the script to the server of its first key, where the others may be outdated copies. It splits an
    // MGET by key, and so shows what other clients see.
    sendCommand(node, ["MGET", ...keys], options),
  ]);
  findAnswerLog(node)?.add(serial);
  const letters = replyText(reply);
  return values.map((value, position) => {
    const holder = (holders as readonly unknown[])[position];
    if (!holder || replyText(holder) !== value) return "denied";
    return letters[position] === "y" ? "extended" : "elsewhere";
  });
}

/** Whether an ACL or the server forbids one of the commands, or the node is a Cluster that nobody has declared. */
function isPermanent(error: unknown): boolean {
  // Such an error may quote why a connection has failed.
  if (isNotSent(error)) return false;
  return isCommandForbidden(error) || isUnsupported(error) || isCrossSlot(error) || isMoved(error);
}
