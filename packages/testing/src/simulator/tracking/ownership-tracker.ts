import type { Lease } from "@redlatch/core";
import type { Process } from "../clients/process.ts";
import type { World } from "../world.ts";
import { type Belief, describeBelief, lossDueMs, newBelief, report } from "./belief.ts";
import type { QuorumTracker } from "./quorum-tracker.ts";

/**
 * Checks in true time the leases that clients believe in: one holder for each resource, a quorum of nodes for each
 * lease, and an end at the deadline that the holder notices.
 */
export class OwnershipTracker {
  readonly #world: World;
  readonly #quorumTracker: QuorumTracker;
  readonly #byKey = new Map<string, Set<Belief>>();
  readonly #byProcess = new Map<Process, Set<Belief>>();
  #ended: Belief[] = [];

  constructor(world: World, quorumTracker: QuorumTracker) {
    this.#world = world;
    this.#quorumTracker = quorumTracker;
  }

  /** A client has just got a lease. */
  adopt(process: Process, lease: Lease, keys: readonly string[]): Belief {
    // The previous lease may have been handed over in this turn.
    this.reconsider(process);
    const belief = newBelief(process, lease, keys, this.#world.nowMs);
    for (const key of keys) getOrCreateSet(this.#byKey, key).add(belief);
    getOrCreateSet(this.#byProcess, process).add(belief);
    this.refresh(belief);
    if (!belief.isOver) this.#check(belief);
    return belief;
  }

  /** Returns the leases that a process believes in. */
  of(process: Process): ReadonlySet<Belief> {
    return this.#byProcess.get(process) ?? NONE;
  }

  /** Returns the leases on a key that somebody believes in. */
  on(key: string): ReadonlySet<Belief> {
    return this.#byKey.get(key) ?? NONE;
  }

  /** Returns whether a process holds one of these keys, or has not yet noticed that its lease has expired. */
  holds(process: Process, keys: readonly string[]): boolean {
    for (const belief of this.of(process)) {
      if (belief.keys.some((key) => keys.includes(key))) return true;
    }
    return false;
  }

  /** Checks the leases of a process again, because its code has run or its clocks were changed. */
  reconsider(process: Process): void {
    for (const belief of this.of(process)) this.refresh(belief);
  }

  /** A process has ended, so it does not believe in any lease. */
  forget(process: Process): void {
    for (const belief of this.of(process)) {
      this.#check(belief);
      this.#end(belief);
    }
  }

  /** The simulation has ended. */
  forgetAll(): void {
    this.#byKey.clear();
    this.#byProcess.clear();
    this.#ended = [];
  }

  /** Returns the leases that have ended since the last call. */
  takeEnded(): readonly Belief[] {
    const ended = this.#ended;
    if (ended.length > 0) this.#ended = [];
    return ended;
  }

  /** Keys on a node are going to change, or have changed. */
  check(keys: readonly string[]): void {
    for (const key of keys) {
      for (const belief of this.#byKey.get(key) ?? NONE) this.#check(belief);
    }
  }

  /** So many nodes have reported missing keys that no quorum is possible. The lease has to be lost by now. */
  expectLost(process: Process, token: string): void {
    for (const belief of this.of(process)) {
      if (belief.lease.token !== token || belief.untilMs <= this.#world.nowMs) continue;
      this.#violate(belief, "loss", "goes on although its keys are gone from too many nodes");
    }
  }

  /** A process sends a release. It must not name only some keys of its lease, because it may arrive at any later time. */
  releaseSent(processId: string, token: string, keys: readonly string[]): void {
    for (const belief of new Set(keys.flatMap((key) => [...this.on(key)]))) {
      if (belief.process.id !== processId || belief.lease.token !== token) continue;
      if (belief.keys.some((key) => !keys.includes(key)))
        this.#violate(belief, "backing", "goes on although its holder releases one of its keys");
    }
  }

  /** Returns until when a process believes in its lease, in true time. */
  untilMs(process: Process, token: string): number {
    const belief = Array.from(this.of(process)).find(({ lease }) => lease.token === token);
    return belief?.untilMs ?? -Infinity;
  }

  /** A lease has reported its loss. If it had expired, checks that this was in time. */
  toldOfLoss(belief: Belief): void {
    const { nowMs } = this.#world;
    if (belief.untilMs > nowMs || nowMs < lossDueMs(belief)) return;
    // It was already reported when the Redlock was closed.
    if (belief.process.endedMs < nowMs) return;
    this.#violate(belief, "deadline", "noticed its loss too late");
  }

  /** The holder's own code has just seen that `isHeld()` is true. */
  seenHeld(belief: Belief): void {
    const { nowMs } = this.#world;
    this.refresh(belief);
    if (belief.isOver || belief.untilMs < nowMs)
      this.#violate(belief, "deadline", "is held past its deadline");
  }

  /** Reads the deadlines of a lease while its clocks stand still, so that reading changes nothing. */
  refresh(belief: Belief): void {
    const { process, lease } = belief;
    const { clock } = process;
    const read = (): number => lease.remainingMs();
    const monotonicMs = clock.probe(0, -Infinity, read);
    const wallMs = monotonicMs > 0 ? clock.probe(-Infinity, 0, read) : 0;
    if (wallMs <= 0) {
      this.#check(belief);
      this.#end(belief);
      return;
    }
    belief.timerMs = clock.trueOfMonotonicMs(monotonicMs);
    const wasMs = belief.untilMs;
    // If the wall clock was set beyond the deadline, the lease ends now.
    const byWallMs = Math.max(clock.trueOfWallMs(wallMs), Math.min(wasMs, this.#world.nowMs));
    const untilMs = Math.min(belief.timerMs, byWallMs);
    // The core compares deadlines by a wall clock that may be one step behind.
    const leastMs = wasMs - clock.wallStepMs - 0.01;
    const isShorter = untilMs < leastMs && wasMs > this.#world.nowMs;
    // During a turn the clocks of the process do not change, so its own code has shortened the lease.
    if (isShorter && this.#world.turn === process) {
      this.#violate(belief, "deadline", "got an earlier deadline");
    }
    // Both moments are in the past, so they mean the same end. Setting the wall clock back later does not change it.
    const isOver = wasMs !== -Infinity && Math.max(wasMs, untilMs) <= this.#world.nowMs;
    if (Math.abs(untilMs - wasMs) > 1e-3 && !isOver) {
      if (wasMs !== -Infinity) this.#check(belief);
      belief.untilMs = untilMs;
      belief.isSettled = false;
      this.#findOverlap(belief);
    }
    this.#expectLoss(belief);
  }

  /** A lease whose deadline has passed has to know it by now. */
  #expectLoss(belief: Belief): void {
    const { nowMs, turn } = this.#world;
    if (belief.untilMs > nowMs || turn !== belief.process) return;
    if (nowMs < lossDueMs(belief) || belief.lease.signal.aborted) return;
    this.#violate(belief, "deadline", "was not told that it is lost");
  }

  #check(belief: Belief): void {
    const { nowMs } = this.#world;
    const atMs = Math.min(nowMs, belief.untilMs);
    if (!belief.isSettled && belief.fromMs <= atMs) {
      belief.isSettled = nowMs >= belief.untilMs;
      const count = this.#quorumTracker.countAt(belief, atMs);
      const { quorum } = this.#quorumTracker;
      if (count < quorum) {
        const message = `is believed in while ${count} nodes hold it, ${quorum} needed`;
        this.#violate(belief, "backing", message);
      }
    }
    if (belief.dipMs === undefined) this.#quorumTracker.noteDip(belief);
  }

  #findOverlap(belief: Belief): void {
    const { nowMs } = this.#world;
    if (belief.untilMs <= nowMs) return;
    for (const key of belief.keys) {
      for (const other of this.#byKey.get(key) ?? NONE) {
        if (other === belief || other.untilMs <= nowMs) continue;
        if (this.#quorumTracker.isExcused(key, belief, other)) continue;
        if (this.#quorumTracker.isExcused(key, other, belief)) continue;
        this.#violate(belief, "exclusion", `is believed in, and so is ${describeBelief(other)}`);
      }
    }
  }

  #violate(belief: Belief, invariant: string, message: string): void {
    report(this.#world, belief, invariant, message);
  }

  #end(belief: Belief): void {
    belief.isOver = true;
    this.#ended.push(belief);
    for (const key of belief.keys) getOrCreateSet(this.#byKey, key).delete(belief);
    this.#byProcess.get(belief.process)?.delete(belief);
  }
}

const NONE: ReadonlySet<Belief> = new Set();

function getOrCreateSet<Key>(sets: Map<Key, Set<Belief>>, key: Key): Set<Belief> {
  return sets.getOrInsertComputed(key, () => new Set());
}
