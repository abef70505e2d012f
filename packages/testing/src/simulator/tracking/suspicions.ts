import type { Message } from "../network/message.ts";
import type { World } from "../world.ts";

/** The core suspects a node after this many timeouts in a row. */
const SUSPICIOUS_TIMEOUTS = 3;

/** Tracks which nodes one process may suspect, by its events and by the commands that have had no answer in time. */
export class Suspicions {
  readonly #world: World;
  readonly #limitMs: number;
  /** The nodes that the process has reported as failing. */
  readonly #failing = new Set<string>();
  /** The commands that may count as timeouts, with their nodes. */
  readonly #unanswered = new Map<Message, string>();

  constructor(world: World, limitMs: number) {
    this.#world = world;
    this.#limitMs = limitMs;
  }

  maySuspect(node: string): boolean {
    if (!this.#failing.has(node)) return false;
    const timeouts = [...this.#unanswered.values()].filter((other) => other === node);
    return timeouts.length >= SUSPICIOUS_TIMEOUTS;
  }

  sent(message: Message, node: string): void {
    this.#unanswered.set(message, node);
  }

  answered(message: Message): void {
    if (this.#ageMs(message) < this.#limitMs * 0.9) this.#unanswered.delete(message);
  }

  failed(node: string): void {
    this.#failing.add(node);
  }

  /** The timeouts so far no longer count. Younger commands may still time out. */
  recovered(node: string): void {
    this.#failing.delete(node);
    for (const [message, other] of this.#unanswered) {
      if (other === node && this.#ageMs(message) > this.#limitMs * 2)
        this.#unanswered.delete(message);
    }
  }

  #ageMs({ sentAtMs }: Message): number {
    return this.#world.nowMs - sentAtMs;
  }
}
