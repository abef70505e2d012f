import { RedlockMutex } from "redis-semaphore";
import type { Locker, Subject, Terms } from "../subject.ts";
import { connectIoredis } from "./connections.ts";

export const redisSemaphore: Subject = {
  name: "redis-semaphore 6.0.0",
  driver: "ioredis",
  kind: "peer",
  maxNodes: Infinity,
  extensionPeriodMs: (ttlMs) => ttlMs * 0.8,
  open: (urls, terms) => openRedisSemaphore(RedlockMutex, urls, terms),
};

/** @param Class - The original's class, or that of its replacement. */
export async function openRedisSemaphore(
  Class: typeof RedlockMutex,
  urls: readonly string[],
  { ttlMs, waitMs, pollMs }: Terms,
): Promise<Locker> {
  const { clients, close } = await connectIoredis(urls);
  const waiting = {
    ...(waitMs !== undefined && { acquireTimeout: waitMs }),
    ...(pollMs !== undefined && { retryInterval: pollMs }),
  };
  return {
    acquire: async (key) => {
      // One for each acquisition, because two tasks with the same object would both get the lock.
      const mutex = new Class(clients, key, {
        lockTimeout: ttlMs,
        ...waiting,
        // Without extension, like the other subjects.
        refreshInterval: 0,
      });
      await mutex.acquire();
      return () => mutex.release();
    },
    using: async (key, work) => {
      const signal = { aborted: false };
      const mutex = new Class(clients, key, {
        lockTimeout: ttlMs,
        ...waiting,
        onLockLost: () => {
          signal.aborted = true;
        },
      });
      await mutex.acquire();
      try {
        await work(signal);
      } finally {
        await mutex.release();
      }
    },
    close,
  };
}
