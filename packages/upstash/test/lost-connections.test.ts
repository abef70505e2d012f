import { setTimeout as sleep } from "node:timers/promises";
import { Redlock, tryAcquireOrExtendByOwner } from "@redlatch/core";
import { type RealServer, startServers, tcpProxy } from "@redlatch/test-servers";
import { Redis } from "@upstash/redis";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { upstashNode } from "../src/index.ts";
import { serving, TOKEN } from "./drivers.ts";

const ttlMs = 60_000;

let server: RealServer;
beforeAll(async () => {
  const pool = await startServers(1);
  server = pool.servers[0]!;
  return () => pool.stop();
});

/** Creates a Redlock on a database behind a proxy, to which `fetch` has at least two idle connections. */
async function setUp() {
  await server.flush();
  const proxy = await tcpProxy(await serving(server));
  onTestFinished(() => proxy.stop());
  const redis = new Redis({ url: `http://${proxy.host}:${proxy.port}`, token: TOKEN });
  const redlock = new Redlock([upstashNode(redis)], { ttlMs, nodeTimeoutMs: 10_000 });
  onTestFinished(() => redlock.close({ graceMs: 0 }));
  redlock.on("nodeFailed", () => {});
  await redlock.using("warm-up", () => {});
  // A connection becomes idle in the turn of the event loop after its response.
  await sleep(10);
  expect(proxy.connections).toBeGreaterThanOrEqual(2);
  const attempts: string[] = [];
  redlock.on("attempt", ({ verdict }) => attempts.push(verdict));
  return { proxy, redlock, attempts };
}

const CALLS: Record<string, (redlock: Redlock, name: string) => Promise<boolean>> = {
  tryUsing: async (redlock, name) => (await redlock.tryUsing(name, () => {})).ran,
  tryAcquire: async (redlock, name) => (await redlock.tryAcquire(name)) !== null,
  tryAcquireOrExtendByOwner: (redlock, name) =>
    tryAcquireOrExtendByOwner(redlock, name, { owner: "tab", ttlMs }),
};

it.each(Object.entries(CALLS))(
  "%s gets its lock after a proxy has forgotten its connections",
  async (_, call) => {
    const { proxy, redlock, attempts } = await setUp();
    proxy.forget();
    expect(await call(redlock, "a")).toBe(true);
    expect(attempts[0]).toBe("lost");
  },
);

it("concurrent calls get and release their locks after a proxy has forgotten its connections", async () => {
  const { proxy, redlock } = await setUp();
  const names = Array.from({ length: 30 }, (_, index) => `job-${index}`);
  proxy.forget();
  const results = await Promise.all(names.map((name) => redlock.tryUsing(name, () => name)));
  expect(results).toEqual(names.map((value) => ({ ran: true, value })));
  expect(await server.command("KEYS", "lock:job-*")).toEqual([]);
});

it("the second attempt gets the lock if the first one and its undo have both lost their replies", async () => {
  const { proxy, redlock, attempts } = await setUp();
  proxy.dropReplies(2);
  expect(await redlock.tryUsing("a", () => {})).toMatchObject({ ran: true });
  expect(attempts).toEqual(["lost", "won"]);
});

it("a call with waitMs 0 makes one attempt on a forgotten connection", async () => {
  const { proxy, redlock, attempts } = await setUp();
  proxy.forget();
  await expect(redlock.acquire("a", { waitMs: 0 })).rejects.toThrow("ECONNRESET");
  expect(attempts).toEqual(["lost"]);
});

it("tryAcquire does not retry a refused connection", async () => {
  const { proxy, redlock, attempts } = await setUp();
  await proxy.refuse();
  // The first call may still meet a connection that the proxy has just closed.
  await redlock.tryAcquire("a").catch(() => {});
  attempts.length = 0;
  await expect(redlock.tryAcquire("b")).rejects.toThrow("ECONNREFUSED");
  expect(attempts).toEqual(["lost"]);
});
