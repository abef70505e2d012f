import type { NodeReply } from "../../redis/memory-node.ts";
import { isGrant, type Message } from "../network/message.ts";
import { withoutLine } from "../nodes/node-lines.ts";
import type { SimulatedNode } from "../nodes/simulated-node.ts";

/** Tracks which run of each server has last told a process that it has the keys of a token. */
export class ServerRuns {
  readonly #executedBy = new WeakMap<Message, number>();
  readonly #grantedBy = new Map<string, Map<SimulatedNode, number>>();

  executed(message: Message, node: SimulatedNode): void {
    this.#executedBy.set(message, node.run);
  }

  answered(message: Message, node: SimulatedNode, reply: NodeReply): void {
    const run = this.#executedBy.get(message);
    if (run === undefined || !mayHaveKeys(withoutLine(reply), message.token)) return;
    const name = nameKeys(message.from, message.token);
    const runs = this.#grantedBy.getOrInsertComputed(name, () => new Map<SimulatedNode, number>());
    // The replies to other scripts are not known well enough to show that a later run has the keys.
    const isCertain = message.upkeep !== undefined && isGrant(reply);
    if (isCertain || !runs.has(node)) runs.set(node, run);
  }

  /** Returns the nodes whose server was replaced since it had the keys. */
  listReplaced(processId: string, token: string): SimulatedNode[] {
    const runs = this.#grantedBy.get(nameKeys(processId, token)) ?? [];
    return [...runs].filter(([node, run]) => run < node.run).map(([node]) => node);
  }
}

/** Names the keys of a token in one process. After a hand-over, the receiver also releases the token of the giver. */
export const nameKeys = (processId: string, token: string): string => `${processId} ${token}`;

function mayHaveKeys(reply: NodeReply, token: string): boolean {
  if (reply instanceof Error || reply === 0 || reply === "") return false;
  const [, holder = token] = /^(?:again |key \d+ )?held \S+ ([^:]*)/.exec(String(reply)) ?? [];
  return holder === token;
}
