/**
 * A lock was lost while it was being refreshed: its key is gone, or the servers could not be reached in time. If
 * refreshes have failed, `cause` says why.
 */
export class LostLockError extends Error {}

/** `acquire` did not get the lock within `acquireTimeout` or `acquireAttemptsLimit`. */
export class TimeoutError extends Error {}
