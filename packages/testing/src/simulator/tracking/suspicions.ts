import type { Process } from "../clients/process.ts";
import type { Message } from "../network/message.ts";
import type { World } from "../world.ts";

/** The core suspects a node after this many timeouts in a row. */
const SUSPICIOUS_TIMEOUTS = 3;

/** Tracks which nodes one process may suspect, by its events and by the commands that have had no answer in time. */
export class Suspicions {
  readonly #world: World;
  readonly #process: Process;
  readonly #limitMs: number;
  /** The nodes that the process has reported as failing. */
  readonly #failing = new Set<string>();
  /** The commands that may count as timeouts, with their nodes. */
  readonly #unanswered = new Map<Message, string>();
  /** When the last suspicion of each node has ended. */
  readonly #endedMs = new Map<string, number>();

  constructor(world: World, process: Process, limitMs: number) {
    this.#world = world;
    this.#process = process;
    this.#limitMs = limitMs;
  }

  /** Also true for a timeout after the suspicion, because a release may be sent that long after it has begun. */
  maySuspect(node: string): boolean {
    const endedMs = this.#endedMs.get(node);
    return this.#isSilent(node) || (endedMs !== undefined && this.#isRecent(endedMs));
  }

  sent(message: Message, node: string): void {
    this.#unanswered.set(message, node);
  }

  answered(message: Message): void {
    const isInTime = this.#world.nowMs < message.sentAtMs + this.#limitMs * 0.9;
    if (isInTime) this.#unanswered.delete(message);
  }

  failed(node: string): void {
    this.#failing.add(node);
  }

  /** The timeouts so far no longer count. Recent commands may still time out. */
  recovered(node: string): void {
    if (this.#isSilent(node)) this.#endedMs.set(node, this.#world.nowMs);
    this.#failing.delete(node);
    for (const [message, other] of this.#unanswered) {
      if (other === node && !this.#isRecent(message.sentAtMs)) this.#unanswered.delete(message);
    }
  }

  #isSilent(node: string): boolean {
    if (!this.#failing.has(node)) return false;
    const timeouts = [...this.#unanswered.values()].filter((other) => other === node);
    return timeouts.length >= SUSPICIOUS_TIMEOUTS;
  }

  /** Whether a timeout that began then may still run. The timers of a process that has stood still fire late. */
  #isRecent(ms: number): boolean {
    return this.#world.nowMs < Math.max(ms, this.#process.lastStillEndMs) + this.#limitMs * 1.1 + 2;
  }
}
