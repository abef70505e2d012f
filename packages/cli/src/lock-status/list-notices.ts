import { type LockList, SCHEDULED_PREFIX, SEARCH_MS } from "./list-locks.ts";

export const HIGHEST_LIMIT = 100_000;

/** What the user asked for. It has no text of the command line, because any argument may contain a password. */
interface ListRequest {
  readonly hasPattern: boolean;
  readonly limit: number;
}

/** Says why a list may be incomplete, and how to see the rest. */
export function listNotices(found: LockList, request: ListRequest): readonly string[] {
  const { failures, omitted, stoppedBy } = found;
  const notices = failures.map(({ node, reason }) => `${node} fails: ${reason}`);
  if (omitted.count > 0)
    notices.push(`${omittedText(omitted)}. To list them, ${omittedAdvice(found, request)}`);
  if (stoppedBy === "limit") notices.push(`there may be more locks: ${limitAdvice(request)}`);
  // No argument helps here: SCAN visits every key, whatever the pattern is.
  if (stoppedBy === "time")
    notices.push(`there may be more locks: the search stopped after ${SEARCH_MS / 1_000} seconds`);
  return notices;
}

function omittedText({ count, isExact }: LockList["omitted"]): string {
  const locks = count === 1 ? "1 lock that begins" : `${count} locks that begin`;
  return `left out ${isExact ? "" : "at least "}${locks} with "${SCHEDULED_PREFIX}"`;
}

function omittedAdvice({ locks, omitted }: LockList, request: ListRequest): string {
  const { hasPattern, limit } = request;
  if (hasPattern) return limitAdvice(request);
  // Windows' cmd knows only double quotes.
  const addPattern = `add the pattern "${SCHEDULED_PREFIX}*"`;
  // All listed locks count, because the pattern also matches a permit such as `{scheduled:api}#0`.
  const isLimitEnough = omitted.isExact && locks.length + omitted.count <= limit;
  if (isLimitEnough || limit === HIGHEST_LIMIT) return addPattern;
  return `${addPattern} and set --limit to ${HIGHEST_LIMIT}`;
}

function limitAdvice({ hasPattern, limit }: ListRequest): string {
  if (limit === HIGHEST_LIMIT) return hasPattern ? "narrow the pattern" : "give a pattern";
  return hasPattern ? "raise --limit" : "give a pattern, or raise --limit";
}
