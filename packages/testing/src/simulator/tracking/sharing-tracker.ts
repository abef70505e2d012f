import type { Lease } from "@redlatch/core";
import { SHARED_NAME } from "../clients/shared-locks.ts";
import type { SimulatedClient } from "../clients/simulated-client.ts";
import { type Belief, describeBelief } from "./belief.ts";

/** One of those that share a lock. */
export interface Holder {
  readonly belief: Belief;
  /** How much of the lock it takes, from 0 to 1. */
  readonly part: number;
  /** When its client began to release it, or was told of its loss. */
  releasedMs: number;
}

/** How soon a free lock has to be acquired. */
export interface Patience {
  /** A lock counts as free if this part of it is. */
  readonly room: number;
  /** How long it may be free while somebody waits, in milliseconds. */
  readonly mostMs: number;
  /** When the check begins: after the faults and their consequences. */
  readonly fromMs: number;
}

/** For the rounding errors of a third and the like. */
const TOLERANCE = 1e-9;

/**
 * Checks in true time a lock that several clients may share. Each holder of a semaphore takes one part of it, readers
 * take next to nothing, and a writer takes all.
 */
export class SharingTracker {
  readonly #patience: Patience;
  #holders: Holder[] = [];
  /** When the lock was last not free. */
  #takenMs = 0;
  /** How many leases there were. */
  acquisitions = 0;

  constructor(patience: Patience) {
    this.#patience = patience;
  }

  /**
   * A call has acquired the lock.
   *
   * @param keys - Keys that a majority of the nodes has to keep during the lease.
   */
  begin(client: SimulatedClient, lease: Lease, part: number, keys: readonly string[]): Holder {
    const belief = client.checker.ownership.adopt(client.process, lease, keys);
    client.checker.follow(client.process, lease, [SHARED_NAME]);
    const holder: Holder = { belief, part, releasedMs: Infinity };
    lease.signal.addEventListener("abort", () => {
      holder.releasedMs = Math.min(holder.releasedMs, client.nowMs);
    });
    client.log("shares", lease.token, lease.resources.join("+"));
    this.acquisitions++;
    this.#holders.push(holder);
    this.check(client);
    return holder;
  }

  /** Releases a holder's lease. */
  async release(holder: Holder, client: SimulatedClient): Promise<void> {
    const { lease } = holder.belief;
    const wasTaken = !this.#hasRoom(client.nowMs);
    holder.releasedMs = client.nowMs;
    client.log("no longer shares", lease.token);
    client.checker.tenures.ends(client.process, lease, "the release");
    await lease.release();
    if (wasTaken) this.#takenMs = Math.max(this.#takenMs, client.nowMs);
  }

  /** Checks who holds the lock now. Extensions may have changed that. */
  check(client: SimulatedClient): void {
    this.#forgetEnded(client.nowMs);
    if (this.#taken() <= 1 + TOLERANCE) return;
    const all = this.#holders.map(({ belief }) => describeBelief(belief)).join(" and ");
    client.violate("exclusion", `too many share a lock: ${all}`);
  }

  /** Checks a call that has just got the lock, or has given up, and has waited since `sinceMs`. */
  waited(client: SimulatedClient, sinceMs: number): void {
    const { mostMs, fromMs } = this.#patience;
    if (!this.#hasRoom(client.nowMs)) return;
    const freeMs = client.nowMs - Math.max(sinceMs, this.#takenMs, fromMs);
    if (freeMs <= mostMs) return;
    const limit = `${mostMs.toFixed(2)} ms is the limit`;
    client.violate(
      "vacancy",
      `${client.id} waits for a free lock for ${freeMs.toFixed(2)} ms, ${limit}`,
    );
  }

  #forgetEnded(nowMs: number): void {
    const ended = this.#holders.filter((holder) => endMs(holder) <= nowMs);
    for (const holder of ended.sort((a, b) => endMs(a) - endMs(b))) {
      if (this.#taken() + this.#patience.room > 1 + TOLERANCE) {
        this.#takenMs = Math.max(this.#takenMs, endMs(holder));
      }
      this.#holders.splice(this.#holders.indexOf(holder), 1);
    }
  }

  #hasRoom(nowMs: number): boolean {
    this.#forgetEnded(nowMs);
    return this.#taken() + this.#patience.room <= 1 + TOLERANCE;
  }

  #taken(): number {
    return this.#holders.reduce((sum, { part }) => sum + part, 0);
  }
}

const endMs = ({ belief, releasedMs }: Holder): number => Math.min(belief.untilMs, releasedMs);
