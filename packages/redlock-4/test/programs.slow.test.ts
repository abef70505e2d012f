import { setTimeout as sleep } from "node:timers/promises";
import { type ServerPool, startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { packages } from "./packages.ts";

// Workers, services and request handlers as people write them for redlock 4, on the original package and on ours.

let pool: ServerPool;
let clients: Redis[];
beforeAll(async () => {
  pool = await startServers(3);
  clients = pool.servers.map(({ url }) => new Redis(url));
  // Otherwise the first attempt may fail.
  await Promise.all(clients.map((client) => client.ping()));
});
afterAll(async () => {
  for (const client of clients) client.disconnect();
  await pool.stop();
});

describe.each(packages)("$name", ({ name, Redlock }) => {
  it("a service that extends the class keeps its own members", async () => {
    class LockService extends Redlock {
      readonly options = { prefix: `${name}:shop:` };
      async runExclusive<Value>(resource: string, work: () => Promise<Value>): Promise<Value> {
        const lock = await this.acquire(this.options.prefix + resource, 30_000);
        try {
          return await work();
        } finally {
          await lock.unlock();
        }
      }
      async onModuleDestroy(): Promise<void> {
        await this.quit();
      }
    }
    const own = pool.servers.map(({ url }) => new Redis(url));
    onTestFinished(() => own.forEach((client) => void client.disconnect()));
    const service = new LockService(own, { retryCount: -1, retryDelay: 10, retryJitter: 5 });
    let [inside, served] = [0, 0];
    const serve = async () => {
      expect(++inside).toBe(1);
      await sleep(5);
      inside--;
      served++;
    };
    await Promise.all([1, 2, 3].map(() => service.runExclusive("account:7", serve)));
    expect(served).toBe(3);
    await service.onModuleDestroy();
    await expect.poll(() => own.map(({ status }) => status)).toEqual(["end", "end", "end"]);
  });

  it("a queue's worker extends its lock while it works", async () => {
    const redlock = new Redlock(clients, { retryCount: 0 });
    const job = `${name}:job:7`;
    async function processJob(): Promise<string> {
      const lock = await redlock.lock(job, 2_000);
      const renewal = setInterval(() => lock.extend(2_000).catch(() => {}), 500);
      try {
        await sleep(2_500);
        return await redlock.lock(job, 1_000).then(
          () => "a second lock",
          (error: Error) => error.name,
        );
      } finally {
        clearInterval(renewal);
        await lock.unlock();
      }
    }
    expect(await processJob()).toBe("LockError");
  });

  it("a request handler with callbacks answers 409 while another request has the lock", async () => {
    const redlock = new Redlock(clients, { retryCount: 1, retryDelay: 10, retryJitter: 5 });
    let finish: (() => void) | undefined;
    function handle(id: string, work: (done: () => void) => void, end: (code: number) => void) {
      redlock.lock(`${name}:order:${id}`, 30_000, (error, lock) => {
        if (error instanceof Redlock.LockError) return end(409);
        if (error || !lock) return end(500);
        work(() => lock.unlock((failure) => end(failure ? 500 : 200)));
      });
    }
    const wait = (done: () => void): void => {
      finish = done;
    };
    const first = new Promise<number>((resolve) => handle("1", wait, resolve));
    await expect.poll(() => finish).toBeDefined();
    const second = new Promise<number>((resolve) => handle("1", (done) => done(), resolve));
    expect(await second).toBe(409);
    finish?.();
    expect(await first).toBe(200);
  });
});
