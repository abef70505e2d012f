import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { type ServerPool, startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from "vitest";

let pool: ServerPool;

beforeAll(async () => {
  pool = await startServers(2);
});
afterAll(() => pool?.stop());
beforeEach(() => Promise.all(pool.servers.map((server) => server.flush())));

/** A client that takes two servers for three. */
function createRedlock(fencing: boolean): Redlock {
  const [first, second] = pool.servers.map(({ port }) => port);
  const nodes = [`127.0.0.1:${first}`, `localhost:${first}`, `127.0.0.1:${second}`].map((host) => {
    const client = new Redis(`redis://${host}`);
    onTestFinished(() => client.disconnect());
    return ioredisNode(client);
  });
  return new Redlock(nodes, { fencing, ttlMs: 30_000, nodeTimeoutMs: 5_000 });
}

it.each([false, true])(
  "one server under two names has one vote, and nobody else gets in when it has lost its data: fencing %s",
  async (fencing) => {
    const [first] = pool.servers;
    const redlock = createRedlock(fencing);
    const failed: unknown[] = [];
    redlock.on("nodeFailed", (event) => failed.push(event));
    for (let cycle = 0; cycle < 5; cycle++) await redlock.using("warm-up", () => {});
    const lease = await redlock.acquire("a");
    const names = `127.0.0.1:${first?.port} and localhost:${first?.port} are the same server`;
    const told = {
      node: `localhost:${first?.port}`,
      cause: expect.objectContaining({ message: expect.stringContaining(names) }),
    };
    expect(lease.votes).toContainEqual(expect.objectContaining({ outcome: "failed", ...told }));
    expect(failed).toContainEqual(told);
    await first?.flush();
    expect(await createRedlock(fencing).tryAcquire("a")).toBeNull();
    expect(lease.isHeld()).toBe(true);
    await lease.release();
  },
);
