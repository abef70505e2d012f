import type { ServerCheck } from "../base/redis-node.ts";
import type { Settings } from "../base/settings.ts";
import { LOCKS_AT_RISK, RESULTS_AT_RISK } from "../lua/scripts.generated.ts";

/** What a lock is for. The lock of `once` protects work whose `result` is stored, or only the storing of a `record`. */
export type Purpose = "work" | "result" | "record";

/** For how long a node abstains after a restart or failover, so that the locks that it has forgotten can expire. */
const chooseQuarantineMs = ({ ttlMs, maxPauseMs }: Settings): number => Math.min(ttlMs, maxPauseMs);

/** What an adapter has to check before its server grants a new lock. Undefined if that is nothing. */
export function chooseServerCheck(
  settings: Settings,
  purpose: Purpose = "work",
  wait?: ServerCheck["wait"],
): ServerCheck | undefined {
  const { allowEviction } = settings;
  const pauseMs = chooseQuarantineMs(settings);
  if (purpose === "record" || (allowEviction && pauseMs === 0)) return undefined;
  const risk = purpose === "result" ? RESULTS_AT_RISK : LOCKS_AT_RISK;
  return { pauseMs, refusedRisk: allowEviction ? undefined : risk, wait };
}

/** The check of a command that only reads. The adapter reports if its node abstains after a restart or failover. */
export const reportPause = (
  settings: Settings,
  report: (abstention: Error) => void,
): ServerCheck => ({
  pauseMs: chooseQuarantineMs(settings),
  report,
});
