import { setTimeout as sleep } from "node:timers/promises";
import { isRedlockError, type NodeInspection, type Redlock } from "@redlatch/core";
import { awaitsHolders, MAX_PAUSE_MS } from "@redlatch/core/internal";
import { formatDuration } from "../arguments/duration.ts";
import { say } from "../terminal/say.ts";
import type { Terminal } from "../terminal/terminal.ts";

const LONGEST_SLEEP_MS = 120_000;
/** The clocks of the servers may be a little slower than ours. */
const MARGIN_MS = 250;

/**
 * Calls `tryLock`, and once more after the servers' quarantines, if they have prevented a majority and end soon. With a
 * restart guard, a quarantine begins at the first request after a restart. Without the second try, a job whose servers
 * are otherwise idle would miss its next run after every restart.
 */
export async function retryAfterQuarantine<Value>(
  redlock: Redlock,
  resource: string,
  terminal: Terminal,
  tryLock: () => Promise<Value>,
): Promise<Value> {
  try {
    return await tryAfterHolders(terminal, tryLock);
  } catch (error) {
    if (!namesQuarantine(error)) throw error;
    // The error lacks the votes of the slower servers.
    const { nodes } = await redlock.inspect(resource);
    const leftMs = timeUntilMajorityMs(nodes);
    if (leftMs > LONGEST_SLEEP_MS) throw error;
    const reason = "servers are in quarantine, as they may have forgotten locks";
    say(terminal, `${reason}: trying "${resource}" again in ${formatDuration(leftMs)}`);
    await sleep(leftMs + MARGIN_MS, undefined, { signal: terminal.interrupted }).catch(() => {});
    terminal.interrupted.throwIfAborted();
    return tryAfterHolders(terminal, tryLock);
  }
}

/** Repeats `tryLock` while holders put their keys back. That takes seconds at most, and `inspect` does not show it. */
async function tryAfterHolders<Value>(
  terminal: Terminal,
  tryLock: () => Promise<Value>,
): Promise<Value> {
  const untilMs = performance.now() + MAX_PAUSE_MS;
  while (true) {
    try {
      return await tryLock();
    } catch (error) {
      if (!namesReturningHolders(error) || performance.now() > untilMs) throw error;
    }
    await sleep(MARGIN_MS, undefined, { signal: terminal.interrupted }).catch(() => {});
    terminal.interrupted.throwIfAborted();
  }
}

const namesReturningHolders = (error: unknown): boolean =>
  isRedlockError(error, "QUORUM_UNREACHABLE") &&
  error.votes.some((vote) => vote.outcome === "failed" && awaitsHolders(vote.cause));

const namesQuarantine = (error: unknown): boolean =>
  isRedlockError(error, "QUORUM_UNREACHABLE") &&
  error.votes.some((vote) => vote.outcome === "failed" && vote.quarantinedMs !== undefined);

/** How long it takes until a majority can vote. Infinity if too many servers fail for other reasons. */
function timeUntilMajorityMs(nodes: readonly NodeInspection[]): number {
  const timesMs = nodes.map(timeUntilVoteMs).sort((first, second) => first - second);
  return timesMs[Math.floor(nodes.length / 2)] as number;
}

function timeUntilVoteMs(node: NodeInspection): number {
  if (node.state === "failed") return Infinity;
  return node.state === "free" ? 0 : (node.quarantinedMs ?? 0);
}
