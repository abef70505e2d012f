import { isUnreadable } from "../base/error-kinds.ts";
import { NODE_LIST_PREFIX } from "../base/key-names.ts";
import type { Acquisition, Command, RedisNode } from "../base/redis-node.ts";
import { roundTimeoutMs, type Settings } from "../base/settings.ts";
import { CommandOptions } from "./command-options.ts";
import type { NodeGroup } from "./node-group.ts";
import type { StoredList } from "./node-list-overlap.ts";
import { replyText, sendCommand } from "./run-script.ts";

/** The key in which each node stores the list of nodes. */
export const nodeListKey = ({ keyPrefix }: Settings): string => NODE_LIST_PREFIX + keyPrefix;

/** Reads the list that a node stores. Rejects if the node fails or does not answer in time. */
export function readNodeList(
  nodeGroup: NodeGroup,
  node: RedisNode,
  settings: Settings,
  acquisition: Acquisition | undefined,
): Promise<StoredList> {
  const command: Command = ["GET", nodeListKey(settings)];
  return sendInTime(nodeGroup, node, command, settings, acquisition).then(
    (reply) => replyText(reply ?? ""),
    (error) => {
      if (isUnreadable(error)) return undefined;
      throw error;
    },
  );
}

/** Stores a list on a node in the background. If that fails, the next client stores it. */
export function storeNodeList(
  nodeGroup: NodeGroup,
  node: RedisNode,
  settings: Settings,
  list: string,
): void {
  sendInTime(nodeGroup, node, ["SET", nodeListKey(settings), list], settings).catch(() => {});
}

/** Sends a command to a node, and rejects if there is no answer in time. */
function sendInTime(
  { nodes, background }: NodeGroup,
  node: RedisNode,
  command: Command,
  settings: Settings,
  acquisition?: Acquisition,
): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const options = new CommandOptions(nodeListKey(settings));
    options.acquisition = acquisition;
    const answer = sendCommand(node, command, options);
    const timeoutMs = roundTimeoutMs(nodes, settings);
    const openingMs = node.notReady ? Math.min(settings.waitMs, timeoutMs) : 0;
    const cancel = background.schedule(timeoutMs + openingMs, () => {
      const late = new Error("the answer is late");
      options.abort(late);
      reject(late);
    });
    answer.finally(cancel).then(resolve, reject);
  });
}
