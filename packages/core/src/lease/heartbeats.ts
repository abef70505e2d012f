import { isAtMostOnce } from "../base/redis-node.ts";
import { laterBy } from "../base/validity.ts";
import { isCluster, type NodeGroup } from "../nodes/node-group.ts";
import { readClocks } from "../runtime/clock.ts";
import { sharesTimer } from "../runtime/platform.ts";
import type { SharedTimer } from "../runtime/shared-timer.ts";
import type { WaitGroup } from "../runtime/wait-group.ts";
import type { BaseLease } from "./base-lease.ts";
import { Heartbeat, type HeartbeatHost } from "./heartbeat.ts";

/** Finds a heartbeat for each plain lease of a Redlock that has many. */
export class Heartbeats implements HeartbeatHost {
  readonly nodeGroup: NodeGroup;
  readonly timer: SharedTimer;
  readonly #leaseCount: WaitGroup;
  /** The heartbeats that have room, by their TTL. Only their timers and leases refer to the others. */
  readonly #open = new Map<number, Set<Heartbeat>>();
  /** By the monotonic clock. */
  #offUntilMs: number;
  /** Stays true, because a node also lacks order while its adapter replaces a silent connection. */
  #wereNodesOrdered = false;

  constructor(nodeGroup: NodeGroup, timer: SharedTimer, leaseCount: WaitGroup) {
    this.nodeGroup = nodeGroup;
    this.timer = timer;
    this.#leaseCount = leaseCount;
    this.#offUntilMs = nodeGroup.nodes.some(isCluster) ? Infinity : -Infinity;
  }

  get isOn(): boolean {
    const { platform, background, clock, nodes } = this.nodeGroup;
    this.#wereNodesOrdered ||= nodes.every(({ ordered }) => ordered);
    if (!sharesTimer(platform, this.#leaseCount.size)) return false;
    if (background.isClosed || clock.monotonicMs() < this.#offUntilMs) return false;
    return this.#wereNodesOrdered && nodes.every(isAtMostOnce);
  }

  /** Whether a heartbeat can extend this kind of lease now. */
  accepts({ lock: { claim }, extender }: BaseLease): boolean {
    const isPlain = claim.primitive.isPlain === true && claim.fence === undefined;
    // A lease on slow nodes needs rounds that outlast the timeout, and a beat does not.
    return this.isOn && isPlain && extender.isIdle && extender.rounds.areNodesFast;
  }

  /** Leaves the extensions of an accepted lease to a heartbeat. */
  add(lease: BaseLease): void {
    // The lease leaves its present heartbeat first, so that the search cannot choose one that is about to end.
    lease.replaceTimer(undefined);
    const dueAt = laterBy(readClocks(this.nodeGroup.clock), lease.untilCheckMs());
    const open = this.#open.get(lease.extender.ttlMs);
    const heartbeat = open?.values().find((other) => other.suits(lease, dueAt));
    (heartbeat ?? new Heartbeat(this, lease, dueAt)).add(lease);
  }

  /** Each lease extends itself again from its next beat on. */
  turnOff(forMs: number): void {
    this.#offUntilMs = Math.max(this.#offUntilMs, this.nodeGroup.clock.monotonicMs() + forMs);
  }

  noteRoom(heartbeat: Heartbeat): void {
    const open = this.#open.getOrInsertComputed(heartbeat.ttlMs, () => new Set());
    if (heartbeat.hasRoom) open.add(heartbeat);
    else open.delete(heartbeat);
    if (open.size === 0) this.#open.delete(heartbeat.ttlMs);
  }
}
