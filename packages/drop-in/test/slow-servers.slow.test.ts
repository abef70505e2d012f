import { setTimeout as sleep } from "node:timers/promises";
import { outcome } from "@redlatch/test-servers";
import { it } from "vitest";
import { Mutex, Semaphore } from "../../redis-semaphore/src/index.ts";
import Redlock from "../../redlock/src/index.ts";
import { startServer } from "./start-server.ts";
import { subjects } from "./subjects.ts";

const redundant = subjects.filter(({ mostServers }) => mostServers > 1);

it.concurrent.for([
  ["one attempt waits for more than half of the TTL", 6_000, 3_300, 0],
  ["retries outlast a stall of several TTLs", 2_400, 7_500, 10],
] as const)("%s", async ([, ttlMs, stallMs, retries], test) => {
  const { server, client } = await startServer(test);
  await server.hang();
  const locks = Promise.all(subjects.map(({ name, ours }) => ours([client], ttlMs, retries)(name)));
  await Promise.race([locks, sleep(stallMs)]);
  await server.resume();
  await locks;
  const keys = subjects.map(({ keyPrefix, name }) => keyPrefix + name);
  test.expect(await client.exists(keys)).toBe(keys.length);
});

it.concurrent("a lock that expires before the reply arrives is refused", async (test) => {
  const { proxy, client } = await startServer(test);
  proxy.delay(600);
  const locks = subjects.map(({ name, ours }) => outcome(ours([client], 500)(name), 20_000));
  for (const lock of await Promise.all(locks)) test.expect(lock).toBeInstanceOf(Error);
});

it.concurrent("a lock that was slow to acquire is renewed in time", async (test) => {
  const { server, client } = await startServer(test);
  const options = { lockTimeout: 8_000, onLockLost: () => {} };
  const locks = [new Mutex(client, "a", options), new Semaphore(client, "a", 1, options)];
  await server.hang();
  const end = sleep(8_500);
  const isAborted = new Redlock([client]).using(["a"], 8_000, (signal) =>
    end.then(() => signal.aborted),
  );
  const resumed = sleep(6_100).then(() => server.resume());
  await Promise.all([resumed, ...locks.map((lock) => lock.acquire())]);
  test.expect(await isAborted).toBe(false);
  test.expect(locks.map((lock) => lock.isAcquired)).toEqual([true, true]);
  await Promise.all(locks.map((lock) => lock.release()));
});

it.concurrent("`using` survives an outage of most of its duration, even without retries", async (test) => {
  const { proxy, client } = await startServer(test, false);
  const redlock = new Redlock([client], { retryCount: 0 });
  await redlock.using(["a"], 8_000, async (signal) => {
    await proxy.refuse();
    await sleep(6_100);
    await proxy.listen();
    await sleep(2_200);
    test.expect(signal.aborted).toBe(false);
  });
});

it.concurrent("redlock 5 retries a release until the client has reconnected", async (test) => {
  const { proxy, client } = await startServer(test, false);
  const lock = await new Redlock([client], { retryCount: 100 }).acquire(["a"], 60_000);
  await proxy.refuse();
  await test.expect.poll(() => client.status).not.toBe("ready");
  const [{ attempts }] = await Promise.all([lock.release(), sleep(100).then(() => proxy.listen())]);
  test.expect(attempts.length).toBeGreaterThan(1);
  test.expect(await client.exists("a")).toBe(0);
});

it.concurrent("a minority that hangs blocks neither a refusal nor another process' lock", async (test) => {
  const setups = await Promise.all([1, 2, 3].map(() => startServer(test)));
  const clients = setups.map(({ client }) => client);
  await setups[0]!.server.hang();
  const programs = redundant.map(async ({ name, keyPrefix, ours }) => {
    const acquire = ours(clients, 120_000, 1);
    const copy = (await acquire(name)).copy();
    await copy.extend();
    await test.expect(acquire(name)).rejects.toThrow();
    // Now the two servers that answer disagree, and an attempt ends with its TTL.
    await clients[1]!.del(keyPrefix + name);
    await test.expect(ours(clients, 3_000)(name)).rejects.toThrow();
    // redlock needs the third vote, as it reports a lost lock.
    if (!name.startsWith("redlock")) await copy.release();
  });
  const results = await Promise.all(programs.map((program) => outcome(program, 20_000)));
  test.expect(results).toEqual(programs.map(() => undefined));
});

it.concurrent("a slow server decides if the others disagree", async (test) => {
  const setups = await Promise.all([1, 2, 3].map(() => startServer(test)));
  const clients = setups.map(({ client }) => client);
  const [slow, other] = [setups[0]!.server, clients[1]!];
  const programs = await Promise.all(
    redundant.map(async ({ name, keyPrefix, ours }) => {
      const acquire = ours(clients, 120_000);
      const held = await acquire(`held ${name}`);
      await ours([other], 120_000)(name);
      for (const client of clients)
        await test.expect.poll(() => client.exists(`${keyPrefix}held ${name}`)).toBe(1);
      await other.del(`${keyPrefix}held ${name}`);
      return () => Promise.all([acquire(name), held.extend()]);
    }),
  );
  await slow.hang();
  // Long enough for the core to stop asking that server.
  const resumed = sleep(4_500).then(() => slow.resume());
  await Promise.all([resumed, ...programs.map((program) => program())]);
});

it.concurrent("a split vote is won when the competitor gives way, although the third server hangs", async (test) => {
  const setups = await Promise.all([1, 2, 3].map(() => startServer(test)));
  const clients = setups.map(({ client }) => client);
  await setups[0]!.server.hang();
  const programs = redundant.map(async ({ name, ours }) => {
    const competitor = await ours([clients[1]!], 120_000)(name);
    await Promise.all([ours(clients, 120_000)(name), sleep(1_500).then(competitor.release)]);
  });
  await Promise.all(programs);
});

it.concurrent("a short lock that was extended waits for as long as it now lasts", async (test) => {
  const { server, client } = await startServer(test);
  const redlock = new Redlock([client], { retryCount: 0 });
  const acquire = async (name: string) => (await redlock.acquire([name], 2_000)).extend(60_000);
  const [a, b] = await Promise.all([acquire("a"), acquire("b")]);
  await server.hang();
  await Promise.all([a.extend(60_000), b.release(), sleep(2_500).then(() => server.resume())]);
  test.expect(await client.keys("*")).toEqual(["a"]);
});

it("15,000 free locks are granted at the same time", async (test) => {
  const { client } = await startServer(test);
  const redlock = new Redlock([client], { retryCount: 0 });
  await redlock.acquire(["loads the script"], 60_000);
  await Promise.all(
    Array.from({ length: 15_000 }, (_, job) => redlock.acquire([`${job}`], 60_000)),
  );
  test.expect(await client.dbsize()).toBe(15_001);
});
