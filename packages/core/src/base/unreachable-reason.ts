import { isBehindBacklog, isFull, needsOtherConfiguration } from "./error-kinds.ts";
import type { Vote } from "./vote.ts";

/**
 * Why a call has failed with `QUORUM_UNREACHABLE`.
 *
 * - `other_servers`: other clients use other servers, so both could hold the same lock. Give all the same list.
 * - `configuration`: a server rejects the login, a command or the keys, or the restart guard cannot work on it. The
 *   message says what to change.
 * - `full_server`: a server is out of memory, or so full that it may evict the lock. Free some memory.
 * - `outage`: servers are down, slow, or fail in any other way. A wrong address looks the same. Try again later.
 * - `pause`: servers grant no new lock after a restart or failover, by default or because of the restart guard. Try
 *   again after the `quarantinedMs` of their votes, if there are any.
 * - `busy_process`: the call has waited for half of its TTL behind this process' earlier commands, or its lock expired
 *   before this process could use it. Start fewer calls concurrently, or raise `ttlMs`. A server that is always that
 *   slow looks the same. Work never begins under an expired lease: `using` acquires the lock again while `waitMs`
 *   lasts, and emits `acquired`, `lost` and `acquired`. `once` and `tryUsing` fail instead, even with `outageWaitMs`.
 *
 * If nodes fail for different reasons, the first in this list wins. Waiting does not fix the first three. Only the
 * nodes in `votes` count. A call does not wait for the others once a majority is impossible, so the reason can vary
 * between calls. A process that is too busy to read its replies in time can also report an `outage`.
 *
 * A call waits for `waitMs` whatever the reason, unless other clients use other servers, its keys are in several slots
 * of a Cluster, or the restart guard cannot work on the servers.
 */
export type UnreachableReason =
  "other_servers" | "configuration" | "full_server" | "outage" | "pause" | "busy_process";

/** The reason for which too few nodes have voted. */
export function findUnreachableReason(votes: readonly Vote[]): UnreachableReason {
  const failures = votes.filter((vote) => vote.outcome === "failed");
  if (failures.some(({ cause }) => needsOtherConfiguration(cause))) return "configuration";
  if (failures.some(({ cause }) => isFull(cause))) return "full_server";
  const others = failures.filter(({ cause }) => !isBehindBacklog(cause));
  if (others.length === 0) return failures.length > 0 ? "busy_process" : "outage";
  return others.every(({ quarantinedMs }) => quarantinedMs !== undefined) ? "pause" : "outage";
}
