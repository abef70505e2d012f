import { setTimeout as sleep } from "node:timers/promises";
import { type ServerPool, startServers } from "@redlatch/test-servers";
import Bluebird from "bluebird";
import { Redis } from "ioredis";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { createRedisClient, packages } from "./packages.ts";

// Programs as people write them for redlock 4, on the original package and on ours, over both drivers.

let pool: ServerPool;
let admin: Redis[];
beforeAll(async () => {
  pool = await startServers(3);
  admin = pool.servers.map(({ url }) => new Redis(url));
});
afterEach(async () => {
  await Promise.all(admin.map((client) => client.flushall()));
});
afterAll(async () => {
  for (const client of admin) client.disconnect();
  await pool.stop();
});

/** What the servers have for a resource. */
const values = (resource: string) => Promise.all(admin.map((client) => client.get(resource)));

const drivers = [
  { driver: "ioredis", connect: (url: string) => new Redis(url) },
  { driver: "redis 3", connect: (url: string) => createRedisClient(url) },
];

const cases = packages.flatMap((entry) => drivers.map((driver) => ({ ...entry, ...driver })));

describe.each(cases)("$name with $driver", ({ Redlock, connect, ...differences }) => {
  const HASTY = { retryCount: 1, retryDelay: 20, retryJitter: 5 };
  const clients = () => pool.servers.map(({ url }) => connect(url));

  async function withRedlock(
    use: (redlock: InstanceType<typeof Redlock>) => Promise<void>,
    options = {},
  ): Promise<void> {
    const redlock = new Redlock(clients(), options);
    try {
      // The first attempt may fail while the clients still connect.
      await (await redlock.lockWithOptions("first", 10_000, { retryCount: 10 })).unlock();
      await use(redlock);
    } finally {
      await redlock.quit();
    }
  }

  it("a lock is acquired, extended in place and released", () =>
    withRedlock(async (redlock) => {
      const lock = await redlock.lock(["a", "b"], 5_000);
      expect(lock).toBeInstanceOf(Redlock.Lock);
      expect(lock).toMatchObject({ redlock, resource: ["a", "b"], attempts: 1 });
      expect(lock).toMatchObject({ attemptsRemaining: 9 });
      await expect.poll(() => values("b")).toEqual(Array(3).fill(lock.value));
      expect(await lock.extend(20_000)).toBe(lock);
      expect(lock.expiration - Date.now()).toBeGreaterThan(15_000);
      await lock.unlock();
      expect(lock.expiration).toBe(0);
      await expect.poll(() => values("a")).toEqual([null, null, null]);
    }));

  it("every method takes a callback, too", () =>
    withRedlock(async (redlock) => {
      const value = await new Promise((resolve, reject) => {
        redlock.lock("a", 5_000, (error, lock) => {
          if (error || !lock) return reject(error);
          lock.extend(6_000, (error, extended) => {
            if (error) return reject(error);
            extended?.unlock((error) => (error ? reject(error) : resolve(extended.value)));
          });
        });
      });
      expect(value).toEqual(expect.any(String));
    }));

  it("a lock that is held is refused after all attempts", () =>
    withRedlock(async (redlock) => {
      const lock = await redlock.acquire("a", 10_000);
      const error = await redlock.lock(["b", "a"], 1_000).catch((thrown) => thrown);
      expect(error).toBeInstanceOf(Redlock.LockError);
      expect(error).toBeInstanceOf(Error);
      const text = {
        name: "LockError",
        message: 'Exceeded 1 attempts to lock the resource "b,a".',
        attempts: 2,
      };
      expect(error).toMatchObject(text);
      expect(JSON.parse(JSON.stringify(error))).toEqual(text);
      const once = await redlock
        .lockWithOptions("a", 1_000, { retryCount: 0 })
        .catch((thrown) => thrown.attempts);
      expect(once).toBe(differences.heedsZero ? 1 : 2);
      const waiting = redlock.acquireWithOptions("a", 1_000, { retryCount: -1 });
      await redlock.release(lock);
      await (await waiting).unlock();
    }, HASTY));

  it("a lock on nothing is always free", () =>
    withRedlock(async (redlock) => {
      const lock = await redlock.lock([], 1_000);
      await redlock.lock([], 1_000);
      expect(await lock.extend(20_000)).toBe(lock);
      expect(lock.expiration - Date.now()).toBeGreaterThan(15_000);
      await lock.unlock();
      expect(lock.expiration).toBe(0);
    }));

  it("releasing an expired lock is refused at once, and harms nobody", () =>
    withRedlock(async (redlock) => {
      const lock = await redlock.lock("a", 1_000);
      await sleep(1_050);
      const next = await redlock.lock("a", 10_000);
      const message = 'Unable to fully release the lock on resource "a".';
      await expect(lock.unlock()).rejects.toThrow(message);
      expect(await values("a")).toContain(next.value);
    }));

  it("an extension that comes too late is refused", () =>
    withRedlock(async (redlock) => {
      const lock = await redlock.lock("a", 5_000);
      await lock.unlock();
      const late = await lock.extend(1_000).catch((error) => error);
      expect(late).toBeInstanceOf(Redlock.LockError);
      expect(late.message).toContain("already expired");
      expect(late.attempts).toBe(0);
    }));

  it("a lock that cannot be extended on all resources stays as it is", () =>
    withRedlock(async (redlock) => {
      const lock = await redlock.lock(["a", "b"], 10_000);
      await Promise.all(admin.map((client) => client.del("b")));
      await expect(lock.extend(20_000)).rejects.toBeInstanceOf(Redlock.LockError);
      expect((await values("a")).includes(lock.value)).toBe(differences.keepsRefused);
    }, HASTY));

  it("`disposer` releases the lock after Bluebird's `using`", () =>
    withRedlock(async (redlock) => {
      const seen = await Bluebird.using(redlock.disposer("a", 5_000), (lock) =>
        values("a").then((found) => found.includes(lock.value)),
      );
      expect(seen).toBe(true);
      await expect.poll(() => values("a")).toEqual([null, null, null]);
      const errors: unknown[] = [];
      const disposer = redlock.disposer("a", 5_000, (error) => errors.push(error));
      await Bluebird.using(disposer, (lock) => lock.unlock());
      expect(errors).toEqual([expect.any(Redlock.LockError)]);
    }));

  it("another process extends and releases a lock that it knows by its value", () =>
    withRedlock(async (redlock) => {
      const { value, expiration } = await redlock.lock("a", 2_000);
      const lock = new Redlock.Lock(redlock, "a", value, expiration, 0);
      await lock.extend(10_000);
      await lock.unlock();
      await expect.poll(() => values("a")).toEqual([null, null, null]);
    }));

  it("a release is for the resource and the value that the lock has now", () =>
    withRedlock(async (redlock) => {
      const [first, second] = [await redlock.lock("a", 5_000), await redlock.lock("b", 5_000)];
      const { value } = first;
      Object.assign(first, { resource: second.resource, value: second.value });
      await first.unlock();
      await expect.poll(() => values("b")).toEqual([null, null, null]);
      await expect.poll(() => values("a")).toEqual(Array(3).fill(value));
    }));

  it("`clientError` tells of a server that refuses, and the others decide", () =>
    withRedlock(async (redlock) => {
      const errors: Error[] = [];
      redlock.on("clientError", (error) => errors.push(error));
      await admin[0]!.config("SET", "min-replicas-to-write", "1");
      try {
        await redlock.lock("a", 5_000);
        await expect.poll(() => errors[0]?.message).toContain("NOREPLICAS");
      } finally {
        await admin[0]!.config("SET", "min-replicas-to-write", "0");
      }
    }));

  it("a Redlock without clients is refused", () => {
    expect(() => new Redlock([])).toThrow("at least one");
  });
});
