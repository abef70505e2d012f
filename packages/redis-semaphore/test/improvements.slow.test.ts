import { setTimeout as sleep } from "node:timers/promises";
import { outcome } from "@redlatch/test-servers";
import type { Redis } from "ioredis";
import type { LockOptions } from "original";
import { describe, expect, it } from "vitest";
import { type Library, redisSemaphore, redlatch } from "./libraries.ts";
import { useServers } from "./servers.ts";

const servers = useServers();

/** Without refreshes, because those of redis-semaphore do not end in some of these cases. */
const HASTY: LockOptions = { acquireTimeout: 200, refreshInterval: 0 };
const BRIEF: LockOptions = { ...HASTY, lockTimeout: 1_000 };

interface Difference {
  readonly fault: string;
  /** What `observe` returns with redis-semaphore, and what it should. */
  readonly before: unknown;
  readonly now: unknown;
  observe(library: Library): Promise<unknown>;
}

/** The only differences from redis-semaphore that are allowed. */
const differences: readonly Difference[] = [
  {
    fault: "three tasks that share a Semaphore of two are all admitted",
    before: [true, true, true],
    now: [true, true, false],
    async observe({ Semaphore }) {
      const semaphore = new Semaphore(servers.clients[0] as Redis, "a", 2, HASTY);
      const results: boolean[] = [];
      for (let task = 0; task < 3; task++) results.push(await semaphore.tryAcquire());
      return results;
    },
  },
  {
    fault: "the release of an expired place frees the one that another task is just getting",
    before: [true, true],
    now: [true, false],
    async observe({ Semaphore }) {
      const client = servers.clients[0] as Redis;
      const shared = new Semaphore(client, "a", 1, BRIEF);
      await shared.acquire();
      await sleep(1_100);
      const [isAdmitted] = await Promise.all([shared.tryAcquire(), shared.release()]);
      return [isAdmitted, await new Semaphore(client, "a", 1, BRIEF).tryAcquire()];
    },
  },
  {
    fault: "two tasks that share a RedlockMutex are both admitted",
    before: [true, true],
    now: [true, false],
    async observe({ RedlockMutex }) {
      const mutex = new RedlockMutex(servers.clients, "a", HASTY);
      return [await mutex.tryAcquire(), await mutex.tryAcquire()];
    },
  },
  {
    fault: "a RedlockSemaphore of two admits three holders that reach different servers",
    before: [true, true, true],
    now: [true, true, false],
    async observe({ RedlockSemaphore }) {
      const results: boolean[] = [];
      for (const unreachable of [0, 1, 2]) {
        const clients = servers.clients.map((client, index) => {
          if (index !== unreachable) return client;
          const closed = servers.connect(index);
          closed.disconnect();
          return closed;
        });
        const semaphore = new RedlockSemaphore(clients, "a", 2, HASTY);
        results.push(await semaphore.tryAcquire());
      }
      return results;
    },
  },
  {
    fault: "a short lockTimeout evicts the holders of a semaphore that have a longer one",
    before: true,
    now: false,
    async observe({ Semaphore }) {
      const client = servers.clients[0] as Redis;
      await new Semaphore(client, "a", 1, { ...HASTY, lockTimeout: 60_000 }).acquire();
      await sleep(300);
      return await new Semaphore(client, "a", 1, { ...HASTY, lockTimeout: 200 }).tryAcquire();
    },
  },
  {
    fault: "a clock that is fast evicts the holders of a semaphore",
    before: true,
    now: false,
    async observe({ Semaphore }) {
      const client = servers.clients[0] as Redis;
      await new Semaphore(client, "a", 1, HASTY).acquire();
      const { now } = Date;
      Date.now = () => now() + 60_000;
      try {
        return await new Semaphore(client, "a", 1, HASTY).tryAcquire();
      } finally {
        Date.now = now;
      }
    },
  },
  {
    fault: "while one of three servers hangs, nobody gets a lock",
    before: ["pending", "pending"],
    now: [true, true],
    async observe({ RedlockMutex, RedlockSemaphore }) {
      const [server] = servers.pool.servers;
      await server?.hang();
      const locks = [
        new RedlockMutex(servers.clients, "a", HASTY),
        new RedlockSemaphore(servers.clients, "a", 1, HASTY),
      ];
      try {
        return await Promise.all(locks.map((lock) => outcome(lock.tryAcquire(), 3_000)));
      } finally {
        await server?.resume();
      }
    },
  },
  {
    fault: "while the only server hangs, acquire never ends",
    before: "pending",
    now: new Error("no answer within 1000 ms"),
    async observe({ Semaphore }) {
      const [server] = servers.pool.servers;
      await server?.hang();
      const semaphore = new Semaphore(servers.clients[0] as Redis, "a", 1, BRIEF);
      try {
        return await outcome(semaphore.acquire(), 3_000);
      } finally {
        await server?.resume();
      }
    },
  },
  {
    fault: "while the only server hangs, release never ends",
    before: "pending",
    now: undefined,
    async observe({ Mutex }) {
      const mutex = new Mutex(servers.clients[0] as Redis, "a", BRIEF);
      await mutex.acquire();
      const [server] = servers.pool.servers;
      await server?.hang();
      try {
        return await outcome(mutex.release(), 3_000);
      } finally {
        await server?.resume();
      }
    },
  },
  {
    fault: "a lock is lost while its server hangs, and nobody hears of it",
    before: { isAcquired: true, losses: 0 },
    now: { isAcquired: false, losses: 1 },
    async observe({ Mutex }) {
      let losses = 0;
      const onLockLost = () => void losses++;
      const mutex = new Mutex(servers.clients[0] as Redis, "a", { lockTimeout: 1_000, onLockLost });
      await mutex.acquire();
      const [server] = servers.pool.servers;
      await server?.hang();
      try {
        await sleep(2_500);
        return { isAcquired: mutex.isAcquired, losses };
      } finally {
        await server?.resume();
      }
    },
  },
  {
    fault: "a lock is lost if its server hangs for less than half of lockTimeout",
    before: 1,
    now: 0,
    async observe({ Mutex }) {
      let losses = 0;
      const onLockLost = () => void losses++;
      const mutex = new Mutex(servers.clients[0] as Redis, "a", { lockTimeout: 6_000, onLockLost });
      await mutex.acquire();
      const [server] = servers.pool.servers;
      // Between the refreshes of this package, at 2400 ms, and of redis-semaphore, at 4800 ms.
      await sleep(3_900);
      await server?.hang();
      await sleep(2_600);
      await server?.resume();
      await sleep(1_000);
      return losses;
    },
  },
  {
    fault: "a lockTimeout above 2^31 ms refreshes without a pause",
    before: true,
    now: false,
    async observe({ Mutex }) {
      const client = servers.clients[0] as Redis;
      await new Mutex(client, "a", { lockTimeout: 2 ** 32 }).acquire();
      const commands = async () =>
        Number(/total_commands_processed:(\d+)/.exec(await client.info("stats"))?.[1]);
      const before = await commands();
      await sleep(1_500);
      return (await commands()) - before > 20;
    },
  },
];

describe.each(differences)("$fault", ({ before, now, observe }) => {
  it("with redis-semaphore", async () => {
    expect(await observe(redisSemaphore)).toEqual(before);
  });

  it("but not with this package", async () => {
    expect(await observe(redlatch)).toEqual(now);
  });
});
