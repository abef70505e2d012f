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
function createProcess({ default: Redlock, Lock }: typeof ours) {
  const clients = pool.servers.map(({ url }) => new Redis(url));
  return { redlock: new Redlock(clients, { retryDelay: 50 }), Lock };
}

describe.each([
  ["an old process", original, "a new one", ours],
  ["a new process", ours, "an old one", original],
])("%s", (_, first, other, second) => {
  it(`keeps ${other} out until it releases the lock`, async () => {
    const [holder, waiter] = [createProcess(first), createProcess(second)];
    const lock = await holder.redlock.acquire(["a", "b"], 30_000);
    const hasty = waiter.redlock.acquire(["b"], 30_000, { retryCount: 2 });
    await expect(hasty).rejects.toThrow("unable to achieve a quorum");
    const waiting = waiter.redlock.acquire(["a"], 30_000, { retryCount: -1 });
    await lock.release();
    await (await waiting).release();
    await Promise.all([holder.redlock.quit(), waiter.redlock.quit()]);
  });

  it(`hands a lock to ${other}, which hands it back`, async () => {
    const [sender, receiver] = [createProcess(first), createProcess(second)];
    const sent = await sender.redlock.acquire(["c"], 30_000);
    const { resources, value, expiration } = JSON.parse(
      JSON.stringify({ ...sent, redlock: undefined }),
    );
    const received = new receiver.Lock(receiver.redlock, resources, value, [], expiration);
    const extended = await received.extend(60_000);
    const back = new sender.Lock(sender.redlock, resources, value, [], extended.expiration);
    await (await back.extend(90_000)).release();
    await (await receiver.redlock.acquire(["c"], 30_000)).release();
    await Promise.all([sender.redlock.quit(), receiver.redlock.quit()]);
  });
});
