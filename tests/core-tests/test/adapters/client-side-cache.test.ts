import { Redlock } from "@redlatch/core";
import { type NodeRedisClient, nodeRedisNode } from "@redlatch/redis";
import { startSentinel } from "@redlatch/test-servers";
import { describe, expect, it } from "vitest";
import { closing, drivers } from "../../../../packages/redis/test/drivers.ts";
import { startServer } from "./clients.ts";

const REFUSAL = /has a clientSideCache.* Lock and read through a client without the cache/;
const CACHED = { RESP: 3, clientSideCache: { maxEntries: 10 } } as const;

async function expectNoLock(client: NodeRedisClient): Promise<void> {
  const redlock = new Redlock([nodeRedisNode(client)], { nodeTimeoutMs: 10_000, waitMs: 600_000 });
  redlock.on("nodeFailed", () => {});
  await client.connect();
  const error = await redlock.acquire("a").catch((error) => error);
  expect(error).toMatchObject({ name: "TypeError", message: expect.stringMatching(REFUSAL) });
}

describe.each(drivers)("$driver", (driver) => {
  const { createClient, createClientPool, createCluster, createSentinel } = driver;
  // These clients never connect.
  const url = "redis://127.0.0.1:1";
  const sentinelRootNodes = [{ host: "127.0.0.1", port: 1 }];

  it.each<[string, () => NodeRedisClient]>([
    ["client", () => createClient({ url, ...CACHED })],
    ["view of a client", () => createClient({ url, ...CACHED }).withTypeMapping({})],
    ["pool", () => createClientPool({ url, RESP: 3 }, { clientSideCache: {} })],
    ["cluster", () => createCluster({ rootNodes: [{ url }], ...CACHED })],
    ["sentinel", () => createSentinel({ name: "main", sentinelRootNodes, ...CACHED })],
  ])("a %s with clientSideCache is refused", (_, create) => {
    expect(() => nodeRedisNode(create())).toThrow(REFUSAL);
  });

  it("a pool with clientSideCache in the options of its clients gets no lock", async () => {
    await expectNoLock(closing(createClientPool({ url: (await startServer()).url, ...CACHED })));
  });

  it("a sentinel with clientSideCache in the options of its clients gets no lock", async () => {
    await using watched = await startSentinel();
    const sentinel = createSentinel({
      name: "main",
      sentinelRootNodes: [{ host: "127.0.0.1", port: watched.sentinel.port }],
      RESP: 3,
      nodeClientOptions: CACHED as never,
    });
    await expectNoLock(closing(sentinel));
    await sentinel.destroy();
  });

  it("a duplicate without the cache gets locks", async () => {
    const cached = createClient({ url: (await startServer()).url, ...CACHED });
    const client = closing(cached.duplicate({ clientSideCache: undefined } as never));
    await client.connect();
    const redlock = new Redlock([nodeRedisNode(client)], { nodeTimeoutMs: 10_000 });
    expect(await redlock.using("a", () => client.exists("lock:a"))).toBe(1);
  });
});
