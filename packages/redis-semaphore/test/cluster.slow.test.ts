import { startCluster } from "@redlatch/test-servers";
import { Cluster, type Redis } from "ioredis";
import { expect, it } from "vitest";
import { redlatch } from "./libraries.ts";

const { Mutex, Semaphore } = redlatch;

it("locks work on a Redis Cluster, whose keys have to be in one slot", async () => {
  await using pool = await startCluster(3);
  const addresses = pool.servers.map(({ host, port }) => ({ host, port }));
  for (const keyPrefix of ["", "shop:", "{shop}:"]) {
    const client = new Cluster(addresses, { keyPrefix }) as unknown as Redis;
    try {
      for (const key of ["a", "b", "c", "order:{7}", "{order:7}:items"]) {
        for (const lock of [new Mutex(client, key), new Semaphore(client, key, 1)]) {
          await lock.acquire();
          expect(lock.isAcquired).toBe(true);
          await lock.release();
        }
      }
    } finally {
      client.disconnect();
    }
  }
  const keys = await Promise.all(pool.servers.map((server) => server.command("KEYS", "*")));
  expect(keys.flat()).toEqual([]);
});
