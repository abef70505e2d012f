import { setTimeout as sleep } from "node:timers/promises";
import { type ServerPool, startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { packages } from "./packages.ts";

// Programs as people write them for redlock 5, on the original package and on ours.

const NO_QUORUM = "The operation was unable to achieve a quorum during its retry window.";

let pool: ServerPool;
let clients: Redis[];
beforeAll(async () => {
  pool = await startServers(3);
  clients = pool.servers.map(({ url }) => new Redis(url));
});
afterEach(async () => {
  await Promise.all(clients.map((client) => client.flushall()));
});
afterAll(async () => {
  for (const client of clients) client.disconnect();
  await pool.stop();
});

/** What the servers have for a resource. */
const values = (resource: string) => Promise.all(clients.map((client) => client.get(resource)));

describe.each(packages)("$name", ({ exports, ...differences }) => {
  const { default: Redlock, ExecutionError, Lock, ResourceLockedError } = exports;
  const HASTY = { retryCount: 1, retryDelay: 20, retryJitter: 5 };

  it("a lock is acquired, extended and released, and its keys contain its value", async () => {
    const redlock = new Redlock(clients);
    const first = await redlock.acquire(["a", "b"], 5_000);
    expect(first).toBeInstanceOf(Lock);
    expect(first.expiration - Date.now()).toBeGreaterThan(3_000);
    await expect.poll(() => values("b")).toEqual(Array(3).fill(first.value));
    const second = await first.extend(20_000);
    expect(second).not.toBe(first);
    expect(first.expiration).toBe(0);
    expect(second).toMatchObject({ redlock, resources: ["a", "b"], value: first.value });
    expect(second.expiration - Date.now()).toBeGreaterThan(15_000);
    const { attempts } = await second.release();
    expect((await attempts[0])?.votesFor.size).toBeGreaterThanOrEqual(2);
    expect(second.expiration).toBe(0);
    await expect.poll(() => values("a")).toEqual([null, null, null]);
  });

  it("a string, which the types forbid, stands for its characters", async () => {
    const redlock = new Redlock(clients);
    const lock = await redlock.acquire("ab" as never, 5_000);
    await expect.poll(() => values("b")).toEqual(Array(3).fill(lock.value));
    await expect(redlock.acquire(["a"], 600, HASTY)).rejects.toThrow(ExecutionError);
    await (await lock.extend(6_000)).release();
    await expect.poll(() => values("b")).toEqual([null, null, null]);
  });

  it("`using` extends the lock while the routine runs, and releases it", async () => {
    const redlock = new Redlock(clients, { automaticExtensionThreshold: 1_500 });
    const result = await redlock.using(["a"], 2_000, async (signal) => {
      await sleep(2_500);
      await expect(redlock.acquire(["a"], 600, HASTY)).rejects.toThrow(ExecutionError);
      return { aborted: signal.aborted, error: signal.error };
    });
    expect(result).toEqual({ aborted: false, error: undefined });
    await expect.poll(() => values("a")).toEqual([null, null, null]);
  });

  it("`using` passes errors of the routine on, and releases the lock", async () => {
    const redlock = new Redlock(clients);
    const broken = new Error("no such customer");
    const using = redlock.using(["a"], 10_000, { retryCount: 0 }, () => Promise.reject(broken));
    await expect(using).rejects.toBe(broken);
    await expect.poll(() => values("a")).toEqual([null, null, null]);
  });

  it("`using` aborts its signal if the lock is lost", async () => {
    const redlock = new Redlock(clients, { ...HASTY, automaticExtensionThreshold: 300 });
    const error = await redlock
      .using(["a"], 800, async (signal) => {
        await Promise.all(clients.map((client) => client.set("a", "somebody else")));
        await expect.poll(() => signal.aborted).toBe(true);
        return signal.error;
      })
      .catch((thrown) => thrown);
    expect(error).toBeInstanceOf(ExecutionError);
    expect(await values("a")).toEqual(Array(3).fill("somebody else"));
  });

  it("a lock that is held is refused with the votes of every attempt", async () => {
    const redlock = new Redlock(clients, HASTY);
    const refusals: Error[] = [];
    redlock.on("error", (error) => refusals.push(error));
    await redlock.acquire(["a"], 10_000);
    const error = await redlock.acquire(["b", "a"], 10_000).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(ExecutionError);
    const text = { name: "ExecutionError", message: NO_QUORUM };
    expect(error).toMatchObject(text);
    expect(JSON.parse(JSON.stringify(error))).toMatchObject(text);
    expect(error instanceof ResourceLockedError).toBe(differences.rejectsAsLocked);
    expect(error.attempts).toHaveLength(2);
    const stats = await error.attempts[1];
    expect(stats).toMatchObject({ membershipSize: 3, quorumSize: 2, votesFor: new Set() });
    expect(stats.votesAgainst.size).toBeGreaterThanOrEqual(differences.waitsForAllVotes ? 3 : 2);
    for (const [client, refusal] of stats.votesAgainst) {
      expect(clients).toContain(client);
      expect(refusal).toBeInstanceOf(ResourceLockedError);
      expect(refusal.message).toBe("The operation was applied to: 0 of the 2 requested resources.");
      expect(refusals).toContain(refusal);
    }
    expect(await values("b")).toEqual([null, null, null]);
  });

  it("all retries are made, also without a delay between them", async () => {
    const redlock = new Redlock(clients, { retryCount: 5, retryDelay: 0, retryJitter: 0 });
    await redlock.acquire(["a"], 10_000);
    const error = await redlock.acquire(["a"], 10_000).catch((thrown) => thrown);
    expect(error.attempts).toHaveLength(6);
  });

  it("the settings of a call win over those of the constructor", async () => {
    const redlock = new Redlock(clients, { retryCount: 0 });
    const lock = await redlock.acquire(["a"], 10_000);
    const waiting = redlock.acquire(["a"], 10_000, { retryCount: -1, retryDelay: 20 });
    await sleep(300);
    await lock.release();
    await (await waiting).release();
    expect(redlock.settings).toEqual({
      driftFactor: 0.01,
      retryCount: 0,
      retryDelay: 200,
      retryJitter: 100,
      automaticExtensionThreshold: 500,
    });
  });

  it("another process extends and releases a lock that it knows by its value", async () => {
    const { resources, value, expiration } = await new Redlock(clients).acquire(["a"], 2_000);
    const redlock = new Redlock(clients);
    const lock = new Lock(redlock, resources, value, [], expiration);
    const extended = await lock.extend(10_000);
    expect(extended.value).toBe(value);
    expect(extended.expiration - Date.now()).toBeGreaterThan(8_000);
    // The first process no longer extends it. Its lease ends now.
    await sleep(2_100);
    expect(await values("a")).toEqual(Array(3).fill(value));
    await extended.release();
    await expect.poll(() => values("a")).toEqual([null, null, null]);
  });

  it("releasing an expired lock harms nobody", async () => {
    const redlock = new Redlock(clients, HASTY);
    const lock = await redlock.acquire(["a"], 500);
    await sleep(550);
    const next = await redlock.acquire(["a"], 10_000);
    await expect(lock.release()).rejects.toThrow(ExecutionError);
    expect(await values("a")).toContain(next.value);
  });

  it("a resource may be named twice", async () => {
    const redlock = new Redlock(clients, HASTY);
    const lock = await redlock.acquire(["a", "a"], 10_000);
    const released = lock.release().then(
      () => true,
      () => false,
    );
    expect(await released).toBe(differences.releasesDuplicates);
    await expect.poll(() => values("a")).toEqual([null, null, null]);
  });

  it("wrong calls are refused", async () => {
    expect(() => new Redlock([])).toThrow("at least one");
    const redlock = new Redlock(clients);
    const integer = "Duration must be an integer value in milliseconds.";
    await expect(redlock.acquire(["a"], 0.5)).rejects.toThrow(integer);
    await expect(redlock.using(["a"], 1.5, async () => {})).rejects.toThrow(integer);
    const short = redlock.using(["a"], 599, async () => {});
    await expect(short).rejects.toThrow("automaticExtensionThreshold");
    const lock = await redlock.acquire(["a"], 10_000);
    await expect(lock.extend(0.5)).rejects.toThrow(integer);
    await lock.release();
    const late = await lock.extend(1_000).catch((error) => error);
    expect(late).toBeInstanceOf(ExecutionError);
    expect(late).toMatchObject({
      message: "Cannot extend an already-expired lock.",
      attempts: [],
    });
  });

  it("a lock on nothing is always free", async () => {
    const redlock = new Redlock(new Set(clients));
    const lock = await redlock.acquire([], 10_000);
    await (await lock.extend(10_000)).release();
    expect(await redlock.using([], 10_000, async () => "done")).toBe("done");
  });

  it("a service that extends the class keeps its own members", async () => {
    class RedlockService extends Redlock {
      readonly options = { prefix: "shop:" };
      protected nodes = "mine";
      override acquire(
        ...[resources, ...rest]: Parameters<InstanceType<typeof Redlock>["acquire"]>
      ) {
        return super.acquire(
          resources.map((resource) => this.options.prefix + resource),
          ...rest,
        );
      }
      async onModuleDestroy() {
        await this.quit();
      }
    }
    const own = pool.servers.map(({ url }) => new Redis(url));
    const service = new RedlockService(own);
    const listKeys = () => Promise.all(clients.map((client) => client.keys("*")));
    const seen = await service.using(["a"], 5_000, listKeys);
    // One server may still have to store it.
    expect(new Set(seen.flat())).toEqual(new Set(["shop:a"]));
    expect(service.clients).toEqual(new Set(own));
    await service.onModuleDestroy();
    await expect.poll(() => own.map(({ status }) => status)).toEqual(["end", "end", "end"]);
  });

  it("a queue's worker skips a job that another worker has", async () => {
    const redlock = new Redlock([clients[0]!], { retryCount: 0 });
    const done: string[] = [];
    async function processJob(job: { id: string; worker: string }): Promise<"done" | "skipped"> {
      let lock: InstanceType<typeof Lock>;
      try {
        lock = await redlock.acquire([`job:${job.id}`], 30_000);
      } catch (error) {
        if (error instanceof ExecutionError) return "skipped";
        throw error;
      }
      try {
        await sleep(100);
        done.push(job.worker);
        return "done";
      } finally {
        await lock.release();
      }
    }
    const results = await Promise.all([
      processJob({ id: "7", worker: "first" }),
      processJob({ id: "7", worker: "second" }),
    ]);
    expect(results).toEqual(["done", "skipped"]);
    expect(done).toEqual(["first"]);
  });

  it("a request handler answers 409 while another request has the lock", async () => {
    const redlock = new Redlock(clients, { retryCount: 0 });
    const { promise: isFinished, resolve: finish } = Promise.withResolvers<void>();
    const handle = async (id: string): Promise<number> => {
      try {
        return await redlock.using([`order:${id}`], 10_000, async (signal) => {
          await isFinished;
          if (signal.aborted) throw signal.error;
          return 200;
        });
      } catch (error) {
        return (error as Error).name === "ExecutionError" ? 409 : 500;
      }
    };
    const first = handle("1");
    await sleep(50);
    expect(await handle("1")).toBe(409);
    finish();
    expect(await first).toBe(200);
  });
});
