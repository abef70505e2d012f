import { expect, it } from "vitest";
import { finish, fixRandom, useFakeTime } from "../../drop-in/test/fake-time.ts";
import { MemoryClient } from "../../drop-in/test/memory-client.ts";
import Redlock from "../src/index.ts";

useFakeTime();

const RETRIES = { retryCount: 2, retryDelay: 100, retryJitter: 40 };
const OTHERS = { retryCount: 5, retryDelay: 7, retryJitter: 0 };
const UNSET = { retryCount: NaN, retryDelay: NaN, retryJitter: undefined };

it("the options have the defaults of redlock 4", () => {
  expect(new Redlock([new MemoryClient()], null)).toMatchObject({
    driftFactor: 0.01,
    retryCount: 10,
    retryDelay: 200,
    retryJitter: 100,
  });
});

it.each<[string, Redlock.Options, (redlock: Redlock) => PromiseLike<unknown>]>([
  ["the constructor", RETRIES, (redlock) => redlock.lock("a", 1_000)],
  ["its properties", OTHERS, (redlock) => Object.assign(redlock, RETRIES).acquire("a", 1_000)],
  ["`lockWithOptions`", OTHERS, (redlock) => redlock.lockWithOptions("a", 1_000, RETRIES)],
  ["`acquireWithOptions`", OTHERS, (redlock) => redlock.acquireWithOptions("a", 1_000, RETRIES)],
  [
    "the constructor in place of NaN",
    RETRIES,
    (redlock) => redlock.lockWithOptions("a", 1_000, UNSET),
  ],
])("a Redlock retries with the options of %s", async (_, options, lock) => {
  fixRandom(0.75);
  const client = new MemoryClient();
  client.set("a", "other");
  await expect(finish(lock(new Redlock([client], options)))).rejects.toMatchObject({
    attempts: 3,
    cause: { code: "RESOURCE_HELD" },
  });
  expect(client.sentAtMs()).toEqual([0, 120, 240]);
});

it("an extension retries with the options of its Redlock, and then leaves the expiration", async () => {
  fixRandom(0.75);
  const client = new MemoryClient();
  const lock = await finish(new Redlock([client], RETRIES).lock("a", 10_000));
  client.failing = /EXTEND/;
  await expect(finish(lock.extend(20_000))).rejects.toMatchObject({
    message: 'Exceeded 2 attempts to lock the resource "a".',
    attempts: 3,
  });
  expect(performance.now()).toBe(240);
  expect(lock.expiration).toBe(9_898);
});

it("the driftFactor of the constructor or the call shortens a lock's expiration", async () => {
  const redlock = new Redlock([new MemoryClient()], { driftFactor: 0.1 });
  const lock = await finish(redlock.lock("a", 1_000));
  expect(lock.expiration).toBe(898);
  expect((await finish(lock.extend(2_000))).expiration).toBe(1_798);
  const other = await finish(redlock.lockWithOptions("b", 1_000, { driftFactor: 0.2 }));
  expect(other.expiration).toBe(798);
});

it.each([
  [1, 10],
  [100.2, 101],
])("a TTL of %d counts as %i ms, also in an extension", async (ttl, ttlMs) => {
  const client = new MemoryClient();
  const redlock = new Redlock([client]);
  await finish(redlock.lock("a", ttl));
  await finish(redlock.lock("b", 10).then((lock) => lock.extend(ttl)));
  expect([client.remainingMs("a"), client.remainingMs("b")]).toEqual([ttlMs, ttlMs]);
});

it.each(["lockScript", "unlockScript", "extendScript"])("the option %s is refused", (name) => {
  expect(() => new Redlock([new MemoryClient()], { [name]: "return 1" })).toThrow("custom scripts");
});
