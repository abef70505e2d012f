/** Each call asks for one of these. */
export const RESOURCES = [["ledger"], ["ledger"], ["stock"], ["ledger", "stock"]];

/** The TTL of most of the locks that a client holds beside these. */
export const FURTHER_TTL_MS = 4_500;

/** How a client breaks the rules, to check that the run notices it. */
export type Broken = "no-lease" | "overstays";

export interface NewcomerRole {
  /** Whether it starts while the server is down. */
  readonly startsInOutage: boolean;
  /** For how long it makes calls. In an outage, this time begins when the first one has failed. */
  readonly callsMs: number;
}

/** The settings of a client process. */
export interface Told {
  readonly client: number;
  readonly urls: readonly string[];
  readonly detectorPort: number;
  readonly tasks: number;
  readonly ttlMs: number;
  readonly nodeTimeoutMs: number;
  /** A stay lasts for a random time up to one of these limits. */
  readonly stayLimitsMs: readonly number[];
  /** Each call has one of these as its `waitMs`. */
  readonly waitsMs: readonly number[];
  /** The share of calls whose work ignores its signal. */
  readonly unstoppableShare: number;
  /** Set if it connects to the servers only when it is told to, and exits after a few calls. */
  readonly newcomer: NewcomerRole | undefined;
  /** Set if it also holds further locks: where it reads their keys, without its proxies. */
  readonly auditUrls: readonly string[] | undefined;
  readonly seed: number;
  readonly broken?: Broken | undefined;
  readonly restartGuard?: false | undefined;
}

/** A lease at the moment when its holder enters. */
export interface Visit {
  readonly token: string;
  readonly resources: readonly string[];
  /** When its process began to connect to the servers. */
  readonly startedMs: number;
  /** Whether the server was down then. */
  readonly startedInOutage?: boolean | undefined;
  /** When the round began that has won the lease. */
  readonly askedMs: number;
  readonly deadlineMs: number;
  readonly held: boolean;
  /** Whether the stay goes on after the loss of the lease. */
  readonly isUnstoppable?: boolean;
}

/** Sent when a holder leaves: until when it believed in its lease. */
export interface Leaving {
  readonly deadlineMs: number;
  readonly held: boolean;
  /** When it noticed that the lease was lost, if it was. */
  readonly lostMs?: number | undefined;
}

/** A successful round: when it began, and when the client got its lease. */
export interface Won {
  readonly roundMs: number;
  readonly acquiredMs: number;
}

/**
 * A client's messages to the overlap detector, one JSON value in each line. `enter` and `leave` are answered with their
 * ID.
 */
export type ToDetector =
  | { readonly type: "ready"; readonly client: number }
  | { readonly type: "asked" }
  | ({ readonly type: "enter"; readonly id: number } & Visit)
  | ({ readonly type: "leave"; readonly id: number; readonly entry: number } & Leaving)
  | ({ readonly type: "acquired" } & Won);

/** The overlap detector's messages to a client. */
export type FromDetector =
  | { readonly type: "done"; readonly id: number }
  | { readonly type: "start" }
  | { readonly type: "stop" };

/** The result of a client process, which it prints as one line of JSON. */
export interface ClientReport {
  readonly acquisitions: number;
  /** By error code: how many acquisitions were refused, and how many leases were lost right before entering. */
  readonly refused: Readonly<Record<string, number>>;
  /** The number of releases by outcome. */
  readonly releases: Readonly<Record<string, number>>;
  /** The longest wait for a lease, in milliseconds. */
  readonly longestWaitMs: number;
  /** By how much a call exceeded its timeout at most, without the pauses of the process. */
  readonly overrunMs: number;
  /** Errors that are not documented. */
  readonly unexpected: readonly string[];
  readonly further: FurtherLocksReport | undefined;
}

export interface AuditReport {
  /** How often a lease was compared with a majority of the servers. */
  readonly checks: number;
  /** The keys that a majority lacked while their lease was believed in. */
  readonly unbacked: readonly string[];
}

/** What has happened to the further locks of a client. */
export interface FurtherLocksReport extends AuditReport {
  readonly losses: number;
  /** The beats that were sent to the first server, and those of them that had a contested lock. */
  readonly beats: number;
  readonly contestedBeats: number;
}
