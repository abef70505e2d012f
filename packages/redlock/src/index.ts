export { ExecutionError, ResourceLockedError } from "./errors.ts";
export { Lock, Redlock as default } from "./redlock.ts";
export type { RedlockAbortSignal } from "./renewal.ts";
export type { Settings } from "./settings.ts";
export type { ClientExecutionResult, ExecutionResult, ExecutionStats } from "./stats.ts";
