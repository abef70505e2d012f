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

const SEARCH_MS = 30_000;
/** How many locks are inspected at the same time. */
const BATCH = 100;

const findSemaphore = (resource: string): string | undefined => parsePermitName(resource)?.base;

export interface ListedLock extends Pick<Inspection, "resource" | "verdict" | "waiters"> {
  readonly kind: "lock" | "permit" | "shared";
  readonly holders: readonly NonNullable<Inspection["holder"]>[];
}

export interface LockList {
  readonly locks: readonly ListedLock[];
  /** Whether the search has ended at its limit of locks or of time. */
  readonly truncated: boolean;
  readonly failures: readonly { readonly node: string; readonly reason: string }[];
}

/** Finds the locks whose names match on any node, and asks all nodes about them. */
export async function listLocks(
  connection: Connection,
  pattern: string,
  limit: number,
  signal: AbortSignal,
): Promise<LockList> {
  const { redlock } = connection;
  const { names, ...search } = await findNames(connection, pattern, limit, signal);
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
  return { locks, ...search };
}

interface Search extends Omit<LockList, "locks"> {
  readonly names: readonly string[];
}

async function findNames(
  { links, settings }: Connection,
  pattern: string,
  limit: number,
  signal: AbortSignal,
): Promise<Search> {
  const { keyPrefix: prefix } = settings;
  const matches = createMatcher(pattern);
  const names = new Set<string>();
  const failures: LockList["failures"][number][] = [];
  const endMs = performance.now() + SEARCH_MS;
  let truncated = false;
  const isWanted = (key: string): boolean =>
    key !== "" && !isAuxiliaryKey(prefix + key) && matches(key);
  const scans = links.map(async (link) => {
    try {
      for await (const keys of scanKeys(link, prefix, pattern)) {
        const found = await withoutTestKeys(link.node, prefix, keys.filter(isWanted));
        for (const name of found) names.add(name);
        truncated = names.size > limit || performance.now() > endMs;
        if (truncated || signal.aborted) break;
      }
    } catch (error) {
      failures.push({ node: link.node.name, reason: reasonText(error as Error) });
      // Otherwise every batch of inspections would wait for it.
      if (error instanceof NoAnswerError) link.close();
    }
  });
  await Promise.all(scans);
  signal.throwIfAborted();
  return { names: [...names].sort().slice(0, limit), truncated, failures };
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
