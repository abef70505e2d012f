import { expect, it, vi } from "vitest";
import { finish, useFakeTime } from "../../drop-in/test/fake-time.ts";
import { createThreeClients, MemoryClient } from "../../drop-in/test/memory-client.ts";
import Redlock, { ExecutionError, Lock, ResourceLockedError } from "../src/index.ts";

useFakeTime();

function setUp() {
  const clients = createThreeClients();
  return { clients, redlock: new Redlock(clients, { retryCount: 0 }) };
}

it("the stats and the event `error` say what each client has answered", async () => {
  const clients = [...createThreeClients(), new MemoryClient(), new MemoryClient()] as const;
  clients[0].failing = /ACQUIRE/;
  clients[2].set("a", "other");
  const redlock = new Redlock(clients);
  const onError = vi.fn();
  redlock.on("error", onError);
  const { attempts } = await finish(redlock.acquire(["a"], 10_000));
  expect(attempts).toHaveLength(1);
  const { votesFor, votesAgainst, ...sizes } = await attempts[0]!;
  const toIndex = (client: unknown) => clients.indexOf(client as MemoryClient);
  expect(sizes).toEqual({ membershipSize: 5, quorumSize: 3 });
  expect([...votesFor].map(toIndex)).toEqual([1, 3, 4]);
  expect([...votesAgainst].map(([client, error]) => [toIndex(client), `${error}`])).toEqual([
    [0, "Error: MUTEX_ACQUIRE has failed"],
    [2, "ResourceLockedError: The operation was applied to: 0 of the 1 requested resources."],
  ]);
  expect(onError.mock.calls.flat()).toEqual([...votesAgainst.values()]);
});

it("a lock has the stats of each attempt of its acquisition or its extension", async () => {
  const client = new MemoryClient();
  const redlock = new Redlock([client]);
  const countGrants = async ({ attempts }: Lock) =>
    (await Promise.all(attempts)).map(({ votesFor }) => votesFor.size);
  client.set("a", "other");
  setTimeout(() => client.server.flush(), 50);
  const lock = await finish(redlock.acquire(["a"], 10_000));
  expect(await countGrants(lock)).toEqual([0, 1]);
  expect(await countGrants(await finish(lock.extend(10_000)))).toEqual([1]);
});

it("an extension of a lost lock rejects at once, and not as if the lock were only busy", async () => {
  const client = new MemoryClient();
  const lock = await finish(new Redlock([client]).acquire(["a"], 10_000));
  client.set("a", "other");
  const error = await finish(lock.extend(10_000)).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(ExecutionError);
  expect(error).not.toBeInstanceOf(ResourceLockedError);
  expect(error.attempts).toHaveLength(1);
});

it("a lock whose extension has failed keeps its expiration, and can be extended later", async () => {
  const { clients, redlock } = setUp();
  const lock = await finish(redlock.acquire(["a"], 10_000));
  for (const client of clients) client.failing = /./;
  await expect(finish(lock.extend(20_000))).rejects.toThrow(ExecutionError);
  expect(lock.expiration).toBe(9_898);
  for (const client of clients) client.failing = undefined;
  expect((await finish(lock.extend(20_000))).expiration).toBe(19_798);
});

it("an extension never shortens a lock", async () => {
  const lock = await finish(setUp().redlock.acquire(["a"], 10_000));
  const extended = await finish(lock.extend(1_000));
  expect((await finish(extended.extend(1_000))).expiration).toBe(9_898);
});

it("a lock from another process that is released during its extension has no time left", async () => {
  const { redlock } = setUp();
  const { value, expiration } = await finish(redlock.acquire(["a"], 10_000));
  const lock = new Lock(redlock, ["a"], value, [], expiration);
  const [extended] = await finish(Promise.all([lock.extend(10_000), lock.release()]));
  expect(extended.expiration).toBe(0);
});

it("a plain copy of a lock can be extended and released", async () => {
  const { clients, redlock } = setUp();
  const lock = await finish(redlock.acquire(["a"], 10_000));
  const extended = await finish(redlock.extend({ ...lock } as Lock, 20_000));
  await finish(redlock.release({ ...extended } as Lock));
  expect(clients[0].keys()).toEqual([]);
});

it("a release of a lost lock rejects without retries, and not as if the lock were only busy", async () => {
  const { clients, redlock } = setUp();
  const lock = await finish(redlock.acquire(["a"], 10_000));
  for (const client of clients) client.set("a", "other");
  const error = await finish(redlock.release(lock, { retryCount: -1 })).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(ExecutionError);
  expect(error).not.toBeInstanceOf(ResourceLockedError);
  expect(error).toMatchObject({ attempts: { length: 1 }, cause: { code: "LEASE_LOST" } });
});

it("a release whose replies arrive after the lock's expiration succeeds in a retry", async () => {
  const { clients, redlock } = setUp();
  const lock = await finish(redlock.acquire(["a"], 1_000));
  for (const client of clients) client.delayMs = 1_500;
  const { attempts } = await finish(redlock.release(lock, { retryCount: 3 }));
  expect(attempts.length).toBeGreaterThan(1);
});

it("a lock on nothing lasts for its duration, and sends no command", async () => {
  const { clients, redlock } = setUp();
  const lock = await redlock.acquire([], 1_000);
  expect(lock.expiration).toBe(1_000);
  const extended = await lock.extend(5_000);
  expect(extended.expiration).toBe(5_000);
  expect(await finish(extended.release())).toEqual({ attempts: [] });
  expect(extended.expiration).toBe(0);
  expect(clients[0].sentAtMs()).toEqual([]);
});

it("`quit` rejects if a client cannot quit", async () => {
  const { clients, redlock } = setUp();
  clients[1].quit = () => Promise.reject(new Error("Connection is closed."));
  await expect(finish(redlock.quit())).rejects.toThrow("Connection is closed.");
});
