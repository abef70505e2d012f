import {
  isRedlockError,
  noteTimeout,
  QuorumUnreachableError,
  type ResourceHeldError,
} from "../base/errors.ts";
import type { Settings } from "../base/settings.ts";
import type { Engine } from "./engine.ts";
import type { OutageWatch } from "./outage-times.ts";

/** Whether the call has found its lock taken. The reason of an abort can be such an error, too. */
export const isHeldRefusal = (error: unknown, { signal }: Settings): error is ResourceHeldError =>
  isRedlockError(error, "RESOURCE_HELD") && error !== signal?.reason;

/**
 * The error of a call whose `waitMs` is over while its lock is taken. After an outage the calls that it has held up take
 * their turns, and the later ones time out. They blame the outage if that has cost them more than half of their wait.
 */
export function explainTimeout(
  { nodeGroup }: Engine,
  held: ResourceHeldError,
  waitedMs: number,
  watch: OutageWatch | undefined,
): ResourceHeldError | QuorumUnreachableError {
  const lost = watch?.measure(waitedMs);
  if (!lost || lost.ms <= waitedMs / 2) return noteTimeout(held, waitedMs);
  const { reason, votes } = lost;
  const what = reason === "pause" ? "a pause" : "an outage";
  const cause = new Error(
    `the call waited ${Math.round(waitedMs)} ms (waitMs), ${Math.round(lost.ms)} ms of that in ${what}, and then found the lock taken`,
    { cause: held },
  );
  const { length } = nodeGroup.nodes;
  return new QuorumUnreachableError(held.resources, votes, length, { cause, reason });
}
