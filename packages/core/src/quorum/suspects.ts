import type { RedisNode } from "../base/redis-node.ts";
import { voteTimeoutMs } from "../base/settings.ts";
import { extensionNeedsSkippedNodes, needsSkippedNodes } from "../base/tally.ts";
import { CommandOptions } from "../nodes/command-options.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import { type OnVote, requestVote, skippedVote } from "../nodes/run-script.ts";
import type { ScriptCall } from "../nodes/script.ts";
import { createDeferred } from "../runtime/deferred.ts";
import type { Broadcast, BroadcastRequest } from "./broadcast.ts";
import type { KeyStates } from "./key-states.ts";
import { broadcastToSeparateServers } from "./same-server.ts";

/**
 * Starts a round that asks suspected nodes only if it needs them, because unanswered commands take memory or connections.
 *
 * @param buildProbe - A command that changes nothing, to find out whether a node is back.
 */
export function broadcastWithoutSuspects(
  nodeGroup: NodeGroup,
  keyStates: KeyStates,
  request: BroadcastRequest,
  buildProbe: (node: RedisNode) => ScriptCall,
): Broadcast {
  const { nodes, health, clock } = nodeGroup;
  const suspects = nodes.filter((_, index) => health[index]?.isSuspected);
  if (!suspects[0]) return broadcastToSeparateServers(nodeGroup, keyStates, request);
  const { key, settings, sets, leftMs = Infinity } = request;
  const limitMs = voteTimeoutMs(suspects[0], settings);
  const probe = (node: RedisNode, onVote: OnVote): void => {
    const options = new CommandOptions(key);
    const cancel = clock.after(limitMs, () => options.abort(), true);
    requestVote(node, buildProbe(node), options, (vote) => {
      cancel();
      onVote(vote);
    });
  };
  const [isNeeded, decide] = createDeferred<boolean>();
  // After half of the time they are asked anyway. They may be back, and replace one that has just begun to hang.
  isNeeded.then(clock.after(Math.min(limitMs, leftMs) / 2, () => decide(true), true));
  const broadcast = broadcastToSeparateServers(nodeGroup, keyStates, {
    ...request,
    async send(node, index, onVote, options) {
      const isSuspect = suspects.includes(node);
      if (isSuspect) health[index]?.probe(limitMs, (onAnswer) => probe(node, onAnswer));
      if (!isSuspect || (await isNeeded)) request.send(node, index, onVote, options);
      else onVote(skippedVote(node));
    },
  });
  const areNeeded = sets ? needsSkippedNodes : extensionNeedsSkippedNodes;
  broadcast.onDecision((tally) => areNeeded(tally, suspects.length), decide);
  return broadcast;
}
