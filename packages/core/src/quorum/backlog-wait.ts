import { afterTwoHalves, type Clock } from "../runtime/clock.ts";

/** A command that has reached its timeout. Times are those of the monotonic clock. */
export interface OverdueCommand {
  /** How long its node may be silent. */
  readonly timeoutMs: number;
  /** When its timeout was due. */
  readonly dueMs: number;
  /** When the wait ends, even if the node keeps answering. */
  readonly endMs: number;
  /** When the node counts as silent because the others are much faster. Infinity while that is not known. */
  findLaggingMs(): number;
  /** When the node last answered a command that was sent before this one. */
  findLastAnswerMs(): number;
}

/** Why a command gets no more time: its node is `silent`, or is still working off a `backlog`. */
export type TimeoutCause = "silent" | "backlog";

/**
 * Waits while a node answers the commands that were sent before this one. Calls `onTimeout` when that ends, which may be
 * at once.
 *
 * @returns a function that cancels the wait.
 */
export function waitBehindBacklog(
  clock: Clock,
  { timeoutMs, dueMs, endMs, findLaggingMs, findLastAnswerMs }: OverdueCommand,
  onTimeout: (cause: TimeoutCause) => void,
): () => void {
  let cancelTimer: (() => void) | undefined;
  const check = (checkDueMs: number): void => {
    // If the timer is late, this process was busy, which does not count as the node's silence.
    const silentMs = Math.max(0, checkDueMs - findLastAnswerMs());
    // Fake timers may fire although the clock stands still.
    const nowMs = Math.max(checkDueMs, clock.monotonicMs());
    const laggingMs = findLaggingMs();
    const leftMs = Math.min(timeoutMs - silentMs, laggingMs - checkDueMs, endMs - nowMs);
    const delayMs = Math.round(leftMs);
    if (delayMs > 0) cancelTimer = afterTwoHalves(clock, delayMs, () => check(nowMs + delayMs));
    else onTimeout(silentMs < timeoutMs / 2 && endMs < laggingMs ? "backlog" : "silent");
  };
  check(dueMs);
  return () => cancelTimer?.();
}
