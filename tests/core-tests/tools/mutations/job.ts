import type { SharedLockSimulationOptions, SimulationOptions } from "@redlatch/testing/simulator";
import type { World } from "../simulation/worlds.ts";

/** A job for a worker: simulate these seeds until one violates one of the invariants. */
export interface Job {
  /** The file of the changed core, or of the changed server check. Undefined for the unchanged one. */
  readonly core: string | undefined;
  /** The invariants that count. Undefined if all of them do. */
  readonly invariants: readonly string[] | undefined;
  readonly seeds: readonly number[];
  readonly conditions?: Partial<SimulationOptions | SharedLockSimulationOptions> | undefined;
  readonly world?: World | "server-check" | undefined;
}

/** A seed that violated an invariant. */
export interface Kill {
  readonly seed: number;
  readonly invariant: string;
  readonly message: string;
}

/** The result of a job. */
export interface Outcome {
  readonly kill: Kill | undefined;
  /** The number of leases that were acquired. */
  readonly acquisitions: number;
}
