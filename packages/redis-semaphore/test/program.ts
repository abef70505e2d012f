import { type Cluster, Redis } from "ioredis";
import {
  defaultTimeoutOptions,
  type LockLostCallback,
  type LockOptions,
  LostLockError,
  MultiSemaphore,
  Mutex,
  RedlockMultiSemaphore,
  RedlockMutex,
  RedlockSemaphore,
  Semaphore,
  TimeoutError,
  type TimeoutOptions,
} from "redis-semaphore";

import type { Lock } from "redis-semaphore/lib/Lock";

// A program that uses the types of redis-semaphore. It is only compiled: with the original types
// (tsconfig.original.json) and with ours (tsconfig.test.json).

const timeouts: TimeoutOptions = { lockTimeout: 5_000, refreshInterval: 1_000 };
const onLockLost: LockLostCallback = function (error) {
  console.error(this.identifier, this.isAcquired, error instanceof LostLockError, error.message);
};

export class LockService {
  private readonly held = new Map<string, Mutex>();

  constructor(
    private readonly redis: Redis,
    private readonly options: LockOptions = { ...timeouts, onLockLost },
  ) {}

  async lock(key: string, signal?: AbortSignal): Promise<Mutex | undefined> {
    const mutex = new Mutex(this.redis, key, { ...this.options, acquireAttemptsLimit: 1 });
    const isAcquired: boolean = await mutex.tryAcquire(signal);
    if (!isAcquired) return undefined;
    this.held.set(key, mutex);
    return mutex;
  }

  async unlockAll(): Promise<void> {
    for (const mutex of this.held.values()) await mutex.release();
  }
}

async function releaseAll(locks: readonly Lock[]): Promise<void> {
  for (const lock of locks) if (lock.isAcquired) await lock.release();
}

/** In redis-semaphore, a semaphore is a subclass of Mutex, so this function has to accept both. */
async function runWith<Value>(lock: Mutex, work: () => Promise<Value>): Promise<Value> {
  await lock.acquire();
  try {
    return await work();
  } catch (error) {
    if (error instanceof TimeoutError) console.log(error.message);
    throw error;
  } finally {
    lock.stopRefresh();
    await lock.release();
  }
}

class NamedSemaphore extends Semaphore {
  constructor(
    redis: Redis,
    readonly name: string,
  ) {
    super(redis, name, 5, { identifierSuffix: name });
  }
}

export async function main(cluster: Cluster): Promise<void> {
  const redis = new Redis();
  const { identifier } = new Mutex(redis, "a");
  const options: ConstructorParameters<typeof Mutex>[2] = { identifier, acquiredExternally: true };
  await runWith(new Mutex(redis, "a", options), async () => "done");
  await runWith(new Semaphore(redis, "a", 3), async () => "done");
  await runWith(new NamedSemaphore(redis, "a"), async () => "done");
  await runWith(new MultiSemaphore(redis, "a", 3, 2, timeouts), async () => "done");
  const distributed: RedlockMutex[] = [
    new RedlockMutex([redis], "a"),
    new RedlockSemaphore([redis], "a", 3, { onLockLost: (error) => console.error(error.stack) }),
    new RedlockMultiSemaphore([redis], "a", 3, 2),
  ];
  for (const lock of distributed) await lock.tryAcquire();
  await releaseAll([...distributed, new Mutex(redis, "a")]);
  await new Mutex(cluster as unknown as Redis, "a").acquire(AbortSignal.timeout(1_000));
  const lockTimeout: number = defaultTimeoutOptions.lockTimeout;
  console.log(lockTimeout);
}
