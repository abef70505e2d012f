import { type ServerPool, startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { afterEach, beforeEach, expect, it } from "vitest";
import Redlock from "../src/index.ts";

// redlock 4 itself waits for every server, so a single one that hangs stops all locks.

let pool: ServerPool;
let clients: Redis[];
beforeEach(async () => {
  pool = await startServers(3);
  clients = pool.servers.map(({ url }) => new Redis(url));
  await Promise.all(clients.map((client) => client.ping()));
});
afterEach(async () => {
  for (const client of clients) client.disconnect();
  await pool.stop();
});

it("a server that hangs delays nothing", async () => {
  await pool.servers[0]!.hang();
  const redlock = new Redlock(clients);
  // Waiting for that server would take seconds each time. Other delays, on a busy machine, do not always occur.
  const tookMs: number[] = [];
  for (let cycle = 0; cycle < 5; cycle++) {
    const startedMs = performance.now();
    const lock = await redlock.lock("a", 10_000);
    await lock.extend(20_000);
    await lock.unlock();
    tookMs.push(performance.now() - startedMs);
  }
  expect(Math.min(...tookMs)).toBeLessThan(900);
});

it("each attempt ends with its TTL if a majority hangs", async () => {
  await Promise.all(pool.servers.slice(0, 2).map((server) => server.hang()));
  const startedMs = performance.now();
  await expect(new Redlock(clients, { retryCount: 1 }).lock("a", 500)).rejects.toThrow(
    "Exceeded 1 attempts",
  );
  expect(performance.now() - startedMs).toBeLessThan(9_000);
});
