import type { Chance } from "../random.ts";
import type { PlanFrame } from "./draw-plan.ts";
import type { Fault } from "./fault.ts";

/**
 * Adds restarts and failovers of most nodes at about the same time. Faults of single nodes seldom take the keys of a
 * lease from a majority, which is when they have to come back.
 */
export function addOutages(chance: Chance, frame: PlanFrame, plan: readonly Fault[]): Fault[] {
  const faults = [...plan];
  let atMs = chance.uniform() * frame.horizonMs * 0.7;
  for (let left = chance.whole(1, 3); left > 0; left--) {
    faults.push(...drawOutage(chance, frame, atMs));
    atMs += frame.ttlMs * chance.between(0.3, 2);
  }
  // Keys that have come back may be deleted, and that has to last.
  if (chance.odds(0.4))
    for (const node of drawMost(chance, frame)) faults.push({ kind: "flush", atMs, node });
  return faults.sort((a, b) => a.atMs - b.atMs);
}

function drawOutage(chance: Chance, frame: PlanFrame, fromMs: number): Fault[] {
  const { ttlMs } = frame;
  const longestMs = ttlMs * chance.pick([0.05, 0.05, 0.3, 1.5]);
  return drawMost(chance, frame).map((node) => {
    const atMs = fromMs + chance.uniform() * longestMs * 0.3;
    const lagMs = ttlMs * chance.between(0.1, 2);
    if (chance.odds(0.15)) return { kind: "fail-over", atMs, node, lagMs };
    const survives = chance.pick(["none", "none", "none", "all", lagMs] as const);
    const durationMs = longestMs * chance.between(0.5, 1);
    return { kind: "crash-node", atMs, node, durationMs, survives };
  });
}

function drawMost(chance: Chance, { nodes }: PlanFrame): number[] {
  const all = Array.from({ length: nodes }, (_, node) => node);
  return all.filter(() => chance.odds(0.85));
}
