import { voteTimeoutMs } from "../base/settings.ts";
import { extensionNeedsSkippedNodes, needsSkippedNodes } from "../base/tally.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import { skippedVote } from "../nodes/run-script.ts";
import { createDeferred } from "../runtime/deferred.ts";
import type { Broadcast, BroadcastRequest } from "./broadcast.ts";
import type { KeyStates } from "./key-states.ts";
import { broadcastToSeparateServers } from "./same-server.ts";
import type { SkippedNode } from "./skipped-node.ts";

/**
 * Starts a round that asks suspected nodes only if it needs them, because unanswered commands take memory or connections.
 */
export function broadcastWithoutSuspects(
  nodeGroup: NodeGroup,
  keyStates: KeyStates,
  request: BroadcastRequest,
  getSuspect: (index: number) => SkippedNode,
): Broadcast {
  const { nodes, health, clock } = nodeGroup;
  const suspects = nodes.filter((_, index) => health[index]?.isSuspected);
  if (!suspects[0]) return broadcastToSeparateServers(nodeGroup, keyStates, request);
  const { settings, sets, leftMs = Infinity } = request;
  const limitMs = voteTimeoutMs(suspects[0], settings);
  const [isNeeded, decide] = createDeferred<boolean>();
  // After half of the time they are asked anyway. They may be back, and replace one that has just begun to hang.
  isNeeded.then(clock.after(Math.min(limitMs, leftMs) / 2, () => decide(true), true));
  const broadcast = broadcastToSeparateServers(nodeGroup, keyStates, {
    ...request,
    async send(node, index, onVote, options) {
      if (!suspects.includes(node)) return request.send(node, index, onVote, options);
      const suspect = getSuspect(index);
      suspect.probe();
      if (await isNeeded) return request.send(node, index, onVote, options);
      onVote(skippedVote(node));
      suspect.noteSkipped();
    },
  });
  const areNeeded = sets ? needsSkippedNodes : extensionNeedsSkippedNodes;
  broadcast.onDecision((tally) => areNeeded(tally, suspects.length), decide);
  return broadcast;
}
