import { setTimeout as sleep } from "node:timers/promises";
import { isRedlockError, type Lease, type RedisNode, type Redlock } from "@redlatch/core";
import { MUTEX_EXTEND_MANY } from "../../../../packages/core/src/lua/scripts.generated.ts";
import { KeyAudit } from "./key-audit.ts";
import { FURTHER_TTL_MS, type FurtherLocksReport, RESOURCES, type Told } from "./messages.ts";

/** Heartbeats begin above 500 leases. */
const LOCKS = 560;
/**
 * This many have the TTL of the contested locks, and so share their heartbeats. The others have a longer one, or a small
 * machine could not extend them one by one while a server fails.
 */
const SHORT_LOCKS = 40;
const ACQUISITIONS_AT_ONCE = 100;
const AUDIT_EVERY_MS = 250;
const CONTESTED_KEYS = new Set(RESOURCES.flat().map((name) => `lock:${name}`));

/** The locks that a client holds beside the contested ones. It acquires them again when they are lost. */
export class FurtherLocks {
  readonly #redlock: Redlock;
  readonly #told: Told;
  readonly #audit: KeyAudit;
  readonly #leases = new Map<number, Lease>();
  readonly #counts = { losses: 0, beats: 0, contestedBeats: 0 };

  constructor(redlock: Redlock, nodes: readonly RedisNode[], told: Told, urls: readonly string[]) {
    this.#redlock = redlock;
    this.#told = told;
    this.#audit = new KeyAudit(urls);
    this.#countBeats(nodes[0] as RedisNode);
  }

  async acquireAll(): Promise<void> {
    while (this.#leases.size < LOCKS) await this.#acquireMissing();
  }

  /** Holds the locks and compares them with the servers until the run ends. Then releases them. */
  async hold(isStopping: () => boolean): Promise<FurtherLocksReport> {
    while (!isStopping()) {
      await sleep(AUDIT_EVERY_MS);
      const held = [...this.#leases].map(([slot, lease]) => ({ lease, ttlMs: this.#ttlMs(slot) }));
      await this.#audit.check(held);
      await this.#releaseLost();
      await this.#acquireMissing();
    }
    await Promise.all(this.#leases.values().map((lease) => lease.release()));
    this.#audit.end();
    return { ...this.#counts, ...this.#audit.report };
  }

  async #releaseLost(): Promise<void> {
    const lost = [...this.#leases].filter(([, lease]) => !lease.isHeld());
    this.#counts.losses += lost.length;
    for (const [slot] of lost) this.#leases.delete(slot);
    await Promise.all(lost.map(([, lease]) => lease.release()));
  }

  async #acquireMissing(): Promise<void> {
    const slots = Array.from({ length: LOCKS }, (_, slot) => slot);
    const missing = slots.filter((slot) => !this.#leases.has(slot));
    await Promise.all(missing.slice(0, ACQUISITIONS_AT_ONCE).map((slot) => this.#acquire(slot)));
  }

  async #acquire(slot: number): Promise<void> {
    const name = `further-${this.#told.client}-${slot}`;
    const ttlMs = this.#ttlMs(slot);
    try {
      const options = { ttlMs, waitMs: 0, autoExtend: true, onLost: "return" } as const;
      this.#leases.set(slot, await this.#redlock.acquire(name, options));
    } catch (error) {
      if (!isRedlockError(error)) throw error;
    }
  }

  #ttlMs(slot: number): number {
    return slot < SHORT_LOCKS ? this.#told.ttlMs : FURTHER_TTL_MS;
  }

  #countBeats(node: RedisNode): void {
    const send = node.send.bind(node);
    node.send = (command, options) => {
      if (command[1] === MUTEX_EXTEND_MANY.lua) {
        this.#counts.beats++;
        if (command.some((word) => CONTESTED_KEYS.has(word))) this.#counts.contestedBeats++;
      }
      return send(command, options);
    };
  }
}
