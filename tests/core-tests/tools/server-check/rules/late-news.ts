import type { History } from "../history.ts";
import type { Run } from "../runs.ts";
import { formatMs, POLL_MS, RECONNECT_MS, TOLERANCE_MS, type Violation } from "./promises.ts";

/** A holder may have to wait for an attempt that fails, and then needs to connect, to probe and to read. */
const ROUND_TRIPS = 5;

/** Finds the restarts and failovers of which a holder has heard too late, although its connection was closed. */
export function findLateNews(history: History, runs: readonly Run[], endMs: number): Violation[] {
  const { isHolder, hasLateReadings, cuts, latencyMs } = history.traits;
  if (!isHolder || hasLateReadings) return [];
  return runs.flatMap((run) => {
    const { previous } = run;
    if (previous?.end !== "closed") return [];
    const reading = history.listReadings(previous, previous.endMs).at(-1);
    if (!reading || history.findLossMs(reading.contact) < previous.endMs) return [];
    const needsOnlyConnection = run.address === undefined && run.readyMs === run.reachableMs;
    const intervalMs = needsOnlyConnection ? RECONNECT_MS : POLL_MS;
    const dueMs = run.readyMs + intervalMs + 2 * latencyMs * ROUND_TRIPS + TOLERANCE_MS;
    const isCut = cuts.some(({ fromMs, toMs }) => fromMs < dueMs && toMs > previous.endMs);
    const isTold = history.news.some(
      ({ atMs, shard }) => shard === run.shard && atMs >= run.reachableMs && atMs <= dueMs,
    );
    if (isTold || isCut || dueMs > Math.min(run.endMs, endMs)) return [];
    const message = `a holder had not heard of ${run.id} at ${formatMs(dueMs)}`;
    return { invariant: "news", message };
  });
}
