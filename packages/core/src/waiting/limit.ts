import type { Primitive } from "../quorum/primitive.ts";
import type { Turn } from "./turn.ts";

/** The limit of one semaphore object. It knows the calls and leases of that object, so that a change applies to them. */
export class Limit {
  #permits: number;
  #largest: number;
  #hasChanged = false;
  /** In the order in which the calls came. */
  readonly #turns = new Set<Turn>();

  constructor(permits: number) {
    this.#permits = this.#largest = permits;
  }

  get permits(): number {
    return this.#permits;
  }

  /** The largest limit so far. Holders may still have its permits. */
  get largest(): number {
    return this.#largest;
  }

  /** Notes a call, until it gives up or its lease ends. */
  add(turn: Turn): void {
    this.#turns.add(turn);
    turn.onEnd(() => this.#turns.delete(turn));
  }

  /**
   * Whether a call may keep what the nodes have granted. These do not count the holders of permits above the limit, and
   * an attempt may have been sent before the limit fell.
   */
  admits(turn: Turn): boolean {
    return !this.#hasChanged || turn.fitsBesideHolders;
  }

  /** @param createPrimitive - Returns what a call asks for under the new limit. */
  change(permits: number, createPrimitive: (turn: Turn) => Primitive): void {
    if (permits === this.#permits) return;
    this.#permits = permits;
    this.#largest = Math.max(this.#largest, permits);
    this.#hasChanged = true;
    // Holders move first and calls are admitted last, so that no call finds room that is taken.
    const holders = [...this.#turns].filter((turn) => turn.hasLease);
    const others = [...this.#turns].filter((turn) => !turn.hasLease);
    const admissions = [...holders, ...others].map((turn) => turn.move(createPrimitive(turn)));
    for (const admit of admissions) admit();
  }
}
