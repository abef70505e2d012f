import type { Lease } from "@redlatch/core";

/*
 * How a nested call checks its caller's lease. The public members of a lease would count as the program watching it,
 * and so silence the warning of a loss.
 */

/** The core has this state for its own packages, and does not publish its type. */
interface LeaseState {
  remainingMs(): number;
  readonly notice: {
    readonly signal: AbortSignal;
    readonly isSignalWatched: boolean;
    watchSignal(): AbortSignal;
  };
}

function getState(lease: Lease): LeaseState {
  return (lease as Lease & { "~state"(): LeaseState })["~state"]();
}

export function peekRemainingMs(lease: Lease): number {
  return getState(lease).remainingMs();
}

export function peekSignal(lease: Lease): AbortSignal {
  return getState(lease).notice.signal;
}

/** Throws a LeaseLostError if a lease is not valid now. Only that error tells the program something. */
export function assertAllHeld(leases: readonly Lease[]): void {
  for (const lease of leases) if (peekRemainingMs(lease) === 0) lease.assertHeld();
}

/** The signal of `inner` aborts with those of `outer`. So a program that has seen it abort has watched these, too. */
export function passOnWatching(inner: Lease, outer: readonly Lease[]): void {
  const { notice } = getState(inner);
  if (!notice.isSignalWatched || !notice.signal.aborted) return;
  for (const lease of outer) getState(lease).notice.watchSignal();
}
