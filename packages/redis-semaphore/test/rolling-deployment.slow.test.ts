import { defineNode, Redlock } from "@redlatch/core";
import type { Redis } from "ioredis";
import type { LockOptions } from "original";
import { describe, expect, it } from "vitest";
import {
  type AnyLock,
  type Library,
  redisSemaphore,
  redisSemaphore5,
  redlatch,
} from "./libraries.ts";
import { useServers } from "./servers.ts";

// Some instances of a program still run redis-semaphore, and others this package.

const servers = useServers();

const HASTY: LockOptions = { acquireTimeout: 200 };

interface Kind {
  readonly kind: string;
  readonly create: (from: Library, options?: LockOptions) => AnyLock;
}

const first = () => servers.clients[0] as Redis;
const kinds: readonly Kind[] = [
  { kind: "Mutex", create: (from, options) => new from.Mutex(first(), "a", options) },
  { kind: "Semaphore", create: (from, options) => new from.Semaphore(first(), "a", 1, options) },
  {
    kind: "MultiSemaphore",
    create: (from, options) => new from.MultiSemaphore(first(), "a", 3, 2, options),
  },
  {
    kind: "RedlockMutex",
    create: (from, options) => new from.RedlockMutex(servers.clients, "a", options),
  },
  {
    kind: "RedlockSemaphore",
    create: (from, options) => new from.RedlockSemaphore(servers.clients, "a", 1, options),
  },
  {
    kind: "RedlockMultiSemaphore",
    create: (from, options) => new from.RedlockMultiSemaphore(servers.clients, "a", 3, 2, options),
  },
];

describe.each(kinds)("$kind", ({ create }) => {
  describe.each([
    { name: "redis-semaphore 6 and the replacement", before: redisSemaphore, after: redlatch },
    { name: "the replacement and redis-semaphore 6", before: redlatch, after: redisSemaphore },
    { name: "redis-semaphore 5 and the replacement", before: redisSemaphore5, after: redlatch },
    { name: "the replacement and redis-semaphore 5", before: redlatch, after: redisSemaphore5 },
  ])("$name", ({ before, after }) => {
    it("exclude each other", async () => {
      const holder = create(before);
      expect(await holder.tryAcquire()).toBe(true);
      // What a failed attempt does leaves the lock as it is.
      for (let attempt = 0; attempt < 2; attempt++)
        expect(await create(after, HASTY).tryAcquire()).toBe(false);
      const waiting = create(after);
      const acquired = waiting.tryAcquire();
      await holder.release();
      expect(await acquired).toBe(true);
      expect(await create(before, HASTY).tryAcquire()).toBe(false);
    });

    it("hand a lock over", async () => {
      const scheduler = create(before, { refreshInterval: 0 });
      expect(await scheduler.tryAcquire()).toBe(true);
      const { identifier } = scheduler;
      const worker = create(after, { identifier, acquiredExternally: true, refreshInterval: 50 });
      expect(await worker.tryAcquire()).toBe(true);
      expect(await create(before, HASTY).tryAcquire()).toBe(false);
      expect(worker.isAcquired).toBe(true);
      await worker.release();
      expect(await create(before, HASTY).tryAcquire()).toBe(true);
    });
  });
});

it.each([
  ["the replacement", redlatch],
  ["redis-semaphore 5", redisSemaphore5],
  ["redis-semaphore 6", redisSemaphore],
])("the API of Redlatch excludes the mutexes of %s, and they exclude it", async (_, { Mutex }) => {
  const node = defineNode("redis", (command) => first().call(...command));
  const redlock = new Redlock([node], {
    keyPrefix: "mutex:",
    nodeTimeoutMs: 5_000,
  });
  const mutex = await acquired(new Mutex(first(), "a"));
  expect(await redlock.tryAcquire("a")).toBeNull();
  await mutex.release();
  const lease = await redlock.acquire("a");
  expect(await new Mutex(first(), "a", HASTY).tryAcquire()).toBe(false);
  expect(await lease.release()).toBe("released");
  await acquired(mutex);
});

it("old and new holders of a semaphore stay within its limit together", async () => {
  const libraries = [redisSemaphore, redlatch, redisSemaphore5, redlatch, redisSemaphore, redlatch];
  const results: boolean[] = [];
  for (const { Semaphore } of libraries)
    results.push(await new Semaphore(first(), "a", 4, HASTY).tryAcquire());
  expect(results).toEqual([true, true, true, true, false, false]);
});

it("what old processes leave of a semaphore is removed by the next release", async () => {
  const { identifier } = await acquired(new redlatch.Semaphore(first(), "a", 1));
  const options = { identifier, acquiredExternally: true } as const;
  await (await acquired(new redisSemaphore.Semaphore(first(), "a", 1, options))).release();
  expect(await first().keys("*")).toEqual(["{semaphore:a}:timeouts"]);
  await (await acquired(new redlatch.Semaphore(first(), "a", 1))).release();
  expect(await first().keys("*")).toEqual([]);
});

async function acquired<Lock extends { tryAcquire(): Promise<boolean> }>(
  lock: Lock,
): Promise<Lock> {
  expect(await lock.tryAcquire()).toBe(true);
  return lock;
}
