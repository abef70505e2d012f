import { isPaused, isYoung } from "../base/error-kinds.ts";
import type { ServerCheck } from "../base/redis-node.ts";
import { reactsToRestarts, type Settings } from "../base/settings.ts";
import { quorumSize } from "../base/tally.ts";
import type { Vote } from "../base/vote.ts";
import { LOCKS_AT_RISK, RESULTS_AT_RISK } from "../lua/scripts.generated.ts";

/** What a lock is for. The lock of `once` protects work whose `result` is stored, or only the storing of a `record`. */
export type Purpose = "work" | "result" | "record";

/** For how long a node abstains after a restart or failover, so that the locks that it has forgotten can expire. */
const choosePauseMs = ({ ttlMs, maxPauseMs }: Settings): number => Math.min(ttlMs, maxPauseMs);

/** For how long each node goes on abstaining that does so for this reason. */
const listAbstentionsMs = (votes: readonly Vote[], isReason: (cause: Error) => boolean): number[] =>
  votes.flatMap((vote) =>
    vote.outcome === "failed" && isReason(vote.cause) ? (vote.quarantinedMs ?? []) : [],
  );

/** What is left of the nodes' pauses. A quarantine does not count, because `trustNodes` can end it early. */
const listPausesMs = (votes: readonly Vote[]): number[] => listAbstentionsMs(votes, isPaused);

/** For how long each server that has just started goes on abstaining. */
export const listYoungMs = (votes: readonly Vote[]): number[] => listAbstentionsMs(votes, isYoung);

/** How long it takes until the first pause after a restart or failover ends. Infinity if no node has one. */
export const untilPauseEndsMs = (votes: readonly Vote[]): number =>
  Math.min(...listPausesMs(votes));

/** For how long the pauses alone rule out a majority. Undefined if the other nodes could make one. */
export function findBlockingPauseMs(votes: readonly Vote[], nodes: number): number | undefined {
  const longestFirst = listPausesMs(votes).sort((first, second) => second - first);
  return longestFirst[nodes - quorumSize(nodes)];
}

/** What a check needs to know about the call that asks for a lock. */
export type CheckedCall = Pick<ServerCheck, "wait" | "waitsForStart">;

/** A class, for the reason that `shortLived` gives. */
class NewLockCheck implements ServerCheck {
  readonly pauseMs: number;
  readonly refusedRisk: number | undefined;
  readonly wait: ServerCheck["wait"];
  readonly waitsForStart: boolean | undefined;
  readonly keyPrefix: string;

  constructor(settings: Settings, purpose: Purpose, { wait, waitsForStart }: CheckedCall) {
    const risk = purpose === "result" ? RESULTS_AT_RISK : LOCKS_AT_RISK;
    this.pauseMs = choosePauseMs(settings);
    this.refusedRisk = settings.allowEviction ? undefined : risk;
    this.wait = wait;
    this.waitsForStart = waitsForStart;
    this.keyPrefix = settings.keyPrefix;
  }
}

/** What an adapter has to check before its server grants a new lock. Undefined if that is nothing. */
export function chooseServerCheck(
  settings: Settings,
  purpose: Purpose = "work",
  call: CheckedCall = {},
): ServerCheck | undefined {
  const areChecksOff = settings.allowEviction && !reactsToRestarts(settings);
  if (purpose === "record" || areChecksOff) return undefined;
  return new NewLockCheck(settings, purpose, call);
}

/** The check of a restored lease. The adapter only reads its server, so that it can recognise another one later. */
export const chooseHolderCheck = (settings: Settings): ServerCheck | undefined =>
  reactsToRestarts(settings) ? { pauseMs: 0 } : undefined;

/** The check of a command that only reads. The adapter reports if its node abstains after a restart or failover. */
export const reportPause = (
  settings: Settings,
  report: (abstention: Error) => void,
): ServerCheck => ({
  pauseMs: choosePauseMs(settings),
  report,
});
