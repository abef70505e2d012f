import type { NodeReply } from "../../redis/memory-node.ts";
import type { Message } from "../network/message.ts";
import type { World } from "../world.ts";

/**
 * Tracks the commands that compare the servers of a lock. A node that has failed may reconnect to the server of another
 * one, so its next grant counts only after such a comparison.
 */
export class Comparisons {
  readonly #world: World;
  readonly #limitMs: number;
  /** The commands that have had no answer in time, so far. */
  readonly #unanswered = new Set<Message>();

  constructor(world: World, limitMs: number) {
    this.#world = world;
    this.#limitMs = limitMs;
  }

  sent(message: Message): void {
    if (isComparison(message)) this.#unanswered.add(message);
  }

  answered(message: Message, reply: NodeReply): void {
    const isInTime = this.#world.nowMs < message.sentAtMs + this.#limitMs * 0.9;
    if (isInTime && !(reply instanceof Error)) this.#unanswered.delete(message);
  }

  /** Returns whether the grant of an extension may be waiting for a comparison, or may have failed with it. */
  mayHoldBack({ from, keys, sentAtMs, isBeat }: Message, grantedMs: number): boolean {
    if (isBeat) return false;
    // A suspected node, and one that lacks the script, get the extension after its round has begun.
    const roundMs = sentAtMs - this.#limitMs;
    return this.#unanswered
      .values()
      .filter((other) => other.from === from && other.keys[0]?.startsWith(`${keys[0]}:`))
      .some((other) => other.sentAtMs >= roundMs && other.sentAtMs <= grantedMs);
  }
}

/** A comparison sets a test key below the lock's key, to a colon and the index of the node. */
const isComparison = ({ command }: Message): boolean =>
  command[0] === "EVAL" && /^:\d+$/.test(command[4] ?? "");
