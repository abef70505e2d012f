import type { Engine } from "../acquire/engine.ts";
import { checkRedlock } from "../api/calls.ts";
import type { Redlock } from "../api/redlock.ts";
import type { UsingOptions } from "../base/options.ts";
import { roundTimeoutMs, type Settings } from "../base/settings.ts";
import { checkOption, NAME } from "../base/validate.ts";
import { ResultLock } from "./result-lock.ts";

/** How often a call tries to store a record. A node refuses it if a waiter has been there meanwhile. */
export const ROUNDS = 3;

/** One call of `once` or `forget`. */
export interface OnceCall {
  readonly engine: Engine;
  readonly settings: Settings;
  readonly lock: ResultLock;
}

/** Checks the arguments that `once` and `forget` have in common. */
export function openCall(redlock: Redlock, key: string, options: UsingOptions): OnceCall {
  checkRedlock(redlock);
  checkOption("key", key, NAME);
  const { engine, settings } = redlock["~open"]({ ...options, fencing: true, minHoldMs: 0 }, true);
  return { engine, settings, lock: new ResultLock(engine, settings, key) };
}

/** The settings for further rounds: what is left of `waitMs`, but enough for another holder to store its record. */
export function retrySettings(
  { engine, settings, lock }: OnceCall,
  waitMs: number = settings.waitMs,
): Settings {
  const leastMs = 2 * roundTimeoutMs(engine.nodeGroup.nodes, settings);
  return { ...settings, waitMs: Math.max(leastMs, lock.records.askedMs + waitMs - lock.nowMs) };
}
