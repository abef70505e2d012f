import { type LockOptions, Mutex, Semaphore } from "@redlatch/redis-semaphore";
import { describe, expect, it, vi } from "vitest";
import { lose, type Route, run, Server, sleep, useFakeTimers } from "../outage.ts";

// The server poses as a pool of connections: one command is slow or lost, and later ones overtake it.

const delay =
  (ms: number): Route =>
  (execute) =>
    sleep(ms).then(execute);
const loseReply: Route = (execute) => execute().then(() => lose(execute));

describe.each([
  { name: "Mutex", create: (pool: Server, options: LockOptions) => new Mutex(pool, "a", options) },
  {
    name: "Semaphore",
    create: (pool: Server, options: LockOptions) => new Semaphore(pool, "a", 1, options),
  },
])("a $name of the replacement for redis-semaphore", ({ create }) => {
  function setUp(options: LockOptions = {}) {
    useFakeTimers();
    const pool = new Server("pool");
    const lock = create(pool, { retryInterval: 500, acquireTimeout: 30_000, ...options });
    const routeNext = (route: Route) => {
      pool.route = (execute) => {
        pool.route = undefined;
        return route(execute);
      };
    };
    const isFree = () => run(create(pool, { acquireAttemptsLimit: 1 }).tryAcquire());
    return { pool, lock, routeNext, isFree };
  }

  it.each([
    { delayMs: 100, options: {} },
    { delayMs: 9_000, options: {} },
    { delayMs: 60_000, options: {} },
    { delayMs: 100, options: { identifier: "job" } },
    { delayMs: 9_000, options: { identifier: "job" } },
  ])(
    "keeps its next lock if a release takes $delayMs ms, with $options",
    async ({ delayMs, options }) => {
      const { pool, lock, routeNext, isFree } = setUp(options);
      await run(lock.acquire());
      // Otherwise the old lock would keep the next one out until the release arrives.
      pool.memory.flush();
      routeNext(delay(delayMs));
      await run(Promise.all([lock.release(), lock.acquire(), sleep(delayMs + 10)]));
      expect(await isFree()).toBe(false);
    },
  );

  it("keeps its next lock if a refresh of the last one takes a minute", async () => {
    const { lock, routeNext, isFree } = setUp({ identifier: "job" });
    await run(lock.acquire());
    routeNext(delay(60_000));
    await run(sleep(4_500));
    await run(lock.release());
    await run(lock.acquire());
    await run(sleep(60_000));
    expect(await isFree()).toBe(false);
  });

  it("gets its next lock within about a second if a refresh was lost", async () => {
    const { lock, routeNext } = setUp({ identifier: "job" });
    await run(lock.acquire());
    routeNext(lose);
    await run(sleep(4_500));
    await run(lock.release());
    const startMs = Date.now();
    await run(lock.acquire());
    expect(Date.now() - startMs).toBeLessThan(1_100);
  });

  it("can pass its next lock on if the reply to a release was lost", async () => {
    const { pool, lock, routeNext } = setUp({ identifierSuffix: "worker" });
    await run(lock.acquire());
    routeNext(loseReply);
    await run(lock.release());
    await run(lock.acquire());
    const { identifier } = lock;
    expect(identifier).toMatch(/-worker$/);
    expect(await run(create(pool, { identifier, acquiredExternally: true }).tryAcquire())).toBe(
      true,
    );
  });

  it("keeps an identifier that the program has read", async () => {
    const { lock, routeNext } = setUp();
    await run(lock.acquire());
    const { identifier } = lock;
    routeNext(loseReply);
    await run(lock.release());
    await run(lock.acquire());
    expect(lock.identifier).toBe(identifier);
  });

  it("reports the loss if a release with a chosen identifier takes longer than lockTimeout", async () => {
    const onLockLost = vi.fn();
    const { lock, routeNext } = setUp({ identifier: "job", onLockLost });
    await run(lock.acquire());
    routeNext(delay(12_000));
    await run(lock.release());
    await run(lock.acquire());
    await run(sleep(6_000));
    expect(onLockLost).toHaveBeenCalledOnce();
  });

  it("is not kept out by its own attempt that arrives while it goes on polling", async () => {
    const { pool, lock, routeNext } = setUp();
    await run(create(pool, { lockTimeout: 12_100, refreshInterval: 0 }).acquire());
    const startMs = Date.now();
    routeNext(delay(12_150));
    await run(lock.acquire());
    expect(Date.now() - startMs).toBeLessThan(13_000);
  });

  it("undoes an attempt that arrives long after its timeout", async () => {
    const { lock, routeNext, isFree } = setUp({ acquireAttemptsLimit: 1 });
    await run(lock.acquire().then(() => lock.release()));
    routeNext(delay(15_000));
    await expect(run(lock.acquire())).rejects.toThrow("no answer");
    await run(sleep(5_100));
    expect(await isFree()).toBe(true);
  });
});
