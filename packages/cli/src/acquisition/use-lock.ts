import {
  isRedlockError,
  type Lease,
  type NamedLock,
  ReadWriteLock,
  type Redlock,
  Semaphore,
} from "@redlatch/core";
import { isNodeListRefusal } from "@redlatch/core/internal";
import type { Connection } from "../connection/connect.ts";
import { mismatchError } from "../connection/node-list-mismatch.ts";
import { ExitError } from "../errors/exit-error.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { retryAfterQuarantine } from "./after-quarantine.ts";
import { explainDenial, type LockKind } from "./explain-denial.ts";

/** The options of `run` that say which lock it takes, and how. Durations are in milliseconds. */
export interface LockOptions {
  readonly wait?: number;
  readonly ttl: number;
  readonly owner: string;
  readonly fencing: boolean;
  readonly permits?: number;
  readonly shared?: boolean;
}

/** Does the work under the lock. Resolves with undefined if somebody else holds it. */
export async function useLock(
  connection: Connection,
  resource: string,
  options: LockOptions,
  terminal: Terminal,
  work: (lease: Lease) => Promise<number>,
): Promise<number | undefined> {
  const { redlock } = connection;
  const { wait, ttl, owner } = options;
  const lock = chooseLock(redlock, resource, options);
  const settings = {
    ttlMs: ttl,
    maxHoldMs: Infinity,
    owner,
    signal: terminal.interrupted,
    // The work reports a loss itself, with its own exit code.
    onLost: "return",
  } as const;
  // If several machines start at the same moment, one of them gets the lock.
  const tryLock = async (): Promise<number | undefined> => {
    const result = await lock.tryUsing(settings, work);
    return result.ran ? result.value : undefined;
  };
  try {
    if (wait === undefined) return await retryAfterQuarantine(redlock, resource, terminal, tryLock);
    if (wait === 0) return await tryLock();
    return await lock.using({ ...settings, waitMs: wait }, work);
  } catch (error) {
    // The work's own report of a loss has that loss as its cause, so the call has replaced it.
    if (isRedlockError(error) && error.workError instanceof ExitError) throw error.workError;
    if (isRedlockError(error, "RESOURCE_HELD")) return undefined;
    if (isNodeListRefusal(error)) throw mismatchError();
    throw explainDenial(error, chooseKind(options), connection);
  }
}

function chooseLock(
  redlock: Redlock,
  resource: string,
  { permits, shared }: LockOptions,
): NamedLock {
  if (permits) return new Semaphore(redlock, resource, permits);
  // A writer is an ordinary holder that keeps new readers out while it waits.
  return new ReadWriteLock(redlock, resource)[shared ? "read" : "write"];
}

function chooseKind({ shared, fencing }: LockOptions): LockKind {
  if (shared) return "readLocks";
  return fencing ? "fencing" : "locks";
}
