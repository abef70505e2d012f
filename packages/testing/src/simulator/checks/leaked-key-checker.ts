import type { Presence } from "../nodes/node-keys.ts";
import type { SimulatedNode } from "../nodes/simulated-node.ts";
import type { Attempt, Attempts } from "../tracking/attempts.ts";
import type { World } from "../world.ts";

/** Finds keys that stay although nobody holds the lock any more. */
export class LeakedKeyChecker {
  readonly #world: World;
  readonly #attempts: Attempts;
  readonly #limitMs: number;

  constructor(world: World, attempts: Attempts, limitMs: number) {
    this.#world = world;
    this.#attempts = attempts;
    this.#limitMs = limitMs;
  }

  /** A key of a node has expired or was deleted. */
  ended(node: SimulatedNode, key: string, presence: Presence): void {
    const endedMs = Math.min(this.#world.nowMs, presence.goneAtMs);
    const attempt = this.#attempts.get(presence.token);
    if (!attempt || presence.unasked || this.#hasLateMessages(attempt, node)) return;
    const allowedMs = this.#allowedUntilMs(attempt, node, presence);
    if (allowedMs === undefined || endedMs <= allowedMs) return;
    this.#world.violate(
      "leftover",
      `${key} of ${presence.token} stays on ${node.id} until ${endedMs.toFixed(2)} ms, ${allowedMs.toFixed(2)} ms is the limit`,
    );
  }

  /** Checks all keys that still exist, or that have gone since the last check. */
  sweep(nodes: readonly SimulatedNode[]): void {
    for (const node of nodes) {
      for (const [key, presence] of node.keys.all()) this.ended(node, key, presence);
    }
  }

  #hasLateMessages({ underWay }: Attempt, node: SimulatedNode): boolean {
    for (const [{ sentAtMs }, to] of underWay) {
      if (to === node && this.#world.nowMs > sentAtMs + this.#limitMs) return true;
    }
    return false;
  }

  /**
   * Returns how long a key may stay. A release is sent at once. If its outcome is unknown, it is repeated after 1, 2, 4
   * … timeouts until the key has expired. So the key stays at most twice as long as the fault.
   */
  #allowedUntilMs(attempt: Attempt, node: SimulatedNode, presence: Presence): number | undefined {
    const { owner, backlogUntilMs, workUntilMs, keptUntilMs } = attempt;
    const overMs = Math.max(attempt.overMs ?? Infinity, workUntilMs, keptUntilMs);
    if (overMs === Infinity || owner.endedMs !== Infinity) return undefined;
    // A suspected node that has not answered the holder gets no repeated release until it answers again.
    const mayBeSilent = !attempt.answered.has(node) || attempt.isHandedOver;
    if (attempt.undo.get(node)?.isSuspected && mayBeSilent) return undefined;
    const troubleMs = Math.max(attempt.troubles.get(node) ?? 0, backlogUntilMs);
    const quietMs = Math.max(overMs, presence.sinceMs, troubleMs, owner.lastStillEndMs);
    const againMs = quietMs + (quietMs - overMs) * 1.05 + 4.5 * this.#limitMs + 5;
    const allowedMs = Math.max(againMs, attempt.standsUntilMs + 2);
    // Releases are not repeated for keys that would have expired if they had been set in time.
    const givenUpMs = attempt.keysUntilMs * 0.98 - 5;
    return allowedMs < givenUpMs ? allowedMs : undefined;
  }
}
