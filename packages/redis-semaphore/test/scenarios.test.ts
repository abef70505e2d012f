import { setTimeout as sleep } from "node:timers/promises";
import { outcome, pollUntil } from "@redlatch/test-servers";
import type { Redis } from "ioredis";
import RedisMock from "ioredis-mock";
import type { LockOptions, Mutex } from "original";
import { describe, expect, it, vi } from "vitest";
import { type AnyLock, libraries } from "./libraries.ts";
import { useServers } from "./servers.ts";

// Programs as people write them for redis-semaphore, and what its documentation says. They run with the original
// package and with ours. improvements.slow.test.ts has the differences.

const servers = useServers();

/** Short, so that tests see locks expire, but long enough for a busy machine. */
const SHORT_MS = 2_000;
const HASTY: LockOptions = { acquireTimeout: 100 };

type Create = (options?: LockOptions, key?: string) => AnyLock;

interface Kind {
  readonly kind: string;
  readonly create: Create;
}

describe.each(libraries)("$name", ({ library }) => {
  const {
    Mutex,
    Semaphore,
    MultiSemaphore,
    RedlockMutex,
    RedlockSemaphore,
    RedlockMultiSemaphore,
  } = library;

  const single = () => servers.clients[0] as Redis;
  /** The limits allow for one holder. */
  const kinds: readonly Kind[] = [
    {
      kind: "mutex",
      create: (options, key = "job") => new Mutex(single(), key, options),
    },
    {
      kind: "semaphore",
      create: (options, key = "job") => new Semaphore(single(), key, 1, options),
    },
    {
      kind: "multi-semaphore",
      create: (options, key = "job") => new MultiSemaphore(single(), key, 3, 2, options),
    },
    {
      kind: "redlock-mutex",
      create: (options, key = "job") => new RedlockMutex(servers.clients, key, options),
    },
    {
      kind: "redlock-semaphore",
      create: (options, key = "job") => new RedlockSemaphore(servers.clients, key, 1, options),
    },
    {
      kind: "redlock-multi-semaphore",
      create: (options, key = "job") =>
        new RedlockMultiSemaphore(servers.clients, key, 3, 2, options),
    },
  ];

  describe.each(kinds)("$kind", ({ kind, create }) => {
    const key = `${kind.endsWith("mutex") ? "mutex" : "semaphore"}:job`;

    it("keeps others out until it is released", async () => {
      const first = create();
      const second = create(HASTY);
      expect(first.isAcquired).toBe(false);
      await first.acquire();
      expect(first.isAcquired).toBe(true);
      expect(await second.tryAcquire()).toBe(false);
      expect(second.isAcquired).toBe(false);
      await first.release();
      expect(first.isAcquired).toBe(false);
      expect(await second.tryAcquire()).toBe(true);
      await second.release();
    });

    it("can be acquired again after its release", async () => {
      const lock = create();
      for (let round = 0; round < 3; round++) {
        await lock.acquire();
        await lock.release();
      }
      expect(await create(HASTY).tryAcquire()).toBe(true);
    });

    it("waits for a lock that is released soon", async () => {
      const first = create();
      await first.acquire();
      const waiting = create().acquire();
      await sleep(50);
      await first.release();
      expect(await outcome(waiting)).toBeUndefined();
    });

    it("throws a TimeoutError that names the lock", async () => {
      await create().acquire();
      const error = await outcome(create(HASTY).acquire());
      expect(error).toBeInstanceOf(library.TimeoutError);
      expect((error as Error).message).toBe(`Acquire ${kind} ${key} timeout`);
    });

    it("gives up after acquireAttemptsLimit", async () => {
      await create().acquire();
      expect(await outcome(create({ acquireAttemptsLimit: 1 }).tryAcquire(), 3_000)).toBe(false);
    });

    it("stops waiting when the signal aborts, with its reason", async () => {
      await create().acquire();
      const controller = new AbortController();
      const waiting = create().acquire(controller.signal);
      const reason = new Error("the request was closed");
      setTimeout(() => controller.abort(reason), 50);
      expect(await outcome(waiting)).toBe(reason);
      expect(await outcome(create().tryAcquire(AbortSignal.abort(reason)))).toBe(reason);
    });

    it("reports its loss to onLockLost, with the lock as this", async () => {
      const losses: unknown[] = [];
      const lock = create({
        refreshInterval: 50,
        onLockLost(error) {
          losses.push([this === lock, lock.isAcquired, error.message]);
          expect(error).toBeInstanceOf(library.LostLockError);
        },
      });
      await lock.acquire();
      await Promise.all(servers.clients.map((client) => client.del(key)));
      await pollUntil("the loss is reported", () => losses.length > 0);
      expect(losses).toEqual([[true, false, `Lost ${kind} for key ${key}`]]);
      await lock.release();
    });

    it("hands over to another process by its identifier", async () => {
      const scheduler = create({ lockTimeout: 60_000, refreshInterval: 0 });
      await scheduler.acquire();
      const message = JSON.stringify({ identifier: scheduler.identifier });

      const { identifier } = JSON.parse(message);
      const worker = create({ identifier, acquiredExternally: true, lockTimeout: SHORT_MS });
      await worker.acquire();
      expect(worker.isAcquired).toBe(true);
      expect(await create(HASTY).tryAcquire()).toBe(false);
      await worker.release();
      expect(await create(HASTY).tryAcquire()).toBe(true);
    });

    it("a hand-over fails if the lock is no longer held", async () => {
      const late = create({ identifier: "gone", acquiredExternally: true });
      expect(await late.tryAcquire()).toBe(false);
      expect(await outcome(late.acquire())).toBeInstanceOf(library.TimeoutError);
    });

    it("can be released by a process that knows only its identifier", async () => {
      const { identifier } = await acquired(create({ refreshInterval: 0 }));
      await create({ externallyAcquiredIdentifier: identifier }).release();
      expect(await create(HASTY).tryAcquire()).toBe(true);
    });

    it("release does nothing without a lock", async () => {
      const holder = await acquired(create());
      await create().release();
      await create(HASTY).tryAcquire();
      await create().release();
      expect(await create(HASTY).tryAcquire()).toBe(false);
      await holder.release();
      await holder.release();
    });

    it("leaves nothing on the servers", async () => {
      const lock = await acquired(create());
      await create(HASTY).tryAcquire();
      await lock.release();
      const keys = () => Promise.all(servers.clients.map((client) => client.keys("*")));
      await pollUntil("all keys are gone", async () => (await keys()).flat().length === 0);
    });
  });

  /** All kinds at the same time, because these tests wait for locks to expire. */
  const itOfEachKind = (name: string, test: (create: Create) => Promise<void>) =>
    it(`${name}, of each kind`, async () => {
      await Promise.all(
        kinds.map(({ kind, create }) => test((options) => create(options, `job of ${kind}`))),
      );
    });

  itOfEachKind("a lock lives on while it is refreshed", async (create) => {
    const lock = create({ lockTimeout: SHORT_MS, refreshInterval: SHORT_MS / 10 });
    await lock.acquire();
    await sleep(1.5 * SHORT_MS);
    expect(lock.isAcquired).toBe(true);
    expect(await create(HASTY).tryAcquire()).toBe(false);
  });

  itOfEachKind("a lock without refreshes expires in silence", async (create) => {
    const lost: Error[] = [];
    const onLockLost = (error: Error) => lost.push(error);
    await create({ lockTimeout: SHORT_MS, refreshInterval: 0, onLockLost }).acquire();
    expect(await create({ lockTimeout: SHORT_MS }).tryAcquire()).toBe(true);
    expect(lost).toEqual([]);
  });

  itOfEachKind("a lock expires after stopRefresh", async (create) => {
    const lock = create({ lockTimeout: SHORT_MS });
    await lock.acquire();
    lock.stopRefresh();
    const next = create({ lockTimeout: SHORT_MS, refreshInterval: SHORT_MS / 10 });
    expect(await next.tryAcquire()).toBe(true);
    await lock.release();
    expect(await create({ ...HASTY, lockTimeout: SHORT_MS }).tryAcquire()).toBe(false);
  });

  itOfEachKind("a hand-over can shorten a lock", async (create) => {
    const scheduler = create({ lockTimeout: 60_000, refreshInterval: 0 });
    await scheduler.acquire();
    const { identifier } = scheduler;
    const options = { identifier, acquiredExternally: true, refreshInterval: 0 } as const;
    await create({ ...options, lockTimeout: SHORT_MS }).acquire();
    expect(await create({ lockTimeout: SHORT_MS }).tryAcquire()).toBe(true);
  });

  it("keys and members have the documented form", async () => {
    const client = single();
    const mutex = await acquired(new Mutex(client, "a"));
    expect(await client.get("mutex:a")).toBe(mutex.identifier);
    const semaphore = await acquired(new Semaphore(client, "a", 3));
    const { identifier } = await acquired(new MultiSemaphore(client, "a", 3, 2));
    expect((await client.zrange("semaphore:a", 0, -1)).sort()).toEqual(
      [semaphore.identifier, `${identifier}_0`, `${identifier}_1`].sort(),
    );
    const ageMs = Date.now() - Number(await client.zscore("semaphore:a", semaphore.identifier));
    expect(Math.abs(ageMs)).toBeLessThan(5_000);
  });

  it("identifiers are UUIDs, or what the program chooses", () => {
    const client = single();
    const uuid = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/;
    expect(new Mutex(client, "a").identifier).toMatch(new RegExp(`${uuid.source}$`));
    expect(new Mutex(client, "a", { identifierSuffix: "worker" }).identifier).toMatch(
      new RegExp(`${uuid.source}-worker$`),
    );
    expect(new Mutex(client, "a", { identifier: "mine" }).identifier).toBe("mine");
  });

  it("two processes with the same identifier exclude each other", async () => {
    const client = single();
    const options = { identifier: "cleaner", ...HASTY };
    const first = await acquired(new Mutex(client, "a", options));
    expect(await new Mutex(client, "a", options).tryAcquire()).toBe(false);
    await acquired(new Semaphore(client, "a", 1, options));
    expect(await new Semaphore(client, "a", 1, options).tryAcquire()).toBe(false);
    expect(await client.get("mutex:a")).toBe("cleaner");
    expect(await client.zrange("semaphore:a", 0, -1)).toEqual(["cleaner"]);
    await first.release();
  });

  it("wrong arguments throw errors that programs know", () => {
    const client = single();
    const wrong = <Value>(value: unknown) => value as Value;
    const errors: [string, () => unknown][] = [
      ['"client" is required', () => new Mutex(wrong(null), "a")],
      ['"client" is required', () => new Semaphore(wrong(undefined), "a", 1)],
      ['"clients" array is required', () => new RedlockMutex(wrong(client), "a")],
      ['"clients" array is required', () => new RedlockSemaphore(wrong(null), "a", 1)],
      ['"key" is required', () => new Mutex(client, "")],
      ['"key" must be a string', () => new Mutex(client, wrong(7))],
      ['"limit" is required', () => new Semaphore(client, "a", 0)],
      ['"limit" must be a number', () => new RedlockSemaphore([client], "a", wrong("3"))],
      ['"permits" is required', () => new MultiSemaphore(client, "a", 3, 0)],
      ['"permits" must be a number', () => new MultiSemaphore(client, "a", 3, wrong("2"))],
      [
        "identifier must be not empty random string",
        () => new Mutex(client, "a", { identifier: "" }),
      ],
      [
        "acquiredExternally=true meanless without custom identifier",
        () => new Mutex(client, "a", { acquiredExternally: true }),
      ],
      [
        "Invalid usage. Use custom identifier and acquiredExternally: true",
        () => new Mutex(client, "a", { externallyAcquiredIdentifier: "x", identifier: "y" }),
      ],
    ];
    for (const [message, create] of errors) expect(create).toThrow(new Error(message));
  });

  it("the defaults are exported, and a program can change them", async () => {
    const { defaultTimeoutOptions } = library;
    expect(defaultTimeoutOptions).toEqual({
      lockTimeout: 10_000,
      acquireTimeout: 10_000,
      acquireAttemptsLimit: Number.POSITIVE_INFINITY,
      retryInterval: 10,
    });
    const client = single();
    await acquired(new Mutex(client, "a"));
    defaultTimeoutOptions.acquireTimeout = 50;
    try {
      expect(await outcome(new Mutex(client, "a").tryAcquire(), 3_000)).toBe(false);
    } finally {
      defaultTimeoutOptions.acquireTimeout = 10_000;
    }
  });

  it("a server out of reach: one client rejects with the driver's error, several say false", async () => {
    const closed = [0, 1, 2].map((server) => servers.connect(server));
    for (const client of closed) client.disconnect();
    const [client] = closed as [Redis];
    for (const lock of [new Mutex(client, "a", HASTY), new Semaphore(client, "a", 1, HASTY)]) {
      expect(await outcome(lock.tryAcquire())).toEqual(new Error("Connection is closed."));
      expect(await outcome(lock.acquire())).toEqual(new Error("Connection is closed."));
    }
    for (const lock of [
      new RedlockMutex(closed, "a", HASTY),
      new RedlockSemaphore(closed, "a", 1, HASTY),
      new RedlockMutex([client], "a", HASTY),
    ])
      expect(await outcome(lock.tryAcquire())).toBe(false);
  });

  it("one of three servers may be closed", async () => {
    servers.clients[2]?.disconnect();
    for (const create of [
      () => new RedlockMutex(servers.clients, "a", HASTY),
      () => new RedlockSemaphore(servers.clients, "a", 1, HASTY),
    ]) {
      const lock = await acquired(create());
      expect(await create().tryAcquire()).toBe(false);
      await lock.release();
      await acquired(create());
    }
  });

  it("works with ioredis-mock", async () => {
    const client = new RedisMock() as unknown as Redis;
    await client.flushall();
    const mutex = await acquired(new Mutex(client, "a"));
    expect(await new Mutex(client, "a", HASTY).tryAcquire()).toBe(false);
    await mutex.release();
    await acquired(new Mutex(client, "a"));
    const semaphore = await acquired(new Semaphore(client, "a", 1));
    expect(await new Semaphore(client, "a", 1, HASTY).tryAcquire()).toBe(false);
    await semaphore.release();
    await acquired(new MultiSemaphore(client, "a", 2, 2));
  });

  it("works with fake timers, which refresh the lock", async () => {
    const client = new RedisMock() as unknown as Redis;
    await client.flushall();
    vi.useFakeTimers({
      toFake: ["setTimeout", "setInterval", "clearTimeout", "clearInterval", "Date"],
    });
    try {
      const mutex = await acquired(new Mutex(client, "a", { onLockLost: () => {} }));
      await client.del("mutex:a");
      await vi.advanceTimersByTimeAsync(8_000);
      await pollUntil("the loss is noticed", () => !mutex.isAcquired);
    } finally {
      vi.useRealTimers();
    }
  });

  it("a release that has failed can be repeated", async () => {
    const client = servers.connect();
    for (const lock of [new Mutex(client, "a"), new Semaphore(client, "a", 1)]) {
      await acquired(lock);
      client.disconnect();
      expect(await outcome(lock.release())).toEqual(new Error("Connection is closed."));
      expect(lock.isAcquired).toBe(true);
      await client.connect();
      await lock.release();
      expect(lock.isAcquired).toBe(false);
    }
    expect(await single().keys("*")).toEqual([]);
  });

  it("a client's keyPrefix begins all keys", async () => {
    const client = servers.connect(0, { keyPrefix: "shop:" });
    await acquired(new Mutex(client, "a"));
    await acquired(new Semaphore(client, "a", 1));
    expect(await servers.clients[0]?.exists("shop:mutex:a", "shop:semaphore:a")).toBe(2);
  });

  it("a job worker runs at most two jobs at a time", async () => {
    const client = single();
    let running = 0;
    let most = 0;
    async function processJob(job: { id: number }): Promise<number> {
      const semaphore = new Semaphore(client, "converter", 2, { lockTimeout: 30_000 });
      await semaphore.acquire();
      try {
        most = Math.max(most, ++running);
        await sleep(20);
        return job.id;
      } finally {
        running--;
        await semaphore.release();
      }
    }
    const jobs = Array.from({ length: 8 }, (_, id) => ({ id }));
    expect(await Promise.all(jobs.map(processJob))).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
    expect(most).toBe(2);
  });

  it("a scheduled task runs on one of three instances", async () => {
    const runs: string[] = [];
    async function onSchedule(instance: string): Promise<void> {
      const mutex = new Mutex(servers.connect(), "nightly-report", {
        acquireAttemptsLimit: 1,
        refreshInterval: 0,
      });
      // Not released, so that an instance whose clock is late does not run it again.
      if (await mutex.tryAcquire()) runs.push(instance);
    }
    await Promise.all(["a", "b", "c"].map(onSchedule));
    expect(runs).toHaveLength(1);
  });

  it("a nested call adopts the lock of its caller, and leaves it to it", async () => {
    const outer = await acquired(new Mutex(single(), "a", { refreshInterval: 50 }));
    const { identifier } = outer;
    const inner = new Mutex(servers.connect(), "a", { identifier, acquiredExternally: true });
    await acquired(inner);
    inner.stopRefresh();
    await sleep(200);
    expect(outer.isAcquired).toBe(true);
    expect(await single().get("mutex:a")).toBe(identifier);
    await outer.release();
    expect(await single().exists("mutex:a")).toBe(0);
  });

  it("a long check renews its lock with an object of its own", async () => {
    const options = { lockTimeout: SHORT_MS, refreshInterval: 0 };
    const mutex = await acquired(new Mutex(single(), "a", options));
    const { identifier } = mutex;
    const renew = () =>
      new Mutex(single(), "a", { ...options, identifier, acquiredExternally: true }).tryAcquire();
    for (let page = 0; page < 4; page++) {
      await sleep(SHORT_MS / 3);
      expect(await renew()).toBe(true);
    }
    await mutex.release();
    expect(await renew()).toBe(false);
  });

  it("a service of NestJS wraps the lock, with options from the environment", async () => {
    class LockService {
      readonly #redis: Redis;
      readonly #locks = new Map<string, Mutex>();
      constructor(redis: Redis) {
        this.#redis = redis;
      }
      async runExclusive<Value>(key: string, work: () => Promise<Value>): Promise<Value> {
        const environment = { LOCK_TIMEOUT: "5000" };
        const mutex = new Mutex(this.#redis, key, {
          lockTimeout: environment.LOCK_TIMEOUT as unknown as number,
          onLockLost: (error) => console.error(error.message),
        });
        await mutex.acquire();
        this.#locks.set(key, mutex);
        try {
          return await work();
        } finally {
          this.#locks.delete(key);
          await mutex.release();
        }
      }
      async onApplicationShutdown(): Promise<void> {
        await Promise.all([...this.#locks.values()].map((mutex) => mutex.release()));
      }
    }
    const services = servers.clients.map(() => new LockService(servers.connect()));
    let balance = 100;
    const withdraw = async (): Promise<number> => {
      const before = balance;
      await sleep(5);
      balance = before - 10;
      return balance;
    };
    const results = await Promise.all(
      services.map((service) => service.runExclusive("account:7", withdraw)),
    );
    expect(results.sort()).toEqual([70, 80, 90]);
    await services[0]?.onApplicationShutdown();
  });

  it("a handler of Express answers 409 while another request is being served", async () => {
    type Response = { status: number; body?: string };
    async function handle(orderId: string): Promise<Response> {
      const mutex = new Mutex(single(), `order:${orderId}`, {
        acquireTimeout: 50,
      });
      try {
        await mutex.acquire();
      } catch (error) {
        if (error instanceof library.TimeoutError) return { status: 409 };
        throw error;
      }
      try {
        await sleep(500);
        return { status: 200, body: orderId };
      } finally {
        await mutex.release();
      }
    }
    const responses = await Promise.all([handle("1"), handle("1"), handle("2")]);
    expect(responses.map(({ status }) => status).sort()).toEqual([200, 200, 409]);
    expect(await handle("1")).toEqual({ status: 200, body: "1" });
  });

  it("without onLockLost, a loss is an unhandled rejection", async () => {
    const { promise: rejection, resolve: report } = Promise.withResolvers();
    // Otherwise the test runner would report it.
    const listeners = process.listeners("unhandledRejection");
    process.removeAllListeners("unhandledRejection");
    process.once("unhandledRejection", report);
    try {
      await acquired(new Mutex(single(), "a", { refreshInterval: 20 }));
      await single().del("mutex:a");
      expect(await outcome(rejection)).toEqual(new Error("Lost mutex for key mutex:a"));
    } finally {
      process.removeAllListeners("unhandledRejection");
      for (const listener of listeners) process.on("unhandledRejection", listener);
    }
  });

  it("long work stops when its lock is lost", async () => {
    const mutex = new Mutex(single(), "import", {
      refreshInterval: 50,
      onLockLost: () => {},
    });
    await mutex.acquire();
    let steps = 0;
    const work = async () => {
      while (mutex.isAcquired) {
        if (++steps === 5) await servers.clients[0]?.set("mutex:import", "somebody else");
        await sleep(20);
      }
      await mutex.release();
    };
    expect(await outcome(work())).toBeUndefined();
    expect(await servers.clients[0]?.get("mutex:import")).toBe("somebody else");
  });
});

async function acquired<Lock extends { tryAcquire(): Promise<boolean> }>(
  lock: Lock,
): Promise<Lock> {
  expect(await lock.tryAcquire()).toBe(true);
  return lock;
}
