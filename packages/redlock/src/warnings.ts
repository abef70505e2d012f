import { formatValue, quorumSize, quoteNames, type Vote } from "@redlatch/core/internal";
import type { Holding, ServerList } from "@redlatch/drop-in";

/**
 * Takes the place of the rejection with which `redlock` reports a lost lock. That rejection makes finished work look
 * failed.
 *
 * @param votes - The votes on the release.
 */
export function warnOfLoss({ servers, keys }: Holding, votes: readonly Vote[]): void {
  // If a majority still had the keys, nobody else can have held the lock. Another process may have extended it.
  const deleted = votes.filter(({ outcome }) => outcome === "granted").length;
  if (deleted >= quorumSize(servers.clients.length)) return;
  servers.nodeGroup.warnings.print(
    "lost",
    `the lock on ${quoteNames(keys)} had expired or was lost before its release, so another process may have held it meanwhile: choose a longer duration, or extend the lock. In using, throw when the signal aborts`,
  );
}

/** Like `redlock`, we lock each letter of a string. So unrelated names exclude each other if they share a letter. */
export function warnOfString({ nodeGroup }: ServerList, resources: unknown): void {
  if (typeof resources !== "string" || resources.length < 2) return;
  const name = formatValue(resources);
  nodeGroup.warnings.print(
    "string",
    `redlock takes an array of resources, and locks each letter of the string ${name}: pass [${name}]`,
  );
}

/** Like `redlock`, `acquire` never calls a function, although its arguments look like those of `using`. */
export function warnOfIgnoredRoutine({ nodeGroup }: ServerList, lastArgument: unknown): void {
  if (typeof lastArgument !== "function") return;
  nodeGroup.warnings.print(
    "acquire",
    "acquire() ignores the function that you have passed, and resolves with a lock that you have to release. Only using runs a routine under a lock",
  );
}
