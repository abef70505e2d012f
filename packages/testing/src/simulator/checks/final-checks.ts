import type { Clients } from "../clients/clients.ts";
import type { SimulatedClient } from "../clients/simulated-client.ts";
import type { Wiring } from "../network/link.ts";
import { LINE_GONE_MS } from "../nodes/node-lines.ts";
import { isMarker, quarantineMs } from "../nodes/restart-guard.ts";
import type { SimulatedNode } from "../nodes/simulated-node.ts";
import type { Traits } from "../traits.ts";
import type { World } from "../world.ts";
import type { InvariantChecker } from "./invariant-checker.ts";

/** What the final checks need. */
export interface FinalCheckParts {
  readonly world: World;
  readonly checker: InvariantChecker;
  readonly nodes: readonly SimulatedNode[];
  readonly clients: Clients;
  readonly wiring: Wiring;
  readonly traits: Traits;
}

/** A fence lives a day longer than its lease, which is even longer by a slow clock. */
const FENCES_GONE_MS = 90_000_000;

/** Checks what has to be true after all faults have ended and all clients are done. */
export class FinalChecks {
  readonly #parts: FinalCheckParts;

  constructor(parts: FinalCheckParts) {
    this.#parts = parts;
  }

  /**
   * Checks progress: a new client has to get every lock as soon as the old keys have expired. Starts to acquire them.
   */
  async probe(): Promise<void> {
    const { world, clients, traits } = this.#parts;
    const client = clients.create(traits.clients);
    const waitMs = this.#boundMs();
    world.at(world.nowMs, () =>
      client.process.deliver(() => clients.occupy(client, this.#takeAll(client, waitMs))),
    );
    await world.run(() => clients.busy > 0);
  }

  /** With fencing, checks that tokens still grow after all fences have expired, if the nodes agree on the time. */
  async outliveFences(): Promise<void> {
    const { world, clients, traits } = this.#parts;
    if (traits.skew === "all" || !(await this.#passFences())) return;
    const waitMs = this.#boundMs();
    for (const index of [0, traits.clients]) {
      const client = clients.at(index);
      if (!client || client.isClosed) continue;
      world.at(world.nowMs, () =>
        client.process.deliver(() => clients.occupy(client, this.#takeAll(client, waitMs))),
      );
      await world.run(() => clients.busy === 0);
    }
  }

  /** Waits until fences have expired. Not after a violation, because something may then repeat for ever. */
  async #passFences(): Promise<boolean> {
    const { world, traits } = this.#parts;
    if (!traits.settings.fencing || world.violations.length > 0) return false;
    await this.#waitUntil(world.nowMs + (FENCES_GONE_MS + traits.settings.ttlMs * 3));
    return true;
  }

  async #waitUntil(ms: number): Promise<void> {
    const { world } = this.#parts;
    if (ms <= world.nowMs) return;
    world.at(ms, () => {});
    await world.run(() => world.nowMs >= ms);
  }

  /** Checks that no keys, timers or listeners are left. */
  async quiesce(): Promise<void> {
    const { world, checker, nodes, traits, wiring } = this.#parts;
    // Commands that are still on their way may set keys again, and the client learns of that even later.
    await this.#waitUntil(wiring.lastArrivalMs);
    const goneMs = Math.max(
      wiring.lastReplyMs,
      ...nodes.map((node) => lastGoneMs(node, world.nowMs)),
    );
    // Lines outlive their waiters, and for longer than subscriptions do.
    const idleMs = traits.settings.ttlMs * 2.5 + 10 + LINE_GONE_MS;
    await this.#waitUntil(Math.max(world.nowMs, goneMs) + idleMs);
    checker.leakedKeys.sweep(nodes);
    const isAllOver = await this.#passFences();
    for (const node of nodes) {
      const keys = Object.keys(node.memory.dump());
      const left = keys.filter((key) => !isMarker(key) && (isAllOver || !node.fences.has(key)));
      if (left.length > 0) world.violate("leftover", `${node.id} keeps ${left.join()}`);
    }
    this.#expectNothing("after all work");
  }

  /** Closes all clients, and checks that all promises settle. */
  async close(): Promise<void> {
    const { world, checker, clients } = this.#parts;
    for (const client of clients.everybody) {
      if (client.isClosed || client.process.state === "ended") continue;
      world.at(world.nowMs, () =>
        client.process.deliver(() => clients.occupy(client, client.close(0))),
      );
    }
    await world.run(() => false);
    const { operations } = checker;
    operations.expectProgress();
    if (operations.open > 0) world.violate("bound", `${operations.open} promises never settle`);
    this.#expectNothing("after close");
  }

  /** Returns how long a new client may have to wait for a lock. */
  #boundMs(): number {
    const { world, nodes, wiring, traits } = this.#parts;
    const { ttlMs, retryDelayMs, nodeTimeoutMs, fencing } = traits.settings;
    const { nowMs } = world;
    const keysGoneMs = Math.max(
      nowMs,
      ...nodes.map((node) => lastGoneMs(node, nowMs)),
      // Commands that are still on their way may set keys again.
      wiring.lastArrivalMs > nowMs ? wiring.lastArrivalMs + ttlMs * 3 : 0,
    );
    const roundMs = Math.max(retryDelayMs, 2 * nodeTimeoutMs) * (fencing ? 2 : 1);
    // Nodes that have restarted abstain from when they are first asked.
    const guardMs = quarantineMs(traits.settings);
    return (keysGoneMs - nowMs + guardMs) * 1.1 + roundMs * 10 * 2 + nodeTimeoutMs + 50;
  }

  async #takeAll(client: SimulatedClient, waitMs: number): Promise<void> {
    for (const resource of this.#parts.traits.resources) {
      try {
        // The last attempt ignores the line, so the lock has to come before it.
        const dueMs = client.nowMs + waitMs + LINE_GONE_MS;
        const holding = await client.acquire(resource, { waitMs: 2 * (waitMs + LINE_GONE_MS) });
        if (client.nowMs > dueMs)
          client.violate("progress", `the line of ${resource} keeps a new client out`);
        await holding.release();
      } catch (error) {
        const message = `a new client does not get ${resource} within ${waitMs.toFixed(2)} ms`;
        client.violate("progress", `${message}: ${String(error)}`);
      }
    }
  }

  #expectNothing(when: string): void {
    const { world, clients } = this.#parts;
    for (const { id, process, listeners, watchers } of clients.everybody) {
      if (process.state === "ended") continue;
      const { timers } = process.clock;
      if (timers > 0) world.violate("leftover", `${id} has ${timers} timers ${when}`);
      if (listeners > 0) world.violate("leftover", `${id} has ${listeners} listeners ${when}`);
      if (watchers > 0) world.violate("lost keys", `${id} still watches ${watchers} nodes ${when}`);
    }
  }
}

function lastGoneMs(node: SimulatedNode, nowMs: number): number {
  return node.keys.standing(nowMs).reduce((last, [, { goneAtMs }]) => Math.max(last, goneAtMs), 0);
}
