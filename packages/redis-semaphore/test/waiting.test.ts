import { getEventListeners } from "node:events";
import { expect, it, onTestFinished, vi } from "vitest";
import { finish, fixRandom, useFakeTime } from "../../drop-in/test/fake-time.ts";
import { createThreeClients, MemoryClient } from "../../drop-in/test/memory-client.ts";
import { defaultTimeoutOptions, type LockOptions, Mutex, RedlockMutex } from "../src/index.ts";

useFakeTime();

/** A client whose server has the mutex "a" for somebody else. */
function createRefusingClient(): MemoryClient {
  const client = new MemoryClient();
  client.set("mutex:a", "other");
  return client;
}

it.each<[string, object, number[]]>([
  ["acquireTimeout", { retryInterval: 100, acquireTimeout: 250 }, [0, 100, 200, 250]],
  ["acquireAttemptsLimit", { retryInterval: 100, acquireAttemptsLimit: 3 }, [0, 100, 200]],
  ["an acquireTimeout of 0", { acquireTimeout: 0 }, [0]],
  ["options that are strings", { retryInterval: "100", acquireTimeout: "150" }, [0, 100, 150]],
  ["a retryInterval of NaN", { retryInterval: NaN, acquireAttemptsLimit: 2 }, [0, 0]],
])("the attempts of a mutex follow %s", async (_, options, times) => {
  const client = createRefusingClient();
  expect(await finish(new Mutex(client, "a", options as LockOptions).tryAcquire())).toBe(false);
  expect(client.sentAtMs(/ACQUIRE/)).toEqual(times);
  expect(performance.now()).toBe(times.at(-1));
});

it("a lock follows each default that the program has changed", async () => {
  const usual = { ...defaultTimeoutOptions };
  onTestFinished(() => void Object.assign(defaultTimeoutOptions, usual));
  Object.assign(defaultTimeoutOptions, {
    lockTimeout: 700,
    acquireAttemptsLimit: 2,
    retryInterval: 30,
  });
  const client = createRefusingClient();
  await finish(new Mutex(client, "a").tryAcquire());
  expect(client.sentAtMs(/ACQUIRE/)).toEqual([0, 30]);
  await finish(new Mutex(client, "b").acquire());
  expect(client.remainingMs("mutex:b")).toBe(700);
});

it.each([
  [0, 4],
  [50, 80],
  [400, 200],
])(
  "after an attempt of %i ms, a Redlock class adds a random part of a longer time to its pause",
  async (attemptMs, addedMs) => {
    fixRandom(0.8);
    const client = createRefusingClient();
    client.delayMs = attemptMs;
    const options = { retryInterval: 100, acquireAttemptsLimit: 3 };
    await finish(new RedlockMutex([client], "a", options).tryAcquire());
    const cycleMs = attemptMs + 100 + addedMs;
    expect(client.sentAtMs(/ACQUIRE/)).toEqual([0, cycleMs, 2 * cycleMs]);
  },
);

it("a server's error ends the wait at once, also late in the wait", async () => {
  const client = createRefusingClient();
  const mutex = new Mutex(client, "a", { lockTimeout: 1_000, retryInterval: 2_000 });
  setTimeout(() => client.server.kill(), 1_000);
  await expect(finish(mutex.acquire())).rejects.toThrow("ECONNREFUSED");
  expect(performance.now()).toBe(2_000);
});

it("a stall that outlasts an attempt does not end the wait", async () => {
  const client = new MemoryClient();
  client.server.hang();
  setTimeout(() => client.server.resume(), 1_500);
  expect(await finish(new Mutex(client, "a", { lockTimeout: 1_000 }).tryAcquire())).toBe(true);
});

it("a signal that has aborted already causes no command", async () => {
  const client = new MemoryClient();
  const signal = AbortSignal.abort(new Error("shutdown"));
  await expect(finish(new Mutex(client, "a").acquire(signal))).rejects.toThrow("shutdown");
  expect(client.sentAtMs()).toEqual([]);
});

it("an abort ends an attempt at once, and the lock that the attempt gets is released", async () => {
  const client = new MemoryClient();
  client.delayMs = 300;
  const controller = new AbortController();
  setTimeout(() => controller.abort(new Error("shutdown")), 100);
  const mutex = new Mutex(client, "a");
  await expect(finish(mutex.acquire(controller.signal))).rejects.toThrow("shutdown");
  expect(performance.now()).toBe(100);
  await vi.advanceTimersByTimeAsync(1_000);
  expect([mutex.isAcquired, client.keys()]).toEqual([false, []]);
});

it("a call leaves no listener on its signal", async () => {
  const { signal } = new AbortController();
  await finish(new Mutex(new MemoryClient(), "a").acquire(signal));
  expect(getEventListeners(signal, "abort")).toEqual([]);
});

it("null in place of a signal is ignored", async () => {
  expect(await finish(new Mutex(new MemoryClient(), "a").tryAcquire(null as never))).toBe(true);
});

it("a Redlock class without clients never gets its lock", async () => {
  expect(await finish(new RedlockMutex([], "a", { acquireTimeout: 50 }).tryAcquire())).toBe(false);
});

it("a Redlock class ignores a release that fails", async () => {
  const clients = createThreeClients();
  const mutex = new RedlockMutex(clients, "a");
  await finish(mutex.acquire());
  for (const client of clients) client.server.kill();
  await finish(mutex.release());
  expect(mutex.isAcquired).toBe(false);
});
