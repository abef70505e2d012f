import {
  isCommandForbidden,
  isCrossSlot,
  isNotSent,
  isUnknownCommand,
  isUnsupported,
  rejectsWrites,
} from "../base/error-kinds.ts";
import type { RedisNode } from "../base/redis-node.ts";
import type { FailedVote } from "../base/vote.ts";
import { MUTEX_EXTEND_MANY } from "../lua/scripts.generated.ts";
import { findAnswerLog, nextSerial } from "../nodes/answer-log.ts";
import type { CommandOptions } from "../nodes/command-options.ts";
import { readVote, replyText, sendCommand, sendScript, skippedVote } from "../nodes/run-script.ts";
import type { Claim } from "./claim.ts";
import { REPEATED } from "./overtime.ts";
import { createRound } from "./send-round.ts";
import type { TimedRound } from "./timed-round.ts";

/** How long a node that looks like a proxy is taken for one. A failover between two commands looks the same. */
const PROXY_MS = 300_000;

/** Hears what is wrong with a node. */
export interface FailureListener {
  /** A node has given no usable answer in time. */
  onFailure(vote: FailedVote): void;
  /** A node cannot extend several claims with one script, for this long. */
  onUnsuitable(forMs: number): void;
}

interface Listener extends FailureListener {
  /** The node at `index` lacks the key of the claim at `position`, or has not extended it. */
  onDenial(position: number, index: number): void;
}

/**
 * Creates a round that extends the plain keys of several claims, with one script for each node. A node's grant covers
 * all claims except those whose denials the listener has heard before it. The claims must have the same timeouts.
 */
export function createSharedExtension(
  claims: readonly Claim[],
  { ttlMs, leftMs }: { readonly ttlMs: number; readonly leftMs: number },
  listener: Listener,
): TimedRound {
  const { nodeGroup, settings, primitive } = claims[0] as Claim;
  const sentMs = nodeGroup.clock.monotonicMs();
  return createRound(nodeGroup, {
    key: primitive.key,
    settings,
    leftMs,
    overtime: REPEATED,
    extendsLease: true,
    async send(node, index, onVote, options) {
      try {
        const results = await extendOnNode(node, claims, ttlMs, options);
        if (results.includes("contradictory")) listener.onUnsuitable(PROXY_MS);
        const readMs = nodeGroup.clock.monotonicMs();
        claims.forEach((claim, position) => {
          if (results[position] === "extended") claim.noteGrant(index, sentMs, ttlMs, readMs);
          else listener.onDenial(position, index);
        });
        const grant = readVote(node, 1);
        onVote(grant);
      } catch (error) {
        const unsuitableMs = findUnsuitableMs(error);
        if (unsuitableMs > 0) listener.onUnsuitable(unsuitableMs);
        // This vote does not count against the node, which may well extend the claims one by one.
        onVote(skippedVote(node));
      }
    },
    onVote(vote, index) {
      if (vote.outcome !== "failed") return;
      // The node may reconnect to another server.
      for (const { keyStates } of claims) keyStates.noteSeparate(index, false);
      listener.onFailure(vote);
    },
  });
}

/** What has become of a key. It is `contradictory` if only one of the two commands has found it. */
type Result = "extended" | "denied" | "contradictory";

async function extendOnNode(
  node: RedisNode,
  claims: readonly Claim[],
  ttlMs: number,
  options: CommandOptions,
): Promise<readonly Result[]> {
  const keys = claims.map(({ primitive }) => primitive.key);
  const values = claims.map(({ value }) => value);
  const command = { script: MUTEX_EXTEND_MANY, keys, args: [`${ttlMs}`, ...values] };
  const serial = nextSerial();
  const [reply, holders] = await Promise.all([
    // A command that is sent again for its text could arrive after a release.
    sendScript(node, command, "text", options),
    // A proxy sends the script to the server of its first key, where the others may be outdated copies. It splits an
    // MGET by key, and so shows what other clients see.
    sendCommand(node, ["MGET", ...keys], options),
  ]);
  findAnswerLog(node)?.add(serial);
  const letters = replyText(reply);
  return values.map((value, position) => {
    const holder = (holders as readonly unknown[])[position];
    const isExtended = letters[position] === "y";
    const isOurs = Boolean(holder) && replyText(holder) === value;
    if (isExtended !== isOurs) return "contradictory";
    return isExtended ? "extended" : "denied";
  });
}

/** For how long an error shows that a node cannot run these commands. 0 if it may be passing. */
function findUnsuitableMs(error: unknown): number {
  // These errors can quote the same words, for a connection or a write that has failed.
  if (isNotSent(error) || rejectsWrites(error)) return 0;
  if (isCommandForbidden(error) || isUnknownCommand(error) || isCrossSlot(error)) return Infinity;
  return isUnsupported(error) ? PROXY_MS : 0;
}
