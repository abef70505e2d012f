import {
  isRedlockError,
  noteTimeout,
  QuorumUnreachableError,
  type ResourceHeldError,
} from "../base/errors.ts";
import type { Settings } from "../base/settings.ts";
import type { OutageWatch } from "../queue/outage-history.ts";
import type { Engine } from "./engine.ts";

/** Whether the call has found its lock taken. The reason of an abort can be such an error, too. */
export const isHeldRefusal = (error: unknown, { signal }: Settings): error is ResourceHeldError =>
  isRedlockError(error, "RESOURCE_HELD") && error !== signal?.reason;

/**
 * Says how long a call has waited, if its `waitMs` has run out. Returns any other error as it is.
 *
 * @param watch - Undefined if the call has not had to wait.
 */
export function explainTimeout(
  engine: Engine,
  settings: Settings,
  error: unknown,
  waitedMs: number,
  watch: OutageWatch | undefined,
): unknown {
  if (settings.waitMs === 0 || error === settings.signal?.reason) return error;
  if (isRedlockError(error, "RESOURCE_HELD"))
    return blameHolderOrOutage(engine, error, waitedMs, watch);
  // A call throws this error early if waiting would not help.
  const isTimeout = isRedlockError(error, "QUORUM_UNREACHABLE") && waitedMs >= settings.waitMs;
  return isTimeout ? noteTimeout(error, waitedMs) : error;
}

/**
 * After an outage, the calls that it has held up take their turns, and the later ones time out behind a holder. They
 * blame the outage if that has cost them more than half of their wait.
 */
function blameHolderOrOutage(
  { nodeGroup }: Engine,
  held: ResourceHeldError,
  waitedMs: number,
  watch: OutageWatch | undefined,
): ResourceHeldError | QuorumUnreachableError {
  const lost = watch?.measure(waitedMs);
  if (!lost || lost.ms <= waitedMs / 2) return noteTimeout(held, waitedMs);
  const { reason } = lost;
  // The votes of a pause would tell the caller to wait for an end that has come. Mere denials explain no outage.
  const showsCause = reason === "outage" && lost.votes.some(({ outcome }) => outcome === "failed");
  const votes = showsCause ? lost.votes : [];
  const what = reason === "pause" ? "a pause" : "an outage";
  const cause = new Error(
    `the call waited ${Math.round(waitedMs)} ms (waitMs), ${Math.round(lost.ms)} ms of that in ${what}, and then found the lock taken`,
    { cause: held },
  );
  const { length } = nodeGroup.nodes;
  return new QuorumUnreachableError(held.resources, votes, length, { cause, reason });
}
