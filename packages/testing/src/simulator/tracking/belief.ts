import type { Lease } from "@redlatch/core";
import { MAX_LATENESS_MS, type Process } from "../clients/process.ts";
import type { SimulatedNode } from "../nodes/simulated-node.ts";
import type { World } from "../world.ts";

/** When a node has extended the keys of a lease, and when it was asked to set them. */
export interface ExtensionGrant {
  readonly atMs: number;
  readonly askedMs: number;
}

/** A lease from the view of its holder. */
export interface Belief {
  readonly process: Process;
  readonly lease: Lease;
  readonly keys: readonly string[];
  readonly fromMs: number;
  /** When its clocks will show its deadline, in true time. */
  untilMs: number;
  /** The same by the monotonic clock alone, which the lease's timer uses. */
  timerMs: number;
  /** When less than a quorum held the keys since the last successful round. */
  dipMs: number | undefined;
  /** When less than a quorum held the keys for the last time, renewed or not. */
  lastDipMs: number;
  /** When its last renewal was reported. */
  renewedMs: number;
  /** Until when nodes that had lost the keys were sent them again after the last renewal or confirmation. */
  repairedUntilMs: number;
  /** The last extension that each node has confirmed since the last successful round. */
  readonly confirmed: Map<SimulatedNode, ExtensionGrant>;
  /** Whether its holder has started to release it. */
  isGivenBack: boolean;
  isOver: boolean;
  /** Whether its end has been checked. */
  isSettled: boolean;
  isReported: boolean;
}

/** The core's timers run for at most a second, by a clock that may be slow, to notice when the wall clock was set. */
const MAX_STEP_MS = 1_060;

export const newBelief = (
  process: Process,
  lease: Lease,
  keys: readonly string[],
  nowMs: number,
): Belief => ({
  process,
  lease,
  keys,
  fromMs: nowMs,
  untilMs: -Infinity,
  timerMs: -Infinity,
  dipMs: undefined,
  lastDipMs: -Infinity,
  renewedMs: -Infinity,
  repairedUntilMs: -Infinity,
  confirmed: new Map(),
  isGivenBack: false,
  isOver: false,
  isSettled: false,
  isReported: false,
});

/** Reports a violation for a lease, but only the first one, as the others follow from it. */
export function report(world: World, belief: Belief, invariant: string, message: string): void {
  if (belief.isReported) return;
  belief.isReported = true;
  world.violate(invariant, `${describeBelief(belief)} ${message}`);
}

export const describeBelief = ({ process, lease }: Belief): string =>
  `${process.id}'s lease ${lease.token} on ${lease.resources.join("+")}`;

/**
 * Returns when a lease has to notice its end at the latest: at the deadline by its monotonic clock, one step of its
 * timer after the deadline by the wall clock, or when its process continues.
 */
export function lossDueMs({ process, untilMs, timerMs }: Belief): number {
  const awakeMs = process.lastStillEndMs;
  const steppedMs = Math.max(untilMs, awakeMs) + MAX_STEP_MS;
  return Math.max(Math.min(timerMs, steppedMs), awakeMs) + 2 + 2 * MAX_LATENESS_MS;
}
