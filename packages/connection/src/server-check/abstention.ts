import {
  errorText,
  LOCKS_AT_RISK,
  MAX_PAUSE_MS,
  markNotSent,
  markOwnError,
  markPaused,
  markYoung,
  type ServerCheck,
} from "@redlatch/core/internal";
import type { Eviction } from "./reading.ts";

/** The error of a node whose server has restarted or failed over. */
export function pauseError(leftMs: number, noticedMs: number): Error {
  const why = `quarantined for another ${leftMs} ms: it has restarted or failed over, or has just started, and may have forgotten locks that are still in use. Wait, or turn this pause off with restartGuard: false`;
  return markPaused(new Error(why), leftMs, noticedMs);
}

/** Whether a script has abstained because its server has a return notice. */
export const hasMetNotice = (abstention: unknown): boolean =>
  errorText(abstention).includes("until holders have returned");

/** The error of a server that has a return notice. It counts as a pause that lasts until the call asks again. */
export function returningHoldersError(delayMs: number, noticedMs: number): Error {
  const why = `it has restarted or failed over, and grants no new lock while returning holders put their keys back. Each holder has up to ${MAX_PAUSE_MS} ms for that. Wait, or turn this pause off with restartGuard: false`;
  return markPaused(markOwnError(new Error(why), "returning holders"), delayMs, noticedMs);
}

/** The error of a server that has just started. Undefined if the script has abstained for another reason. */
export function findYoungError(abstention: unknown, check: ServerCheck): Error | undefined {
  const leftMs = /for (\d+) ms after its start/.exec(errorText(abstention))?.[1];
  if (leftMs === undefined) return undefined;
  const why = `it has just started, and grants no new lock for another ${leftMs} ms`;
  if (check.waitsForStart) return markYoung(new Error(why), Number(leftMs));
  return markNotSent(
    new Error(`${why}. If this lasts, it keeps restarting or its clock stands still`),
  );
}

/** The error of a server that is about to evict. Its mark gives it the effects of a full server's error. */
export function evictionError({ policy, risk }: Eviction): Error {
  const victims = risk >= LOCKS_AT_RISK ? "locks that are still held" : "the results of once";
  const why = `the server is nearly full, and its maxmemory-policy ${policy} may evict ${victims}. Free some memory, or use a server with noeviction. If the work may overlap or repeat, set allowEviction`;
  return markOwnError(new Error(why), "nearly full");
}
