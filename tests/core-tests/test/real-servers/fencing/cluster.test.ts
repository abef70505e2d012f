import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { type ServerPool, startCluster } from "@redlatch/test-servers";
import { Cluster } from "ioredis";
import { afterAll, beforeAll, expect, it } from "vitest";
import { fenceKey } from "../../../../../packages/core/test/scripts.ts";

/** Long enough for a busy machine. */
const PATIENT = { ttlMs: 30_000, nodeTimeoutMs: 5_000, fencing: true } as const;

let pool: ServerPool;
let client: Cluster;

beforeAll(async () => {
  pool = await startCluster(3);
  client = new Cluster(pool.servers.map(({ host, port }) => ({ host, port })));
});
afterAll(async () => {
  client?.disconnect();
  await pool?.stop();
});

const NAMES = ["a", "{cart:7}:items", "{}a", "a}b", "a{b", "}{", "a{b}c{d}e", "ünïcode ☃"];

it.each(["lock:", ""])(
  "fencing on a Redis Cluster finds lock and fence in one slot, with the prefix %j",
  async (keyPrefix) => {
    const redlock = new Redlock([ioredisNode(client)], { ...PATIENT, keyPrefix });
    for (const name of NAMES) {
      const earlier = await redlock.acquire(name);
      await earlier.release();
      const lease = await redlock.acquire(name);
      expect(lease.fencingToken).toBeGreaterThan(earlier.fencingToken);
      await lease.extend();
      await lease.release();
      const [server] = pool.servers;
      const key = keyPrefix + name;
      expect(await server!.command("CLUSTER", "KEYSLOT", fenceKey(key))).toBe(
        await server!.command("CLUSTER", "KEYSLOT", key),
      );
    }
    await redlock.close();
  },
);

it("fencing on a Redis Cluster locks several resources with the same hash tag", async () => {
  const redlock = new Redlock([ioredisNode(client)], PATIENT);
  const lease = await redlock.acquire(["{cart:8}:items", "{cart:8}:total"]);
  expect(Number.isSafeInteger(lease.fencingToken)).toBe(true);
  await lease.release();
  await redlock.close();
});
