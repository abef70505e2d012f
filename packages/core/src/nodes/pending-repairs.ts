import type { Background } from "./background.ts";

/** The pause before the node is probed for a new lease. Each later pause is twice as long, up to the longest. */
const FIRST_PAUSE_MS = 1_000;
const LONGEST_PAUSE_MS = 8_000;

/** How many leases wait for one node. Some programs never release their locks, which would fill the memory. */
const MAX_REPAIRS = 10_000;

/** The repair of one lease on a node that it has skipped. */
export interface PendingRepair {
  /** Whether the lease is still valid, or has left something on the other nodes. */
  readonly isUseful: boolean;
  /** Asks the node whether it is back. */
  probe(): void;
  repair(): void;
}

/** The leases that wait for one suspected node to come back. */
export class PendingRepairs {
  readonly #health: { readonly isSuspected: boolean };
  readonly #background: Background;
  /** The oldest one comes first. */
  readonly #repairs = new Set<PendingRepair>();
  #pause: { readonly ms: number; readonly cancel: () => void } | undefined;

  constructor(health: { readonly isSuspected: boolean }, background: Background) {
    this.#health = health;
    this.#background = background;
  }

  add(repair: PendingRepair): void {
    if (this.#repairs.has(repair)) return;
    const [oldest] = this.#repairs;
    if (oldest && this.#repairs.size >= MAX_REPAIRS) this.#repairs.delete(oldest);
    this.#repairs.add(repair);
    if (this.#pause?.ms !== FIRST_PAUSE_MS) this.#probeAfter(FIRST_PAUSE_MS);
  }

  delete(repair: PendingRepair): void {
    this.#repairs.delete(repair);
    if (this.#repairs.size > 0) return;
    this.#pause?.cancel();
    this.#pause = undefined;
  }

  /** Sends the repairs, unless the node is still suspected. */
  sendIfBack(): void {
    if (this.#health.isSuspected) return;
    for (const pending of this.#repairs) {
      this.delete(pending);
      if (pending.isUseful) pending.repair();
    }
  }

  /** A probe may get lost, and a process that locks rarely has no next round that would send another. */
  #probeAfter(ms: number): void {
    this.#pause?.cancel();
    const cancel = this.#background.schedule(ms, () => {
      this.sendIfBack();
      for (const pending of this.#repairs) if (!pending.isUseful) this.delete(pending);
      const [oldest] = this.#repairs;
      if (!oldest) return;
      oldest.probe();
      this.#probeAfter(Math.min(2 * ms, LONGEST_PAUSE_MS));
    });
    this.#pause = { ms, cancel };
  }
}
