import type { NodeReply } from "../../redis/memory-node.ts";
import { isGrant, type Message } from "../network/message.ts";
import { withoutLine } from "../nodes/node-lines.ts";
import type { SimulatedNode } from "../nodes/simulated-node.ts";
import type { World } from "../world.ts";
import type { Comparisons } from "./comparisons.ts";

/** A reply that says that a run of a server has the keys. */
interface Grant {
  readonly run: number;
  readonly message: Message;
  readonly answeredMs: number;
}

/** Tracks which run of each server has last told a process that it has the keys of a token. */
export class ServerRuns {
  readonly #world: World;
  readonly #comparisons: Comparisons;
  readonly #executedBy = new WeakMap<Message, number>();
  readonly #grants = new Map<string, Map<SimulatedNode, Grant[]>>();

  constructor(world: World, comparisons: Comparisons) {
    this.#world = world;
    this.#comparisons = comparisons;
  }

  executed(message: Message, node: SimulatedNode): void {
    this.#executedBy.set(message, node.run);
  }

  answered(message: Message, node: SimulatedNode, reply: NodeReply): void {
    const run = this.#executedBy.get(message);
    if (run === undefined || !mayHaveKeys(withoutLine(reply), message.token)) return;
    const name = nameKeys(message.from, message.token);
    const byNode = this.#grants.getOrInsertComputed(name, () => new Map<SimulatedNode, Grant[]>());
    const grants = byNode.getOrInsert(node, []);
    // The replies to other scripts are not known well enough to show that a later run has the keys.
    const isCertain = message.upkeep !== undefined && isGrant(reply);
    if (isCertain || grants.length === 0)
      grants.push({ run, message, answeredMs: this.#world.nowMs });
  }

  /** Returns the nodes whose server was replaced since it had the keys. */
  listReplaced(processId: string, token: string): SimulatedNode[] {
    const byNode = this.#grants.get(nameKeys(processId, token)) ?? [];
    return [...byNode]
      .filter(([node, grants]) => this.#findKnownRun(grants) < node.run)
      .map(([node]) => node);
  }

  /**
   * Returns the last run whose grant the holder must have counted. Without its comparison, the grant of an extension is
   * a failed vote, so the holder still takes the keys to be those of the earlier run.
   */
  #findKnownRun(grants: readonly Grant[]): number {
    const counted = grants.findLast(
      ({ message, answeredMs }) =>
        message.upkeep !== "extension" || !this.#comparisons.mayHoldBack(message, answeredMs),
    );
    return (counted ?? (grants[0] as Grant)).run;
  }
}

/** Names the keys of a token in one process. After a hand-over, the receiver also releases the token of the giver. */
export const nameKeys = (processId: string, token: string): string => `${processId} ${token}`;

function mayHaveKeys(reply: NodeReply, token: string): boolean {
  if (reply instanceof Error || reply === 0 || reply === "") return false;
  const [, holder = token] = /^(?:again |key \d+ )?held \S+ ([^:]*)/.exec(String(reply)) ?? [];
  return holder === token;
}
