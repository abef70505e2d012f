import type { Addition, Lease, LeaseHandle, ReleaseOutcome } from "@redlatch/core";
import type { Belief } from "../tracking/belief.ts";
import type { SimulatedClient } from "./simulated-client.ts";

/** A lease whose use is checked. Use it like a Lease. */
export class Holding {
  readonly lease: Lease;
  readonly client: SimulatedClient;
  readonly #belief: Belief;
  #extensions = 0;
  #releasing = false;
  #handedOver = false;

  /** @internal */
  constructor(client: SimulatedClient, lease: Lease, belief: Belief) {
    this.client = client;
    this.lease = lease;
    this.#belief = belief;
  }

  /** Asks the lease as a holder does before it acts, and checks the answer. */
  isHeld(): boolean {
    const isHeld = this.lease.isHeld();
    if (isHeld) this.client.checker.ownership.seenHeld(this.#belief);
    return isHeld;
  }

  async extend(by?: number | Addition): Promise<void> {
    const { checker, process, settings } = this.client;
    // Only one round runs at a time, so it waits for earlier ones and for an automatic one. Each may have to repair keys
    // and ask again.
    const kind = typeof by === "object" ? "extend by" : "extend";
    const boundMs = (++this.#extensions + 1) * 3 * settings.nodeTimeoutMs;
    const operation = checker.operations.start(kind, process, this.#belief.keys, boundMs);
    if (typeof by === "number") checker.tenures.asks(process, this.lease, by);
    try {
      await this.lease.extend(by);
      checker.extended(operation, this.#belief);
    } catch (error) {
      checker.operations.settle(operation);
      throw error;
    } finally {
      this.#extensions--;
    }
  }

  async release(): Promise<ReleaseOutcome> {
    const { checker, process } = this.client;
    // After a hand-over, this holder no longer releases the lease.
    const again = this.#releasing || this.#handedOver;
    this.#releasing = true;
    if (!this.#handedOver) checker.gives(process, this.lease);
    const { keys } = this.#belief;
    // A lost lease has already left the local queue.
    const kind = this.#belief.isOver ? "late release" : "release";
    const operation = checker.operations.start(
      kind,
      process,
      keys,
      checker.releaseBoundMs(process, this.lease),
    );
    const outcome = await this.lease.release();
    checker.released(operation, this.lease, outcome, again);
    return outcome;
  }

  handOver(): LeaseHandle {
    const handle = this.lease.handOver();
    this.#handedOver = true;
    this.client.checker.handedOver(this.client.process, this.lease);
    return handle;
  }
}
