import type { Process } from "../clients/process.ts";
import type { SimulatedNode } from "../nodes/simulated-node.ts";
import type { Attempts } from "../tracking/attempts.ts";
import { type Belief, describeBelief, type ExtensionGrant } from "../tracking/belief.ts";
import type { OwnershipTracker } from "../tracking/ownership-tracker.ts";
import type { World } from "../world.ts";

/** Checks that a lease was renewed only by nodes that have kept its keys. */
export class Renewals {
  readonly #world: World;
  readonly #ownership: OwnershipTracker;
  readonly #attempts: Attempts;
  readonly #quorum: number;
  /** How many nodes need the keys to keep others from a quorum. With an odd number of nodes this is a quorum itself. */
  readonly #blocking: number;
  readonly #limitMs: number;

  constructor(
    world: World,
    ownership: OwnershipTracker,
    attempts: Attempts,
    nodes: number,
    quorum: number,
    limitMs: number,
  ) {
    this.#world = world;
    this.#ownership = ownership;
    this.#attempts = attempts;
    this.#quorum = quorum;
    this.#blocking = nodes - quorum + 1;
    this.#limitMs = limitMs;
  }

  /** A node has confirmed an extension. */
  confirm(node: SimulatedNode, token: string, keys: readonly string[]): void {
    const { nowMs } = this.#world;
    for (const belief of this.#ownership.on(keys[0] as string)) {
      if (belief.lease.token !== token) continue;
      const asked = belief.keys.map((key) => node.keys.find(key, nowMs)?.askedMs ?? Infinity);
      belief.confirmed.set(node, { atMs: nowMs, askedMs: Math.max(...asked) });
      this.#allowRepairsAfterConfirmation(belief);
    }
  }

  /** An event has reported the renewal of a lease on these resources. Finds out which lease it is. */
  told(process: Process, resources: readonly string[]): void {
    const { nowMs } = this.#world;
    // The old deadline may have passed while the process was paused and the answers were waiting.
    this.#ownership.reconsider(process);
    const name = resources.join();
    const held = [...this.#ownership.of(process)].filter(
      ({ lease, untilMs }) => lease.resources.join() === name && untilMs > nowMs,
    );
    if (held.length === 0) {
      const message = `${process.id} says that it extended ${name}, which it does not hold`;
      this.#world.violate("deadline", message);
    }
    // If nodes have lost data, a process may believe in two leases.
    const [belief, ...others] = held.filter(
      (each) => this.#sentMs(each, -Infinity) >= each.renewedMs,
    );
    if (belief && others.length === 0) this.renewed(belief);
  }

  /** A call of `extend` has succeeded. */
  extended(belief: Belief, calledMs: number): void {
    // A later round may have overtaken that of the call. Its renewal has then used up the confirmations of both.
    const isOvertaken = belief.renewedMs > calledMs && belief.confirmed.size < this.#quorum;
    if (isOvertaken) this.#ownership.refresh(belief);
    else this.renewed(belief);
  }

  /**
   * Checks a renewed lease. A quorum has to have confirmed it. Enough of these nodes to keep others out have to have
   * held its keys since a quorum did, or were sent them again after the previous renewal.
   */
  renewed(belief: Belief): void {
    const { nowMs } = this.#world;
    // The renewal was reported by an event and by a result.
    if (belief.renewedMs === nowMs) return;
    const { dipMs, confirmed } = belief;
    const unbroken = countUnbroken(belief, [...confirmed.values()]);
    if (confirmed.size < this.#quorum || unbroken < this.#blocking) {
      const since = dipMs === undefined ? "" : `, a quorum had lost the keys at ${shown(dipMs)}`;
      const message = `renewed by ${confirmed.size} nodes, of which ${unbroken} have kept the keys${since}`;
      this.#world.violate("renewal", `${describeBelief(belief)} ${message}`);
    }
    const extension = this.#attempts.get(belief.lease.token)?.extension;
    // The next round may have been sent before the caller learns of this round's result.
    if (extension && extension.sentMs < nowMs) extension.isRenewed = true;
    belief.renewedMs = nowMs;
    this.#allowRepairs(belief, extension?.sentMs ?? nowMs);
    belief.dipMs = undefined;
    confirmed.clear();
    this.#ownership.refresh(belief);
  }

  /**
   * After a restart, a holder asks for its keys without moving its deadline, so no event reports that round. If its
   * grants would justify a renewal, it is also followed by the same repairs.
   */
  #allowRepairsAfterConfirmation(belief: Belief): void {
    const extension = this.#attempts.get(belief.lease.token)?.extension;
    if (!extension?.mayConfirm) return;
    const grants = [...belief.confirmed.values()].filter(({ atMs }) => atMs >= extension.sentMs);
    if (grants.length >= this.#quorum && countUnbroken(belief, grants) >= this.#blocking)
      this.#allowRepairs(belief, extension.sentMs);
  }

  /** Nodes without the keys get them again when the round is complete. */
  #allowRepairs(belief: Belief, sentMs: number): void {
    const roundMs = Math.max(sentMs, belief.process.lastStillEndMs);
    belief.repairedUntilMs = roundMs + this.#limitMs * 1.1 + 2;
  }

  /** Returns when the last round of extension was sent. */
  #sentMs({ lease }: Belief, otherwiseMs: number): number {
    return this.#attempts.get(lease.token)?.extension?.sentMs ?? otherwiseMs;
  }
}

/** Counts the grants of keys that a node has held since a quorum did, or was sent again after a successful round. */
function countUnbroken(belief: Belief, grants: readonly ExtensionGrant[]): number {
  const { dipMs, repairedUntilMs, process } = belief;
  if (dipMs === undefined) return grants.length;
  // A process that stood still sends the repairs when it goes on.
  const sinceMs = Math.max(dipMs, repairedUntilMs, process.caughtUpMs);
  return grants.filter(({ atMs, askedMs }) => atMs < dipMs || askedMs <= sinceMs).length;
}

const shown = (ms: number): string => `${ms.toFixed(2)} ms`;
