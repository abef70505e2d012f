import {
  type CallOptions,
  type Lease,
  ReadWriteLock,
  type Redlock,
  type ReleaseOutcome,
  Semaphore,
} from "@redlatch/core";

/** One kind of lock, as one process sees it. */
export interface Lock {
  acquire(options?: CallOptions): Promise<Lease>;
  /** Acquires what conflicts with a holder. */
  oppose(options?: CallOptions): Promise<Lease>;
  /** Leaves room for just one more holder. */
  fill?(): Promise<unknown>;
  inspect(): Promise<{
    holders: readonly (
      | { owner?: string | undefined; remainingMs?: number | undefined }
      | undefined
    )[];
    waiters: number;
  }>;
  forceRelease(): Promise<ReleaseOutcome>;
}

function mutex(redlock: Redlock, name: string, fencing = false): Lock {
  const acquire: Lock["acquire"] = (options) => redlock.acquire(name, { ...options, fencing });
  return {
    acquire,
    oppose: acquire,
    inspect: () =>
      redlock.inspect(name).then(({ holder, waiters }) => ({ holders: [holder], waiters })),
    forceRelease: () => redlock.forceRelease(name),
  };
}

function permit(redlock: Redlock, name: string, fencing = false): Lock {
  const semaphore = new Semaphore(redlock, name, 2);
  const acquire: Lock["acquire"] = (options) => semaphore.acquire({ ...options, fencing });
  return {
    acquire,
    oppose: acquire,
    fill: acquire,
    async inspect() {
      const { permits, waiters } = await semaphore.inspect();
      return { holders: permits.map(({ holder }) => holder), waiters };
    },
    forceRelease: () => semaphore.forceRelease(),
  };
}

function readWrite(redlock: Redlock, name: string, reads: boolean): Lock {
  const lock = new ReadWriteLock(redlock, name);
  return {
    acquire: (options) =>
      reads ? lock.read.acquire({ ...options, fencing: false }) : lock.write.acquire(options),
    oppose: (options) => lock.write.acquire(options),
    async inspect() {
      const { holder, readers, waiters } = await lock.inspect();
      return { holders: reads ? readers : [holder], waiters };
    },
    forceRelease: () => lock.forceRelease(),
  };
}

export const LOCKS = {
  mutex,
  "fenced mutex": (redlock, name) => mutex(redlock, name, true),
  permit,
  "fenced permit": (redlock, name) => permit(redlock, name, true),
  reader: (redlock, name) => readWrite(redlock, name, true),
  writer: (redlock, name) => readWrite(redlock, name, false),
} satisfies Record<string, (redlock: Redlock, name: string) => Lock>;
