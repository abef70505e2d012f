import type { NodeReply } from "../../redis/memory-node.ts";
import { hasSwapped, type Message } from "../network/message.ts";
import type { SimulatedNode } from "../nodes/simulated-node.ts";
import type { Attempt, Attempts } from "../tracking/attempts.ts";
import type { World } from "../world.ts";

/** Stands for the holder on a node that has no keys. */
const NOBODY = "";

/**
 * Checks that a handle gives at most one lease, and that its giver deletes no keys. A `restore` that fails may delete
 * its keys only if the nodes have shown that the lease is lost.
 */
export class Handles {
  readonly #world: World;
  readonly #attempts: Attempts;
  readonly #nodes: number;
  readonly #quorum: number;
  /** By restoration: the nodes that have denied it, by the token that they have named. */
  readonly #denials = new Map<Attempt, Map<string, Set<SimulatedNode>>>();
  /** By the attempt that was handed over: the restorations that have led to a lease. */
  readonly #winners = new Map<Attempt, Attempt[]>();
  /** The same for the nodes that have got its keys again after a swap, and so cannot know of that. */
  readonly #revivedOn = new Map<Attempt, Set<SimulatedNode>>();
  /** The same for the processes that have called `restore`. */
  readonly #receivers = new Map<Attempt, Set<string>>();

  constructor(world: World, attempts: Attempts, nodes: number, quorum: number) {
    this.#world = world;
    this.#attempts = attempts;
    this.#nodes = nodes;
    this.#quorum = quorum;
  }

  sent({ kind, token, from, swapsBack }: Message): void {
    const attempt = this.#attempts.get(token);
    if (!attempt) return;
    const { former, isLease, isHandedOver } = attempt;
    if (former) addTo(this.#receivers, former, from);
    if (kind !== "release") return;
    if (former && !isLease && !swapsBack && !this.#isLost(attempt))
      this.#world.violate("handle", `${from} deletes the lock of ${former.token} without a lease`);
    if (isHandedOver && !this.#receivers.get(attempt)?.has(from))
      this.#world.violate("handle", `${from} releases ${token} after its hand-over`);
  }

  executed(node: SimulatedNode, message: Message, reply: NodeReply): void {
    const attempt = this.#attempts.get(message.token);
    if (attempt?.former && hasSwapped(message, reply)) {
      attempt.swappedOn.add(node);
      attempt.former.replacedOn.add(node);
    } else if (attempt?.former && message.kind === "look" && !(reply instanceof Error)) {
      const holder = /^held \S+ ([^:]*)/.exec(String(reply))?.[1] ?? NOBODY;
      addTo(
        this.#denials.getOrInsertComputed(attempt, () => new Map()),
        holder,
        node,
      );
    }
    // A duplicate of the first acquisition, or a late repair.
    if (message.kind === "acquire") this.#noteRevivals(node, message.keys);
  }

  /** The node may have gone back to older data. */
  suffered(node: SimulatedNode): void {
    const keys = Array.from(node.keys.all(), ([key]) => key);
    this.#noteRevivals(node, keys);
  }

  /** A call of `restore` has returned a lease. */
  won(attempt: Attempt): void {
    const { former, swappedOn, process, token } = attempt;
    if (!former) return;
    const winners = this.#winners.get(former) ?? [];
    this.#winners.set(former, [...winners, attempt]);
    const revivedOn = this.#revivedOn.get(former) ?? new Set();
    // Two quorums share a node. Each shared node needs a reason why it has swapped the same token twice.
    const earlier = winners.find((other) =>
      [...swappedOn].some((node) => other.swappedOn.has(node) && !revivedOn.has(node)),
    );
    if (!earlier) return;
    const message = `restores ${former.token} as ${token}, after it was restored as ${earlier.token}`;
    this.#world.violate("handle", `${process.id} ${message}`);
  }

  /** Whether too many nodes had no keys for a restoration, or another holder had a majority. */
  #isLost(attempt: Attempt): boolean {
    return [...(this.#denials.get(attempt) ?? [])].some(([holder, { size }]) =>
      holder === NOBODY ? size > this.#nodes - this.#quorum : size >= this.#quorum,
    );
  }

  #noteRevivals(node: SimulatedNode, keys: readonly string[]): void {
    const { nowMs } = this.#world;
    for (const key of keys) {
      const presence = node.keys.find(key, nowMs);
      const attempt = presence?.sinceMs === nowMs && this.#attempts.get(presence.token);
      if (!attempt) continue;
      // The keys of a restoration that has failed get the handle's token back.
      const given = attempt.isLease ? attempt : attempt.former;
      if (given?.replacedOn.has(node)) addTo(this.#revivedOn, given, node);
    }
  }
}

function addTo<Key, Value>(sets: Map<Key, Set<Value>>, key: Key, value: Value): void {
  sets.getOrInsertComputed(key, () => new Set()).add(value);
}
