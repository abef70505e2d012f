import type { Overlap, Stay } from "./occupancy.ts";

/** One look at the keys of all locks. */
export interface Sample {
  readonly atMs: number;
  /** The token of each resource that is taken. */
  readonly tokens: ReadonlyMap<string, string>;
}

/** What was observed at a restart without data. Times are those of the wall clock. */
export interface Restart {
  /** When the old server had exited. */
  readonly killedMs: number;
  /** When the new one first answered. */
  readonly readyMs: number;
  /** From then until the next restart, or the end of the run. */
  readonly samples: readonly Sample[];
}

/**
 * Keys are overdue when their lock has been free for this long. A holder tries at least every 500 ms, and the rest is
 * for a busy machine.
 */
export const KEYS_BACK_WITHIN_MS = 1_000;

/** A process that has noticed a restart takes no lock for at least this long. */
export const PAUSE_MS = 2_000;

/**
 * Whether no lock could have prevented an overlap: a restart has taken the earlier holder's keys, and the later holder
 * asked before they were back. A process that has started during an outage knows of it, and has no excuse.
 */
export function isExcused({ stays: [a, b] }: Overlap, restarts: readonly Restart[]): boolean {
  if (a.startedInOutage || b.startedInOutage) return false;
  const [earlier, later] = a.askedMs <= b.askedMs ? [a, b] : [b, a];
  const restart = restarts.findLast(({ killedMs }) => killedMs <= later.askedMs);
  if (!restart) return false;
  const { killedMs } = restart;
  const mayAsk = later.startedMs >= killedMs || later.askedMs >= killedMs + PAUSE_MS;
  return earlier.askedMs <= killedMs && mayAsk && later.askedMs < findDueMs(earlier, restart);
}

/** For each time that the keys of a holder were seen to come back, how long after the restart that was. */
export function listReturnsMs(stays: readonly Stay[], restarts: readonly Restart[]): number[] {
  const holders = [...new Map(stays.map((stay) => [stay.token, stay])).values()];
  return restarts.flatMap(({ killedMs, readyMs, samples }) =>
    holders
      .filter(({ askedMs }) => askedMs <= killedMs)
      .flatMap((holder) => samples.find((sample) => hasKeys(sample, holder)) ?? [])
      .map(({ atMs }) => atMs - readyMs),
  );
}

/** When the keys of a holder were seen to be back, or became overdue. */
function findDueMs(holder: Stay, { readyMs, samples }: Restart): number {
  let dueMs = readyMs + KEYS_BACK_WITHIN_MS;
  for (const sample of samples) {
    if (sample.atMs > dueMs) break;
    if (hasKeys(sample, holder)) return sample.atMs;
    const isTaken = holder.resources.some((resource) => sample.tokens.has(resource));
    if (isTaken) dueMs = sample.atMs + KEYS_BACK_WITHIN_MS;
  }
  return dueMs;
}

const hasKeys = ({ tokens }: Sample, { resources, token }: Stay): boolean =>
  resources.every((resource) => tokens.get(resource) === token);
