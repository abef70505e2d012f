import { setTimeout as sleep } from "node:timers/promises";
import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import { startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { createClient } from "redis";
import { expect, it, onTestFinished } from "vitest";

/** Pauses that double from 500 ms would send a release after 15.5 s, and the next one after 31.5 s. */
const OUTAGE_MS = 16_500;

it("with both clients, a lock that was released during a restart is free soon afterwards", async () => {
  const pool = await startServers(1, { persistence: "aof-always" });
  onTestFinished(() => pool.stop());
  const server = pool.servers[0]!;
  const [ioredis, nodeRedis] = [new Redis(server.url), createClient({ url: server.url })];
  for (const client of [ioredis, nodeRedis]) client.on("error", () => {});
  await nodeRedis.connect();
  const options = { ttlMs: 120_000, nodeTimeoutMs: 500 };
  const redlocks = [ioredisNode(ioredis), nodeRedisNode(nodeRedis)].map(
    (node) => new Redlock([node], options),
  );
  onTestFinished(async () => {
    await Promise.all(redlocks.map((redlock) => redlock.close()));
    ioredis.disconnect();
    nodeRedis.destroy();
  });
  const leases = await Promise.all(redlocks.map((redlock, index) => redlock.acquire(`${index}`)));
  await server.command("SET", "kept", "1");

  await server.kill();
  for (const lease of leases) lease.release();
  await sleep(OUTAGE_MS);
  await server.restart();

  const listKeys = () => server.command("MGET", "kept", "lock:0", "lock:1");
  await expect.poll(listKeys, { timeout: OUTAGE_MS / 2 }).toEqual(["1", null, null]);
});
