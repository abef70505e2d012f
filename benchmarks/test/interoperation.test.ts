import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { type ServerPool, startServers } from "@redlatch/test-servers";
import { Redlock as SesamecareRedlock } from "@sesamecare-oss/redlock";
import { Redis } from "ioredis";
import { Mutex } from "redis-semaphore";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import type { Locker } from "../src/subject.ts";
import { redisSemaphore } from "../src/subjects/redis-semaphore.ts";
import { redlock4 } from "../src/subjects/redlock-4.ts";
import { redlock5 } from "../src/subjects/redlock-5.ts";
import { redlockUniversal } from "../src/subjects/redlock-universal.ts";
import { sesamecareRedlock } from "../src/subjects/sesamecare-redlock.ts";

// The libraries are here already, to be measured. docs/guides/interoperation.md has what is tested.

const TTL_MS = 60_000;
/** The others poll, and a machine that is busy lets a process stand still for seconds. */
const PATIENT = { ttlMs: TTL_MS, waitMs: 20_000, pollMs: 20 };
const HASTY = { ttlMs: TTL_MS, waitMs: 100, pollMs: 20 };

let pool: ServerPool;
let clients: Redis[];
beforeAll(async () => {
  pool = await startServers(3);
  clients = pool.servers.map(({ url }) => new Redis(url));
});
afterAll(async () => {
  for (const client of clients) client.disconnect();
  await pool.stop();
});

describe.each([
  { library: redlock5, keyPrefix: "" },
  { library: redlock4, keyPrefix: "" },
  { library: sesamecareRedlock, keyPrefix: "" },
  { library: redlockUniversal, keyPrefix: "" },
  { library: redisSemaphore, keyPrefix: "mutex:" },
])("$library.name and Redlatch with keyPrefix “$keyPrefix”", ({ library, keyPrefix }) => {
  const resource = `shared:${library.name}`;
  const urls = () => pool.servers.map(({ url }) => url);
  const make = () =>
    new Redlock(
      clients.map((client) => ioredisNode(client)),
      { keyPrefix, ttlMs: TTL_MS },
    );

  async function locking<Value>(
    terms: typeof PATIENT,
    use: (locker: Locker) => Promise<Value>,
  ): Promise<Value> {
    const locker = await library.open(urls(), terms);
    try {
      return await use(locker);
    } finally {
      await locker.close();
    }
  }

  it("the other library keeps Redlatch out while it holds the lock, and lets it in afterwards", () =>
    locking(PATIENT, async (theirs) => {
      const ours = make();
      const release = await theirs.acquire(resource);
      expect(await ours.tryAcquire(resource)).toBeNull();
      // What our attempt did leaves their lock as it was.
      expect(await ours.tryAcquire(resource)).toBeNull();
      const waiting = ours.acquire(resource, { waitMs: PATIENT.waitMs });
      await release();
      expect(await (await waiting).release()).toBe("released");
      await ours.close();
    }));

  it("Redlatch keeps the other library out while it holds the lock, and lets it in afterwards", async () => {
    const ours = make();
    const lease = await ours.acquire(resource);
    await expect(locking(HASTY, (theirs) => theirs.acquire(resource))).rejects.toThrow();
    await lease.extend();
    await locking(PATIENT, async (theirs) => {
      const waiting = theirs.acquire(resource);
      expect(await lease.release()).toBe("released");
      await (await waiting)();
    });
    await ours.close();
  });
});

/** The other tests use this server as one of three. */
const ONE_SERVER = { onNodeListMismatch: "ignore" } as const;

it("redis-semaphore's Mutex on one server and Redlatch exclude each other", async () => {
  const [client] = clients as [Redis];
  const ours = new Redlock([ioredisNode(client)], {
    ...ONE_SERVER,
    keyPrefix: "mutex:",
    ttlMs: TTL_MS,
  });
  const theirs = new Mutex(client, "single", { lockTimeout: TTL_MS, acquireTimeout: 100 });
  expect(await theirs.tryAcquire()).toBe(true);
  expect(await ours.tryAcquire("single")).toBeNull();
  await theirs.release();
  const lease = await ours.acquire("single");
  expect(await theirs.tryAcquire()).toBe(false);
  await lease.release();
  expect(await theirs.tryAcquire()).toBe(true);
  await theirs.release();
});

it.each([
  { settings: {}, database: 0 },
  { settings: { db: 2 }, database: 2 },
])(
  "@sesamecare-oss/redlock with a client for database 2 and the settings $settings excludes Redlatch only in database $database",
  async ({ settings, database }) => {
    const connect = (db: number) => {
      const client = new Redis(pool.servers[0]!.url, { db });
      onTestFinished(() => client.disconnect());
      return client;
    };
    const resource = `database:${database}`;
    await new SesamecareRedlock([connect(2)], settings).acquire([resource], TTL_MS);
    for (const db of [0, 2]) {
      const ours = new Redlock([ioredisNode(connect(db))], {
        ...ONE_SERVER,
        keyPrefix: "",
        ttlMs: TTL_MS,
      });
      const { ran } = await ours.tryUsing(resource, () => {});
      expect(ran, `in database ${db}`).toBe(db !== database);
    }
  },
);
