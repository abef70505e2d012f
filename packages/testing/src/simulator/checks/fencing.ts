import type { Lease } from "@redlatch/core";
import type { NodeReply } from "../../redis/memory-node.ts";
import { hasSwapped, isGrant, type Message } from "../network/message.ts";
import type { SimulatedNode } from "../nodes/simulated-node.ts";
import type { Attempt } from "../tracking/attempts.ts";
import type { World } from "../world.ts";

/**
 * Checks fencing tokens in true time. Each token has to be larger than all earlier ones of its resources, and a quorum
 * has to store it first. A smaller token is excused if nodes have lost so many fences that less than a quorum still has
 * the earlier one, because only the restart guard prevents that. Clients' clocks may show anything, but the nodes have
 * to agree on the time when fences have expired.
 */
export class Fencing {
  readonly #world: World;
  readonly #nodes: readonly SimulatedNode[];
  readonly #quorum: number;
  readonly #isOn: boolean;
  readonly #excusesLostData: boolean;
  readonly #handedOut = new Map<string, number[]>();

  constructor(
    world: World,
    nodes: readonly SimulatedNode[],
    quorum: number,
    isOn: boolean,
    excusesLostData: boolean,
  ) {
    this.#excusesLostData = excusesLostData;
    this.#world = world;
    this.#nodes = nodes;
    this.#quorum = quorum;
    this.#isOn = isOn;
  }

  /** A node has executed a command. */
  executed(
    node: SimulatedNode,
    message: Message,
    reply: NodeReply,
    attempt: Attempt | undefined,
  ): void {
    for (const key of message.fences) node.fences.expect(key, 0);
    if (!attempt || attempt.fences.length === 0) return;
    if (hasSwapped(message, reply)) noteFences(node, attempt);
    if (!isGrant(reply)) return;
    if (message.kind === "acquire") this.#granted(node, message, reply, attempt);
    if (message.kind === "extend") this.#extended(node, message, attempt);
  }

  /** A call has returned a lease, which is new or was handed over. */
  won(lease: Lease, attempt: Attempt, isRestored: boolean): void {
    const { fencingToken: token } = lease;
    if (token === undefined && !this.#isOn) return;
    if (token === undefined || !Number.isSafeInteger(token) || token <= 0) {
      this.#violate(attempt, `has the fencing token ${token}`);
    } else if (!isRestored) {
      attempt.fencingToken = token;
      this.#expectLarger(attempt, token);
    } else if (token !== attempt.fencingToken) {
      this.#violate(attempt, `had ${attempt.fencingToken} before it was handed over`);
    } else this.#expectLatest(attempt, token);
  }

  /** A lease must not be restored if another one has had its resources since the hand-over. */
  #expectLatest(attempt: Attempt, token: number): void {
    attempt.keys.forEach((key, index) => {
      const larger = this.#handedOut
        .get(key)
        ?.find((other) => other > token && !this.#isExcused(attempt, index, other));
      if (larger === undefined) return;
      this.#violate(attempt, `is restored with the token ${token} for ${key}, after ${larger}`);
    });
  }

  #expectLarger(attempt: Attempt, token: number): void {
    const stored = [...attempt.stored.values()].filter((fence) => fence >= token).length;
    if (stored < this.#quorum) {
      const message = `has the fencing token ${token}, which ${stored} nodes have stored`;
      this.#violate(attempt, `${message}, ${this.#quorum} needed`);
    }
    attempt.keys.forEach((key, index) => {
      const earlier = this.#handedOut.get(key) ?? [];
      this.#handedOut.set(key, [...earlier, token]);
      const larger = earlier.find(
        (other) => other >= token && !this.#isExcused(attempt, index, other),
      );
      if (larger === undefined) return;
      this.#violate(attempt, `has the fencing token ${token} for ${key}, after ${larger}`);
    });
  }

  #granted(node: SimulatedNode, { fence }: Message, reply: NodeReply, attempt: Attempt): void {
    const { candidate, fencingToken } = attempt;
    noteFences(node, attempt);
    // Otherwise it is a repair, which is not a proposal.
    if (fence !== candidate) this.#expectStored(node, attempt, fencingToken);
    else if (reply === 1) this.#expectStored(node, attempt, fence);
  }

  /**
   * A node may only confirm a token if it still has the lease's keys. Otherwise another client may have got a larger
   * token.
   */
  #extended(node: SimulatedNode, { keys, token, fence }: Message, attempt: Attempt): void {
    const { nowMs } = this.#world;
    if (!keys.every((key) => node.keys.find(key, nowMs)?.token === token)) {
      this.#world.violate("fencing", `${node.id} confirms ${token}, whose keys it does not have`);
    }
    this.#expectStored(node, attempt, attempt.fencingToken ?? fence);
  }

  /** Returns whether less than a quorum had the fence of another token when it granted, or has it now. */
  #isExcused({ metFences, fences }: Attempt, index: number, other: number): boolean {
    if (!this.#excusesLostData) return false;
    const key = fences[index] as string;
    const having = this.#nodes.filter(
      (node) => (metFences.get(node)?.[index] ?? node.fences.due(key)) >= other,
    );
    return having.length < this.#quorum;
  }

  /** A node that has stored a proposal, or that was sent the token with an extension or repair, has to keep it. */
  #expectStored(node: SimulatedNode, attempt: Attempt, least = 0): void {
    attempt.stored.set(node, Math.max(least, attempt.stored.get(node) ?? 0));
    for (const key of attempt.fences) {
      node.fences.expect(key, least);
      if (node.fences.find(key) >= least) continue;
      const message = `${node.id} has the fence ${node.fences.find(key)} for ${key}`;
      this.#violate(attempt, `should have stored ${least}, but ${message}`);
    }
  }

  #violate({ owner, token }: Attempt, message: string): void {
    this.#world.violate("fencing", `${owner.id}'s lease ${token} ${message}`);
  }
}

/** Notes which fences a node should have had at its first grant. */
function noteFences(node: SimulatedNode, { metFences, fences }: Attempt): void {
  if (metFences.has(node)) return;
  metFences.set(
    node,
    fences.map((key) => node.fences.due(key)),
  );
}
