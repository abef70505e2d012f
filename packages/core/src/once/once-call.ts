import type { Engine } from "../acquire/engine.ts";
import { describeRefusal } from "../acquire/refusal.ts";
import { warnOfIgnoredOutageWait } from "../api/calls.ts";
import type { Redlock } from "../api/redlock.ts";
import { getRedlockState } from "../api/redlock-state.ts";
import type { RedlockEvents } from "../base/events.ts";
import type { UsingOptions } from "../base/options.ts";
import { roundTimeoutMs, type Settings } from "../base/settings.ts";
import { checkOption, NAME } from "../base/validate.ts";
import { ResultLock } from "./result-lock.ts";
import { SharedRounds } from "./shared-rounds.ts";

/** How often a call tries to store a record. A node denies the store if a waiter has been there meanwhile. */
export const STORE_TRIES = 3;

/** One call of `once` or `forget`. */
export interface OnceCall {
  readonly engine: Engine;
  readonly settings: Settings;
  readonly lock: ResultLock;
  readonly shared: SharedRounds;
}

/** Checks the arguments that `once` and `forget` have in common. The call has to end with `shared.leave()`. */
export function openCall(
  method: "once" | "forget",
  redlock: Redlock,
  key: string,
  options: UsingOptions,
): OnceCall {
  const state = getRedlockState(redlock);
  checkOption("key", key, NAME);
  const { engine, settings } = state.open(
    { ...options, fencing: true, minHoldMs: 0 },
    state.usingSettings,
  );
  warnOfIgnoredOutageWait(engine, options);
  const shared = new SharedRounds(engine, `${method} ${key}`);
  const wantsFencing = options.fencing ?? state.usingSettings.fencing;
  const lock = new ResultLock(engine, settings, key, shared, { wantsFencing });
  return { engine, settings, lock, shared };
}

/** The settings for further tries: what is left of `waitMs`, but enough for another holder to store its record. */
export function retrySettings(
  { engine, settings, lock }: OnceCall,
  waitMs: number = settings.waitMs,
): Settings {
  const leastMs = 2 * roundTimeoutMs(engine.nodeGroup.nodes, settings);
  return { ...settings, waitMs: Math.max(leastMs, lock.records.askedMs + waitMs - lock.nowMs) };
}

/** Reports a call that has needed no lock. */
export function emitHit(call: OnceCall): void {
  emitRefused(call, { code: "RESOURCE_HELD", owner: undefined, isHit: true });
}

export function emitFailure(call: OnceCall, error: unknown): void {
  emitRefused(call, describeRefusal(error, call.settings));
}

function emitRefused(
  { engine, lock }: OnceCall,
  refusal: Omit<RedlockEvents["refused"], "resources" | "waitedMs">,
): void {
  const waitedMs = lock.nowMs - lock.records.askedMs;
  engine.nodeGroup.events.emit("refused", { resources: lock.resources, waitedMs, ...refusal });
}
