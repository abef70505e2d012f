import {
  BOOLEAN,
  checkOptions,
  LEASE_MS,
  NAME,
  POSITIVE_MS,
  POSITIVE_OR_ENDLESS_MS,
  type Rule,
} from "../base/validate.ts";
import { driftMs } from "../base/validity.ts";
import type { CandidateOptions } from "./election-types.ts";

/** Options of an {@link Election}. The default durations are those of Kubernetes' client-go. */
export interface ElectionOptions extends CandidateOptions {
  /**
   * How long the others wait after the leader has crashed, in milliseconds: an integer of at least 10.
   *
   * @defaultValue 15_000
   */
  readonly leaseMs?: number | undefined;
  /**
   * A leader that could not renew for this many milliseconds stops. Must be less than `leaseMs` minus the clock
   * drift, so that it stops before another process is elected. The difference is the time that its work has to end.
   *
   * @defaultValue two thirds of leaseMs
   */
  readonly renewDeadlineMs?: number | undefined;
  /**
   * How often the leader renews, in milliseconds: above 0 and below `renewDeadlineMs`. Processes that are not told of
   * a resignation look about as often whether they can lead. A leader that has resigned waits this long before it
   * competes again.
   *
   * @defaultValue a fifth of renewDeadlineMs
   */
  readonly retryPeriodMs?: number | undefined;
  /**
   * Lets a server elect a leader although it is nearly full and may evict the leader's lock. Two processes can then lead
   * until the first one renews.
   *
   * @defaultValue that of the Redlock
   */
  readonly allowEviction?: boolean | undefined;
}

/** The options of an election, with defaults filled in. */
export type ElectionSettings = CandidateOptions &
  Pick<ElectionOptions, "allowEviction"> & {
    readonly leaseMs: number;
    readonly renewDeadlineMs: number;
    readonly retryPeriodMs: number;
  };

/** The rules for the options that all kinds of election have. */
export const CANDIDATE_RULES: Record<keyof CandidateOptions, Rule> = {
  candidateId: NAME,
  healthCheck: ["function", "a function"],
  stallMs: POSITIVE_OR_ENDLESS_MS,
  owner: NAME,
  ttlMs: LEASE_MS,
};

const RULES: Record<Exclude<keyof ElectionOptions, keyof CandidateOptions>, Rule> = {
  leaseMs: LEASE_MS,
  renewDeadlineMs: POSITIVE_MS,
  retryPeriodMs: POSITIVE_MS,
  allowEviction: BOOLEAN,
};

/**
 * Checks an election's options and fills in the defaults.
 *
 * @throws TypeError for an unknown option or a value of the wrong type.
 * @throws RangeError for a value out of its range.
 */
export function resolveElection(options: ElectionOptions, driftFactor: number): ElectionSettings {
  const given = checkOptions(options, { ...RULES, ...CANDIDATE_RULES });
  const { leaseMs = given.ttlMs ?? 15_000 } = given;
  const { renewDeadlineMs = (leaseMs * 2) / 3 } = given;
  const { retryPeriodMs = renewDeadlineMs / 5 } = given;
  const settings = { ...given, leaseMs, renewDeadlineMs, retryPeriodMs };
  const drift = driftMs(leaseMs, driftFactor);
  if (leaseMs - drift > renewDeadlineMs && renewDeadlineMs > retryPeriodMs) return settings;
  throw new RangeError(
    `leaseMs minus its drift must be greater than renewDeadlineMs, so that a leader stops before the next one is elected, and renewDeadlineMs must be greater than retryPeriodMs, so that it can renew in time: got ${leaseMs} - ${drift}, ${renewDeadlineMs} and ${retryPeriodMs}`,
  );
}
