import { expect, it, vi } from "vitest";
import { finish, useFakeTime } from "../../drop-in/test/fake-time.ts";
import { createThreeClients, MemoryClient } from "../../drop-in/test/memory-client.ts";
import { MultiSemaphore, RedlockSemaphore, Semaphore } from "../src/index.ts";

useFakeTime();

const ONCE = { acquireAttemptsLimit: 1, refreshInterval: 0 };

const listMembers = (client: MemoryClient, key = "semaphore:a") =>
  client.server.execute(["ZRANGE", key, "0", "-1"]);

/** Adds a member as redis-semaphore does. */
const addMember = (client: MemoryClient, name: string) =>
  client.server.execute(["ZADD", "semaphore:a", `${Date.now()}`, name]);

it.each([
  ["a", undefined, "{semaphore:a}:timeouts"],
  ["a", "shop:", "{shop:semaphore:a}:timeouts"],
  ["{cart}:a", undefined, "semaphore:{cart}:a:timeouts"],
  ["a", "{shop}:", "semaphore:a:timeouts"],
])(
  "the semaphore %s with the keyPrefix %s has its timeouts in %s",
  async (key, keyPrefix, timeouts) => {
    const client = Object.assign(new MemoryClient(), { options: { keyPrefix } });
    await finish(new RedlockSemaphore([client], key, 1).acquire());
    expect(client.keys().sort()).toEqual([`semaphore:${key}`, timeouts].sort());
  },
);

it("a semaphore on one server takes one command", async () => {
  const client = new MemoryClient();
  await finish(new Semaphore(client, "a", 1).acquire());
  expect(client.sentAtMs()).toHaveLength(1);
});

it("each member expires after its own lockTimeout, and both keys after the longest", async () => {
  const client = new MemoryClient();
  const acquire = (identifier: string, lockTimeout: number) =>
    finish(new Semaphore(client, "a", 2, { ...ONCE, identifier, lockTimeout }).tryAcquire());
  await acquire("long", 60_000);
  await acquire("short", 1_000);
  expect(client.keys().map((key) => client.remainingMs(key))).toEqual([60_000, 60_000]);
  await vi.advanceTimersByTimeAsync(999);
  expect(await acquire("next", 30_000)).toBe(false);
  await vi.advanceTimersByTimeAsync(1);
  expect(await acquire("next", 30_000)).toBe(true);
  expect(listMembers(client)).toEqual(["long", "next"]);
  expect(listMembers(client, "{semaphore:a}:timeouts")).toEqual(["next", "long"]);
});

it("a holder gets all its permits or none", async () => {
  const client = new MemoryClient();
  const acquire = (permits: number) =>
    finish(new MultiSemaphore(client, "a", 5, permits, ONCE).tryAcquire());
  expect([await acquire(3), await acquire(3), await acquire(2)]).toEqual([true, false, true]);
});

it("a member that has expired is not taken over, although its key lives on", async () => {
  const client = new MemoryClient();
  const options = { ...ONCE, identifier: "job", lockTimeout: 1_000 };
  await finish(new Semaphore(client, "a", 2, ONCE).acquire());
  await finish(new Semaphore(client, "a", 2, options).acquire());
  await vi.advanceTimersByTimeAsync(1_000);
  const late = new Semaphore(client, "a", 2, { ...options, acquiredExternally: true });
  expect(await finish(late.tryAcquire())).toBe(false);
});

it("a holder withdraws at once if a majority shows that there are too many", async () => {
  const clients = createThreeClients();
  addMember(clients[0], "one");
  addMember(clients[1], "another");
  clients[2].server.kill();
  expect(await finish(new RedlockSemaphore(clients, "a", 2, ONCE).tryAcquire())).toBe(false);
  expect([listMembers(clients[0]), listMembers(clients[1])]).toEqual([["one"], ["another"]]);
  expect(performance.now()).toBe(0);
});

it("a holder waits for a slow server, which may show that the other members hold nothing", async () => {
  const clients = createThreeClients();
  addMember(clients[0], "one");
  addMember(clients[1], "another");
  clients[2].delayMs = 100;
  expect(await finish(new RedlockSemaphore(clients, "a", 2, ONCE).tryAcquire())).toBe(true);
});

it("a holder withdraws if only a minority lists its members", async () => {
  const clients = createThreeClients();
  for (const client of clients.slice(1)) client.failing = /LIST/;
  expect(await finish(new RedlockSemaphore(clients, "a", 2, ONCE).tryAcquire())).toBe(false);
  expect(clients.flatMap((client) => client.keys())).toEqual([]);
});

it("a holder withdraws if its time is over when the lists arrive", async () => {
  const clients = createThreeClients();
  for (const client of clients) client.delayMs = 495;
  const semaphore = new RedlockSemaphore(clients, "a", 2, { ...ONCE, lockTimeout: 1_000 });
  expect(await finish(semaphore.tryAcquire())).toBe(false);
  expect(clients.flatMap((client) => client.keys())).toEqual([]);
});
