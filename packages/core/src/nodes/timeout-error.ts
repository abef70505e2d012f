import { markOwnError } from "../base/error-kinds.ts";
import type { RedisNode } from "../base/redis-node.ts";
import type { Settings } from "../base/settings.ts";

/** The error of a node that gave no answer within a timeout. */
export function timeoutError(
  { notReady }: RedisNode,
  limitMs: number,
  ttlMs?: number,
  advice?: string,
): Error {
  let message = `no answer within ${Math.ceil(limitMs)} ms`;
  if (limitMs * 2 === ttlMs) message += ", half of the TTL";
  if (advice) message += ` (${advice})`;
  if (notReady) message += `: ${notReady}`;
  return new Error(message);
}

/** The error of a node that has spent all the time on earlier commands. */
export function backlogError(waitedMs: number, ttlMs: number): Error {
  const isLimitedByTtl = waitedMs * 2 >= ttlMs;
  const advice = `start fewer calls concurrently${isLimitedByTtl ? ", or raise ttlMs" : ""}`;
  const message = `still answering earlier commands after ${Math.ceil(waitedMs)} ms (${advice})`;
  return markOwnError(new Error(message), "backlog");
}

/** Names the options that give an attempt more time to connect, if that would help. */
export function adviseOnSlowConnection(
  { notReady, hasFixedTimeout }: RedisNode,
  limitMs: number,
  { nodeTimeoutMs, ttlMs }: Settings,
): string | undefined {
  // The node may name another reason, such as a refused connection or a missing replica.
  if (notReady && !notReady.includes("connecting")) return undefined;
  if (hasFixedTimeout || nodeTimeoutMs === Infinity) return undefined;
  const isLimitedByTtl = limitMs * 2 >= ttlMs;
  const options = isLimitedByTtl ? "ttlMs and nodeTimeoutMs" : "nodeTimeoutMs";
  return `if connecting is slow, raise ${options}`;
}
