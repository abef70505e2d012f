import type { Lease, RedlockError } from "@redlatch/core";

/** The core has this state for its own packages, and does not publish its type. */
interface LeaseState {
  readonly extender: { readonly obstacle: RedlockError | undefined };
}

/** Why the last extension of a lease has failed, if it has. The lease's signal says so only at its deadline. */
export const findExtensionFailure = (lease: Lease): RedlockError | undefined =>
  (lease as Lease & { "~state"(): LeaseState })["~state"]().extender.obstacle;
