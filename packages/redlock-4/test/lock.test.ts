import { expect, it } from "vitest";
import { finish, sleep, useFakeTime } from "../../drop-in/test/fake-time.ts";
import { createThreeClients, MemoryClient } from "../../drop-in/test/memory-client.ts";
import Redlock from "../src/index.ts";

useFakeTime();

const NOT_RELEASED = 'Unable to fully release the lock on resource "a".';

it("a lock counts the attempts that it has taken, and those that were left", async () => {
  const client = new MemoryClient();
  client.set("a", "other");
  setTimeout(() => client.server.flush(), 300);
  const redlock = new Redlock([client], { retryCount: 7, retryJitter: 0 });
  expect(await finish(redlock.lock("a", 1_000))).toMatchObject({
    attempts: 3,
    attemptsRemaining: 4,
  });
});

it("a lock on nothing lasts for its TTL, and sends no command", async () => {
  const client = new MemoryClient();
  const lock = await finish(new Redlock([client]).lock([], 1_000));
  expect(lock).toMatchObject({ expiration: 1_000, attempts: 1, attemptsRemaining: 9 });
  await finish(lock.unlock());
  expect(client.sentAtMs()).toEqual([]);
});

it("a lock keeps its resources if the program changes its array afterwards", async () => {
  const client = new MemoryClient();
  const resources = ["a", "a", "b"];
  const lock = await finish(new Redlock([client]).lock(resources, 1_000));
  resources.length = 0;
  await finish(lock.unlock());
  expect(client.keys()).toEqual([]);
});

it("an extension never shortens a lock", async () => {
  const lock = await finish(new Redlock([new MemoryClient()]).lock("a", 10_000));
  expect((await finish(lock.extend(1_000))).expiration).toBe(9_898);
});

it("a lock whose time has passed is not extended", async () => {
  const client = new MemoryClient();
  const lock = await finish(new Redlock([client]).lock("a", 1_000));
  await finish(sleep(lock.expiration + 1));
  await expect(finish(lock.extend(1_000))).rejects.toThrow(
    'Cannot extend lock on resource "a" because the lock has already expired.',
  );
});

it("a lock from another process that is released during its extension has no time left", async () => {
  const redlock = new Redlock([new MemoryClient()]);
  const { value, expiration } = await finish(redlock.lock("a", 10_000));
  const lock = new Redlock.Lock(redlock, "a", value, expiration, 1);
  await finish(Promise.all([lock.extend(10_000), lock.unlock()]));
  expect(lock.expiration).toBe(0);
});

it("a plain copy of a lock can be extended and released, also with one resource as a string", async () => {
  const client = new MemoryClient();
  const redlock = new Redlock([client]);
  const copy = { ...(await finish(redlock.lock("job", 10_000))), resource: "job" } as Redlock.Lock;
  await finish(redlock.extend(copy, 20_000));
  await finish(redlock.unlock(copy));
  expect(client.keys()).toEqual([]);
});

it("a release fails as soon as a majority has failed, and the lock has no time left", async () => {
  const clients = createThreeClients();
  const lock = await finish(new Redlock(clients).lock("a", 10_000));
  clients[0].server.hang();
  for (const client of clients.slice(1)) client.server.kill();
  await expect(finish(lock.unlock())).rejects.toThrow(NOT_RELEASED);
  expect(performance.now()).toBe(0);
  expect(lock.expiration).toBe(0);
});

it("a release fails as soon as one of two servers has failed", async () => {
  const clients = [new MemoryClient(), new MemoryClient()] as const;
  const lock = await finish(new Redlock([...clients]).lock("a", 10_000));
  clients[0].server.hang();
  clients[1].server.kill();
  await expect(finish(lock.unlock())).rejects.toThrow(NOT_RELEASED);
  expect(performance.now()).toBe(0);
});

it("a release succeeds although a minority fails", async () => {
  const clients = createThreeClients();
  const lock = await finish(new Redlock(clients).lock("a", 10_000));
  clients[0].server.kill();
  await expect(finish(lock.unlock())).resolves.toBeUndefined();
});

it("a release fails if only a minority has certainly had the lock", async () => {
  const clients = createThreeClients();
  const lock = await finish(new Redlock(clients).lock("a", 10_000));
  clients[0].server.kill();
  clients[1].server.flush();
  await expect(finish(lock.unlock())).rejects.toThrow(NOT_RELEASED);
});

it("a Redlock uses the clients that the program puts into its array later", async () => {
  const [old, current] = createThreeClients();
  const clients = [old];
  const redlock = new Redlock(clients);
  clients[0] = current;
  await finish(redlock.lock("a", 10_000));
  expect([old.keys(), current.keys()]).toEqual([[], ["a"]]);
});

it("a LockError that a program creates has the message of redlock 4", () => {
  expect(new Redlock.LockError().message).toBe("Failed to lock the resource.");
});
