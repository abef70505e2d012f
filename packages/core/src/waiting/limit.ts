import type { Settings } from "../base/settings.ts";
import { getWeight, type Primitive } from "../quorum/primitive.ts";
import type { Turn } from "./turn.ts";

type CreatePrimitive = (permits: number, settings: Settings, weight: number) => Primitive;

/** The limit of one semaphore object. It knows the calls and leases of that object, so that a change applies to them. */
export class Limit {
  readonly #createPrimitive: CreatePrimitive;
  #permits: number;
  #largest: number;
  #hasChanged = false;
  /** In the order in which the calls came. */
  readonly #turns = new Set<Turn>();

  constructor(permits: number, createPrimitive: CreatePrimitive) {
    this.#createPrimitive = createPrimitive;
    this.#permits = this.#largest = permits;
  }

  /** The largest limit so far. Holders may still have its permits. */
  get largest(): number {
    return this.#largest;
  }

  /** Returns what a call asks for under the present limit. */
  createPrimitive(weight: number, settings: Settings): Primitive {
    return this.#createPrimitive(this.#permits, settings, weight);
  }

  /** Notes a call, until it gives up or its lease ends. */
  add(turn: Turn): void {
    this.#turns.add(turn);
    turn.onEnd(() => this.#turns.delete(turn));
  }

  /**
   * Whether a call may keep what the nodes have granted. The nodes do not count the holders of permits above the
   * limit, and an attempt may have been sent before the limit fell.
   */
  admits(turn: Turn): boolean {
    return !this.#hasChanged || turn.fitsBesideHolders;
  }

  change(permits: number): void {
    if (permits === this.#permits) return;
    this.#permits = permits;
    this.#largest = Math.max(this.#largest, permits);
    this.#hasChanged = true;
    // A backlog may be long, so calls of one weight share a primitive. Each chooses its own permits when its turn comes.
    const byWeight = new Map<number, Primitive>();
    const move = (turn: Turn): (() => void) => {
      const weight = getWeight(turn.primitive);
      const primitive = byWeight.get(weight) ?? this.createPrimitive(weight, turn.settings);
      byWeight.set(weight, primitive);
      return turn.move(primitive);
    };
    // Holders move first and calls are admitted last, so that no call finds room that is taken.
    const holders = [...this.#turns].filter((turn) => turn.hasLease);
    const others = [...this.#turns].filter((turn) => !turn.hasLease);
    for (const admit of [...holders, ...others].map(move)) admit();
  }
}
