import { type ServerPool, startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { original, ours } from "./packages.ts";

// While a deployment rolls, old and new processes share the servers.

let pool: ServerPool;
beforeAll(async () => {
  pool = await startServers(3);
});
afterAll(() => pool.stop());

/** The package as a process has it, with connections of its own. */
const createProcess = (Redlock: typeof ours) =>
  new Redlock(
    pool.servers.map(({ url }) => new Redis(url)),
    { retryDelay: 50 },
  );

describe.each([
  ["an old process", original, "a new one", ours],
  ["a new process", ours, "an old one", original],
])("%s", (_, First, other, Second) => {
  it(`keeps ${other} out until it releases the lock`, async () => {
    const [holder, waiter] = [createProcess(First), createProcess(Second)];
    const lock = await holder.lock(["a", "b"], 30_000);
    const hasty = waiter.lockWithOptions("b", 30_000, { retryCount: 2 });
    await expect(hasty).rejects.toThrow("Exceeded 2 attempts");
    const waiting = waiter.lockWithOptions("a", 30_000, { retryCount: -1 });
    await lock.unlock();
    await (await waiting).unlock();
    await Promise.all([holder.quit(), waiter.quit()]);
  });

  it(`hands a lock to ${other}, which hands it back`, async () => {
    const [sender, receiver] = [createProcess(First), createProcess(Second)];
    const { value, expiration } = await sender.lock("c", 30_000);
    const received = new Second.Lock(receiver, "c", value, expiration, 0);
    await received.extend(60_000);
    const back = new First.Lock(sender, "c", value, received.expiration, 0);
    await back.extend(90_000);
    await back.unlock();
    await (await receiver.lock("c", 30_000)).unlock();
    await Promise.all([sender.quit(), receiver.quit()]);
  });
});
