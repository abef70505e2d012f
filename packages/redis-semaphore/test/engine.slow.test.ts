import { setTimeout as sleep } from "node:timers/promises";
import type { Redis } from "ioredis";
import type { LockOptions } from "original";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { redisSemaphore, redlatch } from "./libraries.ts";
import { useServers } from "./servers.ts";

// The core expects a new token for each lock. These locks have an identifier, which is used again and passed on.

const { Mutex, Semaphore, RedlockMutex, RedlockSemaphore } = redlatch;
const servers = useServers();
const first = () => servers.clients[0] as Redis;

describe.each([
  {
    key: "mutex:a",
    create: (options: LockOptions) => new RedlockMutex(servers.clients, "a", options),
  },
  {
    key: "semaphore:a",
    create: (options: LockOptions) => new RedlockSemaphore(servers.clients, "a", 1, options),
  },
])("a take-over of $key", ({ key, create }) => {
  const options = { identifier: "job", lockTimeout: 60_000, refreshInterval: 0 };
  const takeOver = () => create({ ...options, acquiredExternally: true }).tryAcquire();
  const stored = () =>
    Promise.all(servers.clients.map((client) => client.get(key).catch(() => "job")));
  async function loseOnFirstServer() {
    await create(options).acquire();
    await expect.poll(stored).toEqual(["job", "job", "job"]);
    await first().del(key);
  }

  it("restores the lock on a server that has lost it", async () => {
    await loseOnFirstServer();
    expect(await takeOver()).toBe(true);
    await expect.poll(() => first().exists(key)).toBe(1);
  });

  it("waits for a slow server if the others disagree", async () => {
    await loseOnFirstServer();
    const slow = servers.pool.servers[1]!;
    await slow.hang();
    const [isAcquired] = await Promise.all([takeOver(), sleep(2_300).then(() => slow.resume())]);
    expect(isAcquired).toBe(true);
  });
});

it("an undo that has failed is not repeated against the next lock", async () => {
  const client = servers.connect();
  const semaphore = new Semaphore(client, "a", 1);
  await client.ping();
  client.disconnect();
  await expect(semaphore.acquire()).rejects.toThrow("Connection is closed.");
  await client.connect();
  await semaphore.acquire();
  await sleep(1_500);
  expect(await client.zrange("semaphore:a", 0, -1)).toEqual([semaphore.identifier]);
});

it("a release that a pool of connections delays does not delete the next lock", async () => {
  const client = first();
  const pool = {
    evalsha: client.evalsha.bind(client),
    eval: vi.fn((...args: unknown[]) => Reflect.apply(client.eval, client, args)),
  };
  const semaphore = new Semaphore(pool as unknown as Redis, "a", 2);
  await semaphore.acquire();
  pool.eval.mockImplementationOnce((...args) => sleep(100).then(() => pool.eval(...args)));
  await Promise.all([semaphore.release(), semaphore.acquire()]);
  expect(await client.zcard("semaphore:a")).toBe(1);
});

it("a mutex is refreshed after each refreshInterval, even on a server without memory", async () => {
  await new Mutex(first(), "a", { lockTimeout: 600_000, refreshInterval: 20 }).acquire();
  const server = servers.pool.servers[0]!;
  await server.command("CONFIG", "SET", "maxmemory", "1");
  onTestFinished(async () => void (await server.command("CONFIG", "SET", "maxmemory", "0")));
  for (let refresh = 0; refresh < 3; refresh++) {
    await first().pexpire("mutex:a", 100_000);
    await expect.poll(() => first().pttl("mutex:a")).toBeGreaterThan(100_000);
  }
});

it("a full semaphore refuses although its holder's identifier equals lockTimeout", async () => {
  await new Semaphore(first(), "a", 1, { identifier: "10000" }).acquire();
  const options = { lockTimeout: 10_000, acquireAttemptsLimit: 1 };
  expect(await new Semaphore(first(), "a", 1, options).tryAcquire()).toBe(false);
});

it("a repair leaves the members of redis-semaphore their whole lockTimeout", async () => {
  const lockTimeout = 6_000_000;
  const old = new redisSemaphore.RedlockSemaphore(servers.clients, "a", 2, { lockTimeout });
  const ours = new RedlockSemaphore(servers.clients, "a", 2, { lockTimeout, refreshInterval: 20 });
  await old.acquire();
  await ours.acquire();
  await first().zadd("semaphore:a", Date.now() - lockTimeout + 30_000, old.identifier);
  await expect.poll(() => first().zrem("semaphore:a", ours.identifier)).toBe(1);
  await expect.poll(() => first().zscore("semaphore:a", ours.identifier)).not.toBeNull();
  expect(await first().zscore("semaphore:a", old.identifier)).not.toBeNull();
});

it("a lockTimeout may be beyond the safe integers", async () => {
  expect(await new Semaphore(first(), "a", 1, { lockTimeout: 1e16 }).tryAcquire()).toBe(true);
});

function advanceWallClock(ms: number) {
  const { now } = Date;
  const clock = vi.spyOn(Date, "now").mockImplementation(() => now() + ms);
  onTestFinished(() => clock.mockRestore());
}

it("a holder hears of its loss after the machine has slept, which only the wall clock shows", async () => {
  const onLockLost = vi.fn();
  await new Semaphore(first(), "a", 1, { lockTimeout: 600_000, onLockLost }).acquire();
  await first().del("semaphore:a");
  advanceWallClock(600_000);
  await expect.poll(() => onLockLost).toHaveBeenCalledOnce();
});

it("the error of a lost lock has the failure of its last refresh as its cause", async () => {
  const onLockLost = vi.fn();
  await new Mutex(first(), "a", { lockTimeout: 2_000, refreshInterval: 200, onLockLost }).acquire();
  const server = servers.pool.servers[0]!;
  await server.command("CONFIG", "SET", "min-replicas-to-write", "1");
  onTestFinished(
    async () => void (await server.command("CONFIG", "SET", "min-replicas-to-write", "0")),
  );
  await expect.poll(() => onLockLost).toHaveBeenCalledOnce();
  expect(onLockLost.mock.calls[0]?.[0]).toMatchObject({
    message: "Lost mutex for key mutex:a",
    cause: { code: "LEASE_LOST", cause: { code: "QUORUM_UNREACHABLE" } },
  });
});

it("a mutex stays held and refreshed after the wall clock was set forward", async () => {
  const options = { lockTimeout: 600_000, refreshInterval: 20, onLockLost: vi.fn() };
  const mutex = new Mutex(first(), "a", options);
  await mutex.acquire();
  advanceWallClock(600_000);
  for (let refresh = 0; refresh < 3; refresh++) {
    await first().pexpire("mutex:a", 100_000);
    await expect.poll(() => first().pttl("mutex:a")).toBeGreaterThan(100_000);
  }
  await mutex.release();
  expect(await first().exists("mutex:a")).toBe(0);
  expect(options.onLockLost).not.toHaveBeenCalled();
});
