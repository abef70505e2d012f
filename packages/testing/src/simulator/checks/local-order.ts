import type { Process } from "../clients/process.ts";
import type { SimulatedNode } from "../nodes/simulated-node.ts";
import type { ClientSettings } from "../settings.ts";
import type { Attempt } from "../tracking/attempts.ts";
import { type Operation, type Operations, shareKey } from "../tracking/operations.ts";
import type { OwnershipTracker } from "../tracking/ownership-tracker.ts";
import type { Traits } from "../traits.ts";
import type { World } from "../world.ts";
import { LocalSuccession } from "./local-succession.ts";
import type { Rounds } from "./rounds.ts";

/**
 * Checks the queue inside a process: first in, first out, and only one task competes. A call that waits for several
 * resources only delays calls that want all of them.
 */
export class LocalOrder {
  readonly #world: World;
  readonly #succession: LocalSuccession;
  readonly #operations: Operations;
  readonly #settings: ClientSettings;
  readonly #won: Operation[] = [];
  readonly #begun: Attempt[] = [];

  constructor(
    world: World,
    ownership: OwnershipTracker,
    operations: Operations,
    rounds: Rounds,
    traits: Traits,
  ) {
    this.#world = world;
    this.#succession = new LocalSuccession(world, ownership, operations, rounds, traits);
    this.#operations = operations;
    this.#settings = traits.settings;
  }

  /** A process starts an attempt. To which call it belongs is only known after the turn. */
  competes(attempt: Attempt, undecided: Iterable<Attempt>): void {
    const { process, keys } = attempt;
    this.#begun.push(attempt);
    if (this.#operations.isOpen("tryAcquire", process, keys)) return;
    for (const other of undecided) {
      if (other.process !== process || !shareKey(other.keys, keys)) continue;
      // Its time is over, although it is not known which event has reported that.
      if ((other.overMs ?? Infinity) < this.#world.nowMs) continue;
      if (this.#mayPass(attempt, other) || this.#isOutOfTurn(other, attempt)) continue;
      this.#violate(
        process,
        keys,
        `have two attempts of one process, ${attempt.token} and ${other.token}`,
      );
    }
  }

  /** A call has got its lease. The others are checked after the turn. */
  won(operation: Operation): void {
    if (operation.kind === "acquire") this.#won.push(operation);
  }

  /** A call has ended without a lease. */
  gaveUp(operation: Operation): void {
    if (operation.kind !== "acquire" || operation.attempts > 0 || operation.isBlocked) return;
    this.#succession.expectPrompt(operation);
  }

  /** Returns whether a call may have waited for others of its process at the end. */
  hasRivals(operation: Operation): boolean {
    const { kind, process, keys } = operation;
    const queue = kind === "acquire" ? this.#operations.waitingIn(process) : [];
    return queue.some((each) => each !== operation && shareKey(each.keys, keys));
  }

  turnEnded(process: Process): void {
    const queue = this.#operations.waitingIn(process);
    for (const winner of this.#won.splice(0)) {
      for (const earlier of queue) {
        if (earlier === winner) break;
        // A call that also wants another resource is passed while it cannot have that one.
        if (earlier.isSettled || !earlier.keys.every((key) => winner.keys.includes(key))) continue;
        this.#violate(process, winner.keys, "were given to a later call before an earlier one");
      }
    }
    // The resource became free in this turn at the earliest.
    for (const operation of queue) {
      if (operation.isBlocked) operation.blockedMs = process.ranMs;
    }
    for (const attempt of this.#begun.splice(0)) {
      const trying = this.#operations.findOpen("tryAcquire", process, attempt.keys);
      // After a split vote a call attempts again. The attempt may also belong to another call, which is not known.
      for (const operation of trying) {
        if (operation.lastAttempt !== attempt) operation.lastAttempt = undefined;
      }
      const mine = queue.find((each) => !each.isSettled && sameKeys(each.keys, attempt.keys));
      if (!mine) continue;
      // It may be an attempt of tryAcquire, which does not wait in the queue.
      const isCertain = trying.length === 0;
      if (isCertain && mine.lastAttempt) {
        attempt.before = mine.lastAttempt;
        this.#expectUndone(mine.lastAttempt, attempt);
      }
      mine.lastAttempt = isCertain ? attempt : undefined;
      mine.isCounted &&= isCertain;
      if (mine.attempts++ === 0) this.#succession.expectPrompt(mine);
    }
    this.#succession.mark(queue);
    this.#operations.sweep(process);
  }

  /** The last attempt of a call does not wait for the attempt of a call that needs other keys, too. */
  #mayPass(attempt: Attempt, other: Attempt): boolean {
    const needsOtherKeys = other.keys.some((key) => !attempt.keys.includes(key));
    return needsOtherKeys && this.#isLast(attempt);
  }

  /** A last attempt that has passed another call does not delay the queue, so a call for other keys may begin beside it. */
  #isOutOfTurn(attempt: Attempt, later: Attempt): boolean {
    return !sameKeys(attempt.keys, later.keys) && this.#isLast(attempt);
  }

  /** Whether the time of a call for these keys is over. */
  #isLast({ process, keys }: Attempt): boolean {
    const nowMs = process.clock.monotonicNowMs();
    return this.#operations
      .findOpen("acquire", process, keys)
      .some((call) => sameKeys(call.keys, keys) && call.monotonicMs + call.waitMs <= nowMs);
  }

  /**
   * If a node may reorder commands, it gets the next attempt only after it has answered the undo, or after the time
   * limit.
   */
  #expectUndone(before: Attempt, attempt: Attempt): void {
    const { process, keys, token } = attempt;
    const asked = new Set<SimulatedNode>();
    for (const [{ ordered }, node] of attempt.unanswered) if (!ordered) asked.add(node);
    // A node that had to answer another command first was sent the release later, within the same limit.
    if (before.startedMs < this.#world.nowMs - this.#settings.nodeTimeoutMs * 0.9) return;
    for (const [node, { state }] of before.undo) {
      if (state !== "open" || !asked.has(node)) continue;
      const message = `are asked of ${node.id} by ${token} while ${before.token} is undone there`;
      this.#violate(process, keys, message);
    }
  }

  #violate(process: Process, keys: readonly string[], message: string): void {
    this.#world.violate("queue", `in ${process.id}, ${keys.join("+")} ${message}`);
  }
}

const sameKeys = (a: readonly string[], b: readonly string[]): boolean => a.join() === b.join();
