// The numbers of docs/operations/restarts.md and of the JSDoc of `restartGuard`.
// They are not imported, so that a change of the code is noticed.

/** The pause lasts until a restarted server has been ready for this long. */
export const HOLDERS_FIRST_MS = 2_000;
/** No server grants a lock until it has accepted keys for this long. */
export const LEAST_AGE_MS = 500;
/** A process that has never taken a lock notices a restart if it was connected for this long. */
export const CONNECTED_MS = 2_000;
/** How long a server may load its data while a process does not look. */
export const UNSEEN_LOADING_MS = 8_000;
/** For a call that was waiting at a failover, the pause can begin this much later. */
export const LONGEST_SLEEP_MS = 10_000;
/** Redis reports its uptime in whole seconds, so a server can look this much younger than it is. */
export const UPTIME_ERROR_MS = 2_000;
/** How often a holder tries a node that is disconnected, and one whose server is not ready. */
export const RECONNECT_MS = 100;
export const POLL_MS = 250;
/** How long a holder keeps its return notice at most, and how often it looks whether its keys are back. */
export const LONGEST_NOTICE_MS = 10_000;
export const NOTICE_UPDATE_MS = 100;

/** For rounding, and for the answers of a Cluster, of which only a sample counts. */
export const TOLERANCE_MS = 15;

export interface Violation {
  readonly invariant:
    | "expiry"
    | "holders first"
    | "least age"
    | "needless pause"
    | "needless delay"
    | "keys first"
    | "surplus notice"
    | "news";
  readonly message: string;
}

export const formatMs = (timeMs: number): string => `${Math.round(timeMs)} ms`;
