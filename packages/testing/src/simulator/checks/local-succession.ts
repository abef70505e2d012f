import { comesBefore, type Operation, type Operations, shareKey } from "../tracking/operations.ts";
import type { OwnershipTracker } from "../tracking/ownership-tracker.ts";
import type { Traits } from "../traits.ts";
import type { World } from "../world.ts";
import type { Rounds } from "./rounds.ts";

/** For timers that are late. */
const SLACK_MS = 3;

/** How long a call may leave free resources to an earlier one that wants more, in retry delays. */
const HELD_UP = 10;

/** Checks that the next call of a process gets a lock at once when the one before it has ended. */
export class LocalSuccession {
  readonly #world: World;
  readonly #ownership: OwnershipTracker;
  readonly #operations: Operations;
  readonly #rounds: Rounds;
  readonly #retryDelayMs: number;
  readonly #isGuarded: boolean;
  /** With the restart guard, a call asks a node that abstains for how long, before it gives its turn away. */
  readonly #askingMs: number;

  constructor(
    world: World,
    ownership: OwnershipTracker,
    operations: Operations,
    rounds: Rounds,
    { settings }: Traits,
  ) {
    this.#isGuarded = settings.restartGuard !== undefined;
    this.#askingMs = this.#isGuarded ? settings.nodeTimeoutMs : 0;
    this.#world = world;
    this.#ownership = ownership;
    this.#operations = operations;
    this.#rounds = rounds;
    this.#retryDelayMs = settings.retryDelayMs;
  }

  /** Marks the calls in a queue that have others before them at the end of a turn. */
  mark(queue: readonly Operation[]): void {
    queue.forEach((operation, index) => {
      if (operation.isSettled || operation.attempts > 0) return;
      const ahead = queue
        .slice(0, index)
        .filter((earlier) => !earlier.isSettled && shareKey(earlier.keys, operation.keys));
      operation.isBlocked =
        ahead.some((earlier) => comesBefore(earlier, operation)) ||
        this.#isTakenHere(operation) ||
        queue.some((other) => shareKey(other.keys, operation.keys) && keepsTurn(other));
      const isHeldUp = ahead.some((earlier) => !comesBefore(earlier, operation));
      if (isHeldUp) operation.heldUpMs = HELD_UP * this.#retryDelayMs;
    });
  }

  /** The first call in the queue has to compete at once. */
  expectPrompt(operation: Operation): void {
    const { process, keys, blockedMs, heldUpMs } = operation;
    const idleMs = process.ranMs - blockedMs;
    if (idleMs <= SLACK_MS + this.#askingMs + heldUpMs) return;
    // If too many nodes abstain, nobody can get the keys.
    if (this.#isGuarded && heldUpMs > 0) return;
    const message = `were not competed for during ${idleMs.toFixed(2)} ms of its turn`;
    this.#world.violate("queue", `in ${process.id}, ${keys.join("+")} ${message}`);
  }

  /**
   * Returns whether an attempt or a lease of this process uses one of the keys. A lease does until the outcome of its
   * release is known.
   */
  #isTakenHere({ process, keys }: Operation): boolean {
    return (
      this.#rounds.isTrying(process, keys) ||
      this.#ownership.holds(process, keys) ||
      this.#operations.isOpen("release", process, keys) ||
      this.#operations.isOpen("using ends", process, keys)
    );
  }
}

/** Returns whether a call may keep a resource between two attempts, because it stands in its line. */
const keepsTurn = ({ attempts, isSettled }: Operation): boolean => attempts > 0 && !isSettled;
