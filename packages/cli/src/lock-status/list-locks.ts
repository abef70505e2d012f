import { type Inspection, ReadWriteLock, type Redlock } from "@redlatch/core";
import { isAuxiliaryKey, parsePermitName } from "@redlatch/core/internal";
import type { Connection } from "../connection/connect.ts";
import { NoAnswerError } from "../connection/in-time.ts";
import { reasonText } from "../errors/reason.ts";
import { compilePattern } from "./compile-pattern.ts";
import { countPermitWaiters } from "./count-permit-waiters.ts";
import { READERS_TOKEN } from "./read-status.ts";
import { withoutTestKeys } from "./same-server-keys.ts";
import { scanKeys } from "./scan-keys.ts";

export const SEARCH_MS = 30_000;
/** How many locks are inspected at the same time. */
const BATCH = 100;

/** `runScheduled` leaves a lock with this prefix for each run. A user's own lock can also have it. */
export const SCHEDULED_PREFIX = "scheduled:";

const isScheduled = (name: string): boolean => name.startsWith(SCHEDULED_PREFIX);
const findSemaphore = (resource: string): string | undefined => parsePermitName(resource)?.base;

export interface ListedLock extends Pick<Inspection, "resource" | "verdict" | "waiters"> {
  readonly kind: "lock" | "permit" | "shared";
  readonly holders: readonly NonNullable<Inspection["holder"]>[];
}

export interface ListQuery {
  readonly pattern: string;
  /** How many locks to list at most. */
  readonly limit: number;
  /** How many of them may begin with `scheduled:`. */
  readonly scheduledLimit: number;
}

export interface LockList {
  /** Those that begin with `scheduled:` come last, and get only the room that the others leave. */
  readonly locks: readonly ListedLock[];
  /** Why the search stopped early, if it did. Locks of any name may then be missing. */
  readonly stoppedBy: "limit" | "time" | undefined;
  /** How many locks that begin with `scheduled:` were found and left out. Unless that is exact, there may be more. */
  readonly omitted: { readonly count: number; readonly isExact: boolean };
  readonly failures: readonly { readonly node: string; readonly reason: string }[];
}

/** Finds the locks whose names match on any node, and asks all nodes about them. */
export async function listLocks(
  connection: Connection,
  query: ListQuery,
  signal: AbortSignal,
): Promise<LockList> {
  const { redlock } = connection;
  const search = await findNames(connection, query, signal);
  const { names, omitted } = chooseNames(search, query);
  const waiters = new Map<string | undefined, number>();
  for (const semaphore of new Set(names.flatMap((name) => findSemaphore(name) ?? []))) {
    signal.throwIfAborted();
    waiters.set(semaphore, await countPermitWaiters(connection, semaphore));
  }
  const locks: ListedLock[] = [];
  for (let first = 0; first < names.length; first += BATCH) {
    signal.throwIfAborted();
    const batch = names
      .slice(first, first + BATCH)
      .map((name) => describe(redlock, name, waiters.get(findSemaphore(name))));
    locks.push(...(await Promise.all(batch)).flat());
  }
  return { locks, omitted, stoppedBy: search.stoppedBy, failures: search.failures };
}

interface Search extends Pick<LockList, "stoppedBy" | "failures"> {
  /** The names that begin with `scheduled:`. If there are more than the limit, these may be only some of them. */
  readonly scheduled: ReadonlySet<string>;
  readonly others: ReadonlySet<string>;
}

async function findNames(
  { links, settings }: Connection,
  { pattern, limit }: ListQuery,
  signal: AbortSignal,
): Promise<Search> {
  const { keyPrefix: prefix } = settings;
  const matches = createMatcher(pattern);
  const scheduled = new Set<string>();
  const others = new Set<string>();
  const failures: LockList["failures"][number][] = [];
  const endMs = performance.now() + SEARCH_MS;
  let stoppedBy: Search["stoppedBy"];
  // Too many runs do not stop the search, because other locks may follow. They are skipped, which bounds the memory.
  const isSurplus = (key: string): boolean => scheduled.size > limit && isScheduled(key);
  const isWanted = (key: string): boolean =>
    key !== "" && !isSurplus(key) && !isAuxiliaryKey(prefix + key) && matches(key);
  const scans = links.map(async (link) => {
    try {
      for await (const keys of scanKeys(link, prefix, pattern)) {
        const found = await withoutTestKeys(link.node, prefix, keys.filter(isWanted));
        for (const name of found) (isScheduled(name) ? scheduled : others).add(name);
        if (others.size > limit) stoppedBy = "limit";
        else if (performance.now() > endMs) stoppedBy = "time";
        if (stoppedBy || signal.aborted) break;
      }
    } catch (error) {
      failures.push({ node: link.node.name, reason: reasonText(error as Error) });
      // Otherwise every batch of inspections would wait for it.
      if (error instanceof NoAnswerError) link.close();
    }
  });
  await Promise.all(scans);
  signal.throwIfAborted();
  return { scheduled, others, stoppedBy, failures };
}

/** Chooses the names to list, in their order. */
function chooseNames(
  { scheduled, others, stoppedBy, failures }: Search,
  { limit, scheduledLimit }: ListQuery,
): { readonly names: readonly string[]; readonly omitted: LockList["omitted"] } {
  const first = [...others].sort().slice(0, limit);
  const room = Math.min(limit - first.length, scheduledLimit);
  const last = [...scheduled].sort().slice(0, room);
  const isExact = scheduled.size <= limit && !stoppedBy && failures.length === 0;
  return { names: [...first, ...last], omitted: { count: scheduled.size - last.length, isExact } };
}

/** A permit also matches by the name of its semaphore. */
function createMatcher(pattern: string): (name: string) => boolean {
  const expression = compilePattern(pattern);
  return (name) => {
    const base = findSemaphore(name) ?? name;
    return [name, base, base.replace(/^\{(.*)\}$/s, "$1")].some((each) => expression.test(each));
  };
}

async function describe(
  redlock: Redlock,
  resource: string,
  permitWaiters = 0,
): Promise<readonly ListedLock[]> {
  const { verdict, holder, waiters } = await redlock.inspect(resource);
  // A key on a minority may belong to a holder whose other servers have lost it.
  if (verdict === "free" && !holder) return [];
  const lock = { resource, verdict, waiters: waiters + permitWaiters };
  if (holder?.token !== READERS_TOKEN)
    return [
      {
        ...lock,
        kind: findSemaphore(resource) ? "permit" : "lock",
        holders: holder ? [holder] : [],
      },
    ];
  const { readers } = await new ReadWriteLock(redlock, resource).inspect();
  return [{ ...lock, kind: "shared", holders: readers }];
}
