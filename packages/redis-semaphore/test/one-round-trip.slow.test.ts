import { setTimeout as sleep } from "node:timers/promises";
import type { Redis } from "ioredis";
import { expect, it, vi } from "vitest";
import { redlatch } from "./libraries.ts";
import { useServers } from "./servers.ts";

// A mutex writes its identifier at once if no other attempt or lock can have it. Otherwise it writes a token first.

const { Mutex } = redlatch;
const servers = useServers();
const stored = () => servers.clients[0]!.get("mutex:a");
const ONCE = { acquireAttemptsLimit: 1 };

/** A client whose commands a test can delay, repeat or fail, as a pool of connections may. */
function createClient() {
  const real = servers.clients[0]!;
  const run = (...args: unknown[]): Promise<unknown> =>
    Reflect.apply(/\s/.test(`${args[0]}`) ? real.eval : real.evalsha, real, args);
  const send = vi.fn(run);
  return { run, send, client: { eval: send, evalsha: send } as unknown as Redis };
}

it.each([
  ["a random identifier", {}, 1],
  ["an identifier with a suffix", { identifierSuffix: "worker" }, 1],
  ["a chosen identifier", { identifier: "job" }, 2],
])("with %s, the key holds it when `acquire` resolves", async (_, options, commands) => {
  const { send, client } = createClient();
  const mutex = new Mutex(client, "a", options);
  // Loads the scripts, and shows that the object can be used again.
  await mutex.acquire();
  await mutex.release();
  send.mockClear();
  await mutex.acquire();
  expect(send).toHaveBeenCalledTimes(commands);
  expect(await stored()).toBe(mutex.identifier);
});

it("one of several tasks that share a mutex gets it, and the others leave its key alone", async () => {
  const mutex = new Mutex(createClient().client, "a", ONCE);
  const attempt = () => Promise.all([1, 2, 3].map(() => mutex.tryAcquire()));
  expect(await attempt()).toEqual([true, false, false]);
  expect(await attempt()).toEqual([false, false, false]);
  expect(await stored()).toBe(mutex.identifier);
});

it("the undo of a failed attempt does not delete the lock of another task", async () => {
  const { send, client } = createClient();
  send.mockImplementationOnce(() => sleep(100).then(() => Promise.reject(new Error("lost"))));
  const mutex = new Mutex(client, "a", ONCE);
  const [first, second] = await Promise.allSettled([mutex.tryAcquire(), mutex.tryAcquire()]);
  expect([first, second]).toMatchObject([{ reason: new Error("lost") }, { value: true }]);
  await sleep(100);
  expect(await stored()).toBe(mutex.identifier);
});

it("an undo that is delayed does not delete the next lock", async () => {
  const { run, send, client } = createClient();
  send.mockRejectedValueOnce(new Error("lost"));
  send.mockImplementationOnce((...args) => sleep(100).then(() => run(...args)));
  const mutex = new Mutex(client, "a", ONCE);
  await expect(mutex.acquire()).rejects.toThrow("lost");
  await mutex.acquire();
  await sleep(200);
  expect(await stored()).toBe(mutex.identifier);
});

it("an attempt that the driver sends twice gets the lock", async () => {
  const { run, send, client } = createClient();
  send.mockImplementationOnce((...args) => run(...args).then(() => run(...args)));
  expect(await new Mutex(client, "a", ONCE).tryAcquire()).toBe(true);
});

it("a task does not get in while the release of another task fails", async () => {
  const { send, client } = createClient();
  const mutex = new Mutex(client, "a", ONCE);
  await mutex.acquire();
  send.mockRejectedValueOnce(new Error("lost"));
  const results = await Promise.allSettled([mutex.release(), mutex.tryAcquire()]);
  expect(results).toMatchObject([{ reason: new Error("lost") }, { value: false }]);
});

it("a mutex leaves the lock alone that another object holds with its identifier", async () => {
  const { send, client } = createClient();
  const mutex = new Mutex(client, "a", ONCE);
  await new Mutex(client, "a", { identifier: mutex.identifier }).acquire();
  expect(await mutex.tryAcquire()).toBe(false);
  send.mockRejectedValueOnce(new Error("lost"));
  await expect(mutex.acquire()).rejects.toThrow("lost");
  await sleep(100);
  expect(await stored()).toBe(mutex.identifier);
});
