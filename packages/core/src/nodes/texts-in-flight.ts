import type { RedisNode } from "../base/redis-node.ts";
import type { Script } from "./script.ts";

/*
 * After a restart, a node answers every command of a batch with NOSCRIPT. If each of them were repeated with the text
 * of its script, a thousand calls would send megabytes, and time out on the way.
 */

/** By node: the hashes of the scripts whose text is on its way there. */
const hashesByNode = new WeakMap<RedisNode, Set<string>>();

/** Notes that a command brings the text of a script to a node, until that command is answered or fails. */
export function noteTextInFlight(node: RedisNode, { sha }: Script, answer: Promise<unknown>): void {
  const hashes = hashesByNode.get(node) ?? new Set();
  hashes.add(sha);
  hashesByNode.set(node, hashes);
  const forget = (): void => {
    hashes.delete(sha);
  };
  answer.then(forget, forget);
}

/** Whether a command that is sent now reaches the node after the text of this script. */
export const isBehindText = (node: RedisNode, { sha }: Script): boolean =>
  node.ordered === true && hashesByNode.get(node)?.has(sha) === true;
