import {
  isCommandForbidden,
  isConnectionLost,
  isCrossSlot,
  isOutage,
  isUnknownCommand,
  isUnsupported,
} from "../base/error-kinds.ts";
import type { RedisNode } from "../base/redis-node.ts";
import type { Vote } from "../base/vote.ts";
import { MUTEX_EXTEND_MANY } from "../lua/scripts.generated.ts";
import { findAnswerLog, nextSerial } from "../nodes/answer-log.ts";
import type { CommandOptions } from "../nodes/command-options.ts";
import {
  failedVote,
  readVote,
  replyText,
  sendCommand,
  sendScript,
  skippedVote,
} from "../nodes/run-script.ts";
import type { Claim } from "./claim.ts";
import { REPEATED } from "./overtime.ts";
import type { Round } from "./round.ts";
import type { Separation } from "./same-server.ts";
import { sendBesideSuspects } from "./suspects.ts";

/** How long a node that looks like a proxy is taken for one. A failover between two commands looks the same. */
const PROXY_MS = 300_000;

interface Listener {
  /** The node at `index` lacks the key of the claim, or has not extended it. */
  onDenial(claim: Claim, index: number): void;
  /** A node has failed, but might extend each claim alone. It cannot extend several for this long, which may be 0. */
  onUnsuitable(forMs: number): void;
}

/**
 * Starts a round that extends the plain keys of several claims, with one script for each node. A node's grant covers
 * the claims that are still held, except those whose denials the listener has heard before it. The claims must have
 * the same timeouts.
 */
export function sendSharedExtension(
  claims: readonly Claim[],
  { ttlMs, leftMs }: { readonly ttlMs: number; readonly leftMs: number },
  listener: Listener,
): Round {
  const { nodeGroup, settings, primitive } = claims[0] as Claim;
  const sentMs = nodeGroup.clock.monotonicMs();
  const separation = combineSeparations(claims);

  const ask = async (node: RedisNode, index: number, options: CommandOptions): Promise<Vote> => {
    // A suspected node is asked later, when keys may be released or belong to another process.
    const held = claims.filter(({ phase }) => phase === "held");
    if (held.length === 0) return skippedVote(node);
    const results = await extendOnNode(node, held, ttlMs, options);
    if (results.includes("contradictory")) listener.onUnsuitable(PROXY_MS);
    const readMs = nodeGroup.clock.monotonicMs();
    held.forEach((claim, position) => {
      if (results[position] === "extended") claim.noteGrant(index, sentMs, ttlMs, readMs);
      else listener.onDenial(claim, index);
    });
    return readVote(node, 1);
  };

  return sendBesideSuspects(nodeGroup, separation, {
    key: primitive.key,
    settings,
    leftMs,
    overtime: REPEATED,
    extendsLease: true,
    send(node, index, onVote, options) {
      const askAgainIfCutOff = (error: unknown): Promise<Vote> => {
        if (!isConnectionLost(error) || options.signal.aborted) throw error;
        // The new connection may lead to another server.
        separation.noteSeparate(index, false);
        return ask(node, index, options);
      };
      ask(node, index, options)
        .catch(askAgainIfCutOff)
        .then(onVote, (error) => onVote(voteAfterError(node, error, options, listener)));
    },
  });
}

/** A node's vote on several claims needs no comparison only if it would need none for any of them. */
const combineSeparations = (claims: readonly Claim[]): Separation => ({
  isSeparate: (index) => claims.every(({ keyStates }) => keyStates.isSeparate(index)),
  noteSeparate(index, isSeparate) {
    for (const { keyStates } of claims) keyStates.noteSeparate(index, isSeparate);
  },
});

/**
 * A connection that is lost twice within the timeout is no outage, because a proxy may close it at a command that it
 * does not support. One that is lost after the timeout is, as when a hung server is killed.
 */
function voteAfterError(
  node: RedisNode,
  error: unknown,
  { signal }: CommandOptions,
  listener: Listener,
): Vote {
  const isLostAfterTimeout = isConnectionLost(error) && signal.aborted;
  if (isOutage(error) || isLostAfterTimeout) return failedVote(node.name, error);
  listener.onUnsuitable(findUnsuitableMs(error));
  // This vote does not count against the node.
  return skippedVote(node);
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
  options.noteSend(node, serial);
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

/** For how long an error shows that a node cannot run these commands. 0 if the error may be temporary. */
function findUnsuitableMs(error: unknown): number {
  if (isCommandForbidden(error) || isUnknownCommand(error) || isCrossSlot(error)) return Infinity;
  return isUnsupported(error) ? PROXY_MS : 0;
}
