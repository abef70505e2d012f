import type { Clock, Lease } from "@redlatch/core";
import type { Scope } from "./scope.ts";
import { anySignal } from "./signals.ts";

/** How a nested call waits for its siblings. */
interface WaitOptions {
  readonly clock: Clock;
  readonly waitMs: number;
  readonly signal?: AbortSignal | undefined;
}

/** One call's hold on one resource. The calls that are nested in it borrow it one at a time. */
export class Hold {
  readonly scope: Scope;
  /** The hold from which it is borrowed. */
  readonly parent: Hold | undefined;
  /** Undefined once the hold is closed. */
  #lease: Lease | undefined;
  /** The nested calls that wait for it, in order. */
  readonly #waiters = new Set<() => void>();
  #isLent = false;
  #onChange: (() => void) | undefined;

  constructor(lease: Lease, scope: Scope, parent?: Hold) {
    this.scope = scope;
    this.parent = parent;
    this.#lease = lease;
  }

  /** Only an open hold has one. */
  get lease(): Lease {
    return this.#lease as Lease;
  }

  /** Whether a nested call has it. */
  get isLent(): boolean {
    return this.#isLent;
  }

  /** The nearest hold whose call still runs. */
  get open(): Hold | undefined {
    return this.#lease ? this : this.parent?.open;
  }

  /** Borrows all holds or none, which rules out deadlocks. Resolves with false after `waitMs` or an abort. */
  static borrow(holds: readonly Hold[], { clock, waitMs, signal }: WaitOptions): Promise<boolean> {
    // Calls often share a signal, and Node.js warns of a leak from its eleventh listener on.
    const ownSignal =
      signal && holds.some((hold) => hold.#isLent) ? anySignal([signal]) : undefined;
    return new Promise((resolve) => {
      const end = (hasAll: boolean): void => {
        cancelTimer();
        ownSignal?.removeEventListener("abort", giveUp);
        for (const hold of holds) {
          hold.#waiters.delete(check);
          hold.#isLent ||= hasAll;
          hold.#onChange?.();
        }
        resolve(hasAll);
      };
      const giveUp = (): void => end(false);
      const check = (): void => {
        if (holds.every((hold) => !hold.#isLent)) end(true);
        else if (waitMs === 0) giveUp();
      };
      const cancelTimer = clock.after(waitMs, giveUp);
      ownSignal?.addEventListener("abort", giveUp);
      for (const hold of holds) hold.#waiters.add(check);
      check();
    });
  }

  giveBack(): void {
    this.#isLent = false;
    for (const check of this.#waiters) {
      check();
      if (this.#isLent) return;
    }
    this.#onChange?.();
  }

  /** Closes the holds of one call together, when no nested call uses any. Until then it may need the others. */
  static async close(holds: readonly Hold[]): Promise<void> {
    while (holds.some((hold) => hold.#isLent || hold.#waiters.size > 0)) {
      await new Promise<void>((resolve) => {
        for (const hold of holds) hold.#onChange = resolve;
      });
    }
    // Both refer to the caller's context, so jobs that schedule each other would stay in memory as a chain.
    for (const hold of holds) {
      hold.#lease = undefined;
      hold.#onChange = undefined;
    }
  }
}
