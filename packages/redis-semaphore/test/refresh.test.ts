import { expect, it, vi } from "vitest";
import { finish, useFakeTime } from "../../drop-in/test/fake-time.ts";
import { MemoryClient } from "../../drop-in/test/memory-client.ts";
import { type LockOptions, Mutex, Semaphore } from "../src/index.ts";

useFakeTime();

async function acquireMutex(options: LockOptions) {
  const client = new MemoryClient();
  const onLockLost = vi.fn();
  const mutex = new Mutex(client, "a", { lockTimeout: 10_000, onLockLost, ...options });
  await finish(mutex.acquire());
  return { client, mutex, onLockLost };
}

/** Keeps the mutex on its server, as the refreshes of another process do. */
const keepAlive = (client: MemoryClient) => client.server.execute(["PEXPIRE", "mutex:a", "999999"]);

it.each([
  [undefined, 4_000],
  [1_000, 1_000],
  [6_000, 3_000],
  [10_000, 5_000],
  [2 ** 31, 5_000],
  ["1000", 1_000],
])(
  "with a refreshInterval of %j, a lock of 10 seconds is refreshed every %i ms",
  async (given, intervalMs) => {
    const { client } = await acquireMutex({ refreshInterval: given as number });
    await vi.advanceTimersByTimeAsync(3.5 * intervalMs);
    const intervals = client.sentAtMs(/REFRESH/).map((atMs) => atMs / intervalMs);
    expect(intervals).toEqual([1, 2, 3].map((count) => expect.closeTo(count, 1)));
  },
);

it.each([
  [1, 10],
  [100.2, 101],
])("a lockTimeout of %d counts as %i ms", async (lockTimeout, ttlMs) => {
  const { client } = await acquireMutex({ lockTimeout });
  expect(client.remainingMs("mutex:a")).toBe(ttlMs);
});

it("an endless lockTimeout is refused", async () => {
  await expect(acquireMutex({ lockTimeout: Infinity })).rejects.toThrow(RangeError);
});

it.each([
  ["release", 1_000],
  ["release", 15_000],
  ["stopRefresh", 1_000],
  ["stopRefresh", 15_000],
] as const)(
  "after `%s`, a refreshInterval of %i causes no command and no loss",
  async (method, refreshInterval) => {
    const { client, mutex, onLockLost } = await acquireMutex({ refreshInterval });
    await mutex[method]();
    await vi.advanceTimersByTimeAsync(60_000);
    expect(client.sentAtMs(/REFRESH/)).toEqual([]);
    expect(onLockLost).not.toHaveBeenCalled();
  },
);

it("`stopRefresh` lets the places of all tasks that share a semaphore expire", async () => {
  const client = new MemoryClient();
  const semaphore = new Semaphore(client, "a", 2);
  await finish(Promise.all([semaphore.acquire(), semaphore.acquire()]));
  semaphore.stopRefresh();
  await vi.advanceTimersByTimeAsync(10_001);
  expect(client.keys()).toEqual([]);
});

it("refreshes after lockTimeout go on while another process keeps the lock alive", async () => {
  const { client, onLockLost } = await acquireMutex({ refreshInterval: 15_000 });
  keepAlive(client);
  await vi.advanceTimersByTimeAsync(29_999);
  expect(onLockLost).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(client.sentAtMs(/REFRESH/)).toEqual([15_000, 30_000]);
  expect(onLockLost).toHaveBeenCalledOnce();
  expect(onLockLost.mock.calls[0]?.[0]).not.toHaveProperty("cause");
});

it("a refresh after lockTimeout that fails loses the lock, with the server's error as the cause", async () => {
  const { client, onLockLost } = await acquireMutex({ refreshInterval: 15_000 });
  client.failing = /REFRESH/;
  await vi.advanceTimersByTimeAsync(15_000);
  expect(onLockLost.mock.calls[0]?.[0].cause).toEqual(new Error("MUTEX_REFRESH has failed"));
});

it("a refresh after lockTimeout reports no loss if the lock is released before its answer", async () => {
  const { client, mutex, onLockLost } = await acquireMutex({ refreshInterval: 15_000 });
  client.delayMs = 100;
  await vi.advanceTimersByTimeAsync(15_050);
  await finish(mutex.release());
  expect(onLockLost).not.toHaveBeenCalled();
});

it("the refresh of an expired lock does not go on beside that of the next one", async () => {
  const { client, mutex } = await acquireMutex({ refreshInterval: 15_000 });
  await vi.advanceTimersByTimeAsync(11_000);
  await finish(mutex.acquire());
  await vi.advanceTimersByTimeAsync(14_000);
  expect(client.sentAtMs(/REFRESH/)).not.toContain(15_000);
});

it.each([1_000, 15_000])(
  "a lock with a refreshInterval of %i lets the process end",
  async (refreshInterval) => {
    const [setTimer, clearTimer] = [
      vi.spyOn(globalThis, "setTimeout"),
      vi.spyOn(globalThis, "clearTimeout"),
    ];
    await acquireMutex({ refreshInterval });
    const cleared = clearTimer.mock.calls.flat();
    const timers = setTimer.mock.results.filter(({ value }) => !cleared.includes(value));
    expect(timers.map(({ value }) => value.hasRef())).toEqual([false]);
  },
);

it("a lock whose refreshes fail is lost before its key expires", async () => {
  const { client, mutex, onLockLost } = await acquireMutex({});
  client.server.hang();
  await vi.advanceTimersByTimeAsync(9_999);
  expect(onLockLost).toHaveBeenCalledOnce();
  expect(mutex.isAcquired).toBe(false);
});

it("after a jump of the wall clock, a silent server loses the lock when its real time is over", async () => {
  const { client, onLockLost } = await acquireMutex({});
  await vi.advanceTimersByTimeAsync(2_500);
  client.server.hang();
  vi.setSystemTime(60_000);
  await vi.advanceTimersByTimeAsync(500);
  expect(onLockLost).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(6_999);
  expect(onLockLost).toHaveBeenCalledOnce();
});

it("a lock that is released while it is checked after a jump of the wall clock stays released", async () => {
  const { client, mutex, onLockLost } = await acquireMutex({});
  keepAlive(client);
  client.delayMs = 100;
  vi.setSystemTime(60_000);
  await vi.advanceTimersByTimeAsync(1_050);
  await finish(mutex.release());
  await vi.advanceTimersByTimeAsync(20_000);
  expect(client.sentAtMs(/REFRESH/)).toEqual([1_000]);
  expect(onLockLost).not.toHaveBeenCalled();
});
