import { describe, expect, it, vi } from "vitest";
import { finish, sleep, useFakeTime } from "../../drop-in/test/fake-time.ts";
import { MemoryClient } from "../../drop-in/test/memory-client.ts";
import { type LockOptions, MultiSemaphore, Mutex, RedlockMutex, Semaphore } from "../src/index.ts";

useFakeTime();

/** A lock of 10 s is valid for this long after its command was sent. */
const VALID_MS = 9_898;

const ROUND_TRIP_MS = 10;

/** A server that hangs from now on, and whose replies then arrive with `leftMs` of a lock's validity left. */
function hang(client: MemoryClient, leftMs: number): MemoryClient {
  client.delayMs = ROUND_TRIP_MS;
  client.server.hang();
  sleep(VALID_MS - leftMs - ROUND_TRIP_MS).then(() => client.server.resume());
  return client;
}

const LOCKS = Object.entries({
  "a Mutex": (client: MemoryClient, options: LockOptions) => new Mutex(client, "a", options),
  "a Mutex with a chosen identifier": (client: MemoryClient, options: LockOptions) =>
    new Mutex(client, "a", { ...options, identifier: "job" }),
  "a Semaphore": (client: MemoryClient, options: LockOptions) =>
    new Semaphore(client, "a", 2, options),
  "a MultiSemaphore": (client: MemoryClient, options: LockOptions) =>
    new MultiSemaphore(client, "a", 3, 2, options),
  "a RedlockMutex": (client: MemoryClient, options: LockOptions) =>
    new RedlockMutex([client], "a", options),
});

describe.each(LOCKS)("%s", (_, create) => {
  it.each([15, 2_000])(
    "gets and keeps a lock that is granted with %i ms left, in a single attempt",
    async (leftMs) => {
      const onLockLost = vi.fn();
      const lock = create(hang(new MemoryClient(), leftMs), {
        acquireAttemptsLimit: 1,
        onLockLost,
      });
      expect(await finish(lock.tryAcquire())).toBe(true);
      await vi.advanceTimersByTimeAsync(30_000);
      expect(onLockLost).not.toHaveBeenCalled();
    },
  );

  it("leaves no key and reports no loss if a grant is too late to be refreshed", async () => {
    const client = hang(new MemoryClient(), 3);
    const onLockLost = vi.fn();
    const lock = create(client, { acquireAttemptsLimit: 1, onLockLost });
    expect(await finish(lock.tryAcquire().catch(() => false))).toBe(false);
    await vi.advanceTimersByTimeAsync(100);
    expect(client.keys()).toEqual([]);
    await vi.advanceTimersByTimeAsync(30_000);
    expect(onLockLost).not.toHaveBeenCalled();
  });

  it("attempts again after a grant that is too late to be refreshed", async () => {
    const onLockLost = vi.fn();
    await finish(create(hang(new MemoryClient(), 3), { onLockLost }).acquire());
    await vi.advanceTimersByTimeAsync(30_000);
    expect(onLockLost).not.toHaveBeenCalled();
  });

  it("leaves no key if the server rejects the refresh of a late grant", async () => {
    const client = hang(new MemoryClient(), 2_000);
    client.failing = /REFRESH/;
    const lock = create(client, { acquireAttemptsLimit: 1 });
    expect(await finish(lock.tryAcquire().catch(() => false))).toBe(false);
    await vi.advanceTimersByTimeAsync(100);
    expect(client.keys()).toEqual([]);
  });
});

it.each([
  ["has over a quarter of its time left", 2_600, {}],
  ["is never refreshed", 15, { refreshInterval: 0 }],
])("`acquire` sends no refresh for a lock that %s", async (_, leftMs, options) => {
  const client = hang(new MemoryClient(), leftMs);
  const acquired = new Mutex(client, "a", options).acquire();
  expect(await finish(acquired.then(() => client.sentAtMs(/REFRESH/)))).toEqual([]);
});

it.each([3, 15])(
  "a lock with a chosen identifier is not lost if its second round trip ends with %i ms left",
  async (leftMs) => {
    const client = new MemoryClient();
    const onLockLost = vi.fn();
    client.delayMs = 1;
    const acquired = new Mutex(client, "a", { identifier: "job", onLockLost }).acquire();
    await vi.advanceTimersByTimeAsync(0);
    expect(client.sentAtMs()).toHaveLength(1);
    hang(client, leftMs - 1);
    await finish(acquired);
    await vi.advanceTimersByTimeAsync(30_000);
    expect(onLockLost).not.toHaveBeenCalled();
    expect(client.get("mutex:a")).toBe("job");
  },
);

it("a late grant whose refresh fails does not remove the lock of a task that shares the object", async () => {
  const client = hang(new MemoryClient(), 3);
  const onLockLost = vi.fn();
  const mutex = new Mutex(client, "a", { acquireTimeout: 15_000, onLockLost });
  const tasks = [mutex.tryAcquire(), sleep(5_000).then(() => mutex.tryAcquire())];
  expect((await finish(Promise.all(tasks))).sort()).toEqual([false, true]);
  expect(client.get("mutex:a")).toBe(mutex.identifier);
  expect(onLockLost).not.toHaveBeenCalled();
});

describe("a lock that is taken over late", () => {
  async function takeOver(leftMs: number) {
    const client = new MemoryClient();
    const onLockLost = vi.fn();
    client.set("mutex:a", "job");
    const options = { identifier: "job", acquiredExternally: true, onLockLost } as const;
    const mutex = new Mutex(hang(client, leftMs), "a", options);
    const isAcquired = await finish(mutex.tryAcquire().catch(() => false));
    return { client, onLockLost, isAcquired };
  }

  it("is refreshed before `tryAcquire` returns", async () => {
    const { client, onLockLost, isAcquired } = await takeOver(15);
    expect(isAcquired).toBe(true);
    await vi.advanceTimersByTimeAsync(30_000);
    expect(onLockLost).not.toHaveBeenCalled();
    expect(client.get("mutex:a")).toBe("job");
  });

  it("stays on the server if it is too late to be refreshed", async () => {
    const { client, onLockLost, isAcquired } = await takeOver(3);
    expect(isAcquired).toBe(false);
    await vi.advanceTimersByTimeAsync(5_000);
    expect(onLockLost).not.toHaveBeenCalled();
    expect(client.get("mutex:a")).toBe("job");
  });
});
