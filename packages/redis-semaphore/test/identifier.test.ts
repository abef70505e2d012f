import { expect, it, vi } from "vitest";
import { finish, useFakeTime } from "../../drop-in/test/fake-time.ts";
import { createThreeClients, MemoryClient } from "../../drop-in/test/memory-client.ts";
import { Mutex, RedlockMutex, Semaphore } from "../src/index.ts";

useFakeTime();

const ONCE = { acquireAttemptsLimit: 1 };

const listMembers = (client: MemoryClient) =>
  client.server.execute(["ZRANGE", "semaphore:a", "0", "-1"]);

/** Acquires and releases a mutex, whose server does not confirm the release in time. Returns the key's value. */
async function releaseUnconfirmed(mutex: Mutex, client: MemoryClient): Promise<unknown> {
  await finish(mutex.acquire());
  const value = client.get("mutex:a");
  client.delayMs = 60_000;
  await finish(mutex.release());
  client.delayMs = 0;
  return value;
}

it("a lock keeps its identifier after a confirmed release", async () => {
  const client = new MemoryClient();
  const mutex = new Mutex(client, "a");
  await finish(mutex.acquire());
  const first = client.get("mutex:a");
  await finish(mutex.release());
  await finish(mutex.acquire());
  expect(client.get("mutex:a")).toBe(first);
});

it("after an unconfirmed release, a lock takes a new identifier with the same suffix", async () => {
  const client = new MemoryClient();
  const mutex = new Mutex(client, "a", { identifierSuffix: "worker" });
  const first = await releaseUnconfirmed(mutex, client);
  await finish(mutex.acquire());
  expect(mutex.identifier).not.toBe(first);
  expect(mutex.identifier).toMatch(/-worker$/);
  expect(client.get("mutex:a")).toBe(mutex.identifier);
});

it.each([
  ["has chosen", (client: MemoryClient) => new Mutex(client, "a", { identifier: "job" }), false],
  ["has read", (client: MemoryClient) => new Mutex(client, "a"), true],
])(
  "an identifier that the program %s stays after an unconfirmed release",
  async (_, create, reads) => {
    const client = new MemoryClient();
    const mutex = create(client);
    const identifier = reads ? mutex.identifier : "job";
    await releaseUnconfirmed(mutex, client);
    await finish(mutex.acquire());
    expect(client.get("mutex:a")).toBe(identifier);
  },
);

it("a mutex that has expired without a release is acquired again in one round trip", async () => {
  const client = new MemoryClient();
  const mutex = new Mutex(client, "a", { refreshInterval: 0 });
  await finish(mutex.acquire());
  const first = client.get("mutex:a");
  await vi.advanceTimersByTimeAsync(11_000);
  await finish(mutex.acquire());
  expect(client.get("mutex:a")).not.toBe(first);
  expect(client.sentAtMs()).toEqual([0, 11_000]);
});

it("a mutex whose second round trip fails leaves no key behind", async () => {
  const client = new MemoryClient();
  client.failing = /REFRESH/;
  const mutex = new Mutex(client, "a", { identifier: "job" });
  await expect(finish(mutex.acquire())).rejects.toThrow("MUTEX_REFRESH has failed");
  expect(client.keys()).toEqual([]);
});

it("a mutex that only a minority confirms leaves its identifier on no server", async () => {
  const clients = createThreeClients();
  for (const client of clients.slice(1)) client.failing = /REFRESH/;
  const mutex = new RedlockMutex(clients, "a", { identifier: "job", ...ONCE });
  expect(await finish(mutex.tryAcquire())).toBe(false);
  expect(clients.flatMap((client) => client.keys())).toEqual([]);
});

it("tasks that share a semaphore get numbered members, and each release frees the last one", async () => {
  const client = new MemoryClient();
  const semaphore = new Semaphore(client, "a", 5, { identifier: "job" });
  await finish(Promise.all([1, 2, 3].map(() => semaphore.acquire())));
  expect(listMembers(client)).toEqual(["job", "job:2", "job:3"]);
  await finish(semaphore.release());
  await finish(semaphore.release());
  expect([semaphore.isAcquired, listMembers(client)]).toEqual([true, ["job"]]);
  await finish(semaphore.acquire());
  expect(listMembers(client)).toEqual(["job", "job:2"]);
  expect(semaphore.identifier).toBe("job");
});

it("a semaphore stays acquired if only one of the tasks that share it loses its place", async () => {
  const client = new MemoryClient();
  const onLockLost = vi.fn();
  const semaphore = new Semaphore(client, "a", 2, { identifier: "job", onLockLost });
  await finish(Promise.all([semaphore.acquire(), semaphore.acquire()]));
  client.server.execute(["ZREM", "semaphore:a", "job:2"]);
  await vi.advanceTimersByTimeAsync(5_000);
  expect(onLockLost).toHaveBeenCalledOnce();
  expect(semaphore.isAcquired).toBe(true);
  await finish(semaphore.acquire());
  expect(listMembers(client)).toEqual(["job", "job:2"]);
});

it.each(["acquire", "release"] as const)(
  "a lock is taken over only once, by `%s`",
  async (method) => {
    const client = new MemoryClient();
    client.set("mutex:a", "job");
    const mutex = new Mutex(client, "a", { identifier: "job", acquiredExternally: true, ...ONCE });
    await finish(mutex[method]());
    client.set("mutex:a", "job");
    expect(await finish(mutex.tryAcquire())).toBe(false);
  },
);

it("a release leaves a key alone that somebody else has set meanwhile", async () => {
  const client = new MemoryClient();
  const mutex = new Mutex(client, "a");
  await finish(mutex.acquire());
  client.set("mutex:a", "other");
  await finish(mutex.release());
  expect(client.get("mutex:a")).toBe("other");
});
