import type { RedisNode } from "../base/redis-node.ts";
import type { Settings } from "../base/settings.ts";
import type { NodeGroup } from "../nodes/node-group.ts";
import { requestVote } from "../nodes/run-script.ts";
import type { ScriptCommand } from "../nodes/script.ts";
import type { Round } from "./round.ts";
import { type TimedRequest, TimedRound } from "./timed-round.ts";
import { type CancellationRules, WorkerRound } from "./worker-round.ts";

/** No round or callback may keep this object, for the reason that `shortLived` gives. They keep its fields instead. */
export interface RoundRequest extends TimedRequest, CancellationRules {}

/** Creates a round of the right kind for this runtime, and sends nothing yet. */
export function createRound(nodeGroup: NodeGroup, request: RoundRequest): TimedRound {
  // The answer of a single node is always needed.
  const cancelsCommands = nodeGroup.platform.cancelsCommands && nodeGroup.nodes.length > 1;
  return cancelsCommands ? new WorkerRound(nodeGroup, request) : new TimedRound(nodeGroup, request);
}

/** Sends one command to all nodes at once. */
export function sendRound(nodeGroup: NodeGroup, request: RoundRequest): TimedRound {
  const round = createRound(nodeGroup, request);
  round.send();
  return round;
}

/** Runs a script on all nodes. */
export function runOnAllNodes(
  nodeGroup: NodeGroup,
  settings: Settings,
  build: (node: RedisNode) => ScriptCommand,
  { hasEnoughVotes, overtime }: Pick<RoundRequest, "hasEnoughVotes" | "overtime"> = {},
): Round {
  return sendRound(nodeGroup, {
    key: build(nodeGroup.nodes[0] as RedisNode).keys[0] as string,
    settings,
    hasEnoughVotes,
    overtime,
    send: (node, _, onVote, options) => requestVote(node, build(node), options, onVote),
  });
}
