export {
  BEFORE_MOVING,
  describeRefusedDatabase,
  describeSelect,
  haveSameKeys,
} from "./database.ts";
export type {
  Connection,
  ConnectionEvents,
  KnownMaster,
  LockRequest,
  Master,
  UserClient,
} from "./driver.ts";
export {
  CLOSING_CAUSES,
  describeAttempt,
  hidePassword,
  notSent,
  refuseGrant,
  refuseLock,
  STILL_CONNECTING,
} from "./errors.ts";
export { colocate, computeHashSlot } from "./hash-slot.ts";
export { maskSecret } from "./mask-secret.ts";
export { PREFIX_ADVICE, refuseMisplacedOptions } from "./misplaced-options.ts";
export { type Replication, resolveReplication, sharedName } from "./replicas/replication.ts";
export { attach, perProcess } from "./runtime/attach.ts";
export { isFetchAtMostOnce } from "./runtime/fetch.ts";
export { isNextTickFaked, nextTick } from "./runtime/next-tick.ts";
export { isWorkerd, perRequest } from "./runtime/per-request.ts";
export { after } from "./runtime/timer.ts";
export { warnOnce } from "./runtime/warn.ts";
export { KnownServers } from "./server-check/known-servers.ts";
export { type Reading, readServer } from "./server-check/reading.ts";
export { isRefusal } from "./server-check/refusal.ts";
export { Subscriber } from "./subscriber.ts";
export { Supervisor } from "./supervisor.ts";
export { GRACE_MS, OPEN_TIMEOUT_MS, SILENCE_MS } from "./time-limits.ts";
export { UserBacklog } from "./user-backlog.ts";
