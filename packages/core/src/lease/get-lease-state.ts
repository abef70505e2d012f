import { checkVersion } from "../base/version.ts";
import type { LeaseState } from "./lease-state.ts";

/**
 * The only way for another package into a lease.
 *
 * @throws TypeError if the lease comes from another version.
 */
export function getLeaseState(lease: object): LeaseState {
  const state: LeaseState | undefined = Object(lease)["~leaseState"]?.();
  checkVersion("lease", state?.version);
  return state as LeaseState;
}
