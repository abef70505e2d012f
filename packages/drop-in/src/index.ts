/*
 * What the packages that replace `redlock` and `redis-semaphore` have in common, on top of `@redlatch/core/internal`:
 *
 * - `createNodes` makes nodes of their clients, which are those of any Redis driver with `eval` and `evalsha`.
 * - `attempt` and `takeOver` turn a claim into a `Lease`, or return a `Failure`.
 * - `Holding` is a lock of either version of `redlock` on a `ServerList`, and `retry` repeats its operations.
 */
export { attempt, takeOver, untilVerdict, type WaitForVotes } from "./attempt.ts";
export { checkDuration } from "./check-duration.ts";
export { CORE_SETTINGS, toCoreSettings } from "./core-settings.ts";
export { type CallScript, createNodes, groupNodes, type ScriptClient } from "./create-nodes.ts";
export { Failure } from "./failure.ts";
export { HiddenField } from "./hidden-field.ts";
export { HiddenProperties } from "./hidden-properties.ts";
export { findHolding, Holding, toKeys } from "./holding.ts";
export type { Lease } from "./lease.ts";
export { type RetrySettings, retry } from "./retry.ts";
export { ServerList } from "./server-list.ts";
export { chooseSetting, resolveCallSettings, resolveSettings } from "./settings.ts";
export { isTie, repeatWhileTied } from "./tie.ts";
export { BACKGROUND_MS, LONGEST_DELAY_MS, sleep, startTimer, subdivide } from "./timing.ts";
