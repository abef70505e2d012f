import { once } from "@redlatch/core";
import { type RealServer, startForwarder } from "@redlatch/test-servers";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { adapters, clientsAndPools, startServer } from "./clients.ts";
import { cutReplicas, lockOver, startPair, untilReplicated } from "./masters.ts";

/** An address like that of a managed service: after a failover it leads to another server, but open connections stay. */
async function startEndpoint(primary: RealServer) {
  const target = { host: primary.host, port: primary.port };
  const forwarder = await startForwarder(target);
  onTestFinished(() => forwarder.stop());
  return {
    url: `redis://127.0.0.1:${forwarder.port}`,
    async failOver(next: RealServer) {
      await next.command("REPLICAOF", "NO", "ONE");
      await primary.command("REPLICAOF", next.host, String(next.port));
      target.port = next.port;
    },
  };
}

describe.each(clientsAndPools)("$driver", ({ connect }) => {
  it("the first calls after a failover get their locks from the new primary", async () => {
    const [old, next] = await Promise.all([startServer(), startServer()]);
    const endpoint = await startEndpoint(old);
    const redlock = lockOver(connect(endpoint.url), { waitMs: 0 });
    await redlock.using("before", { waitMs: 10_000 }, () => {});
    await endpoint.failOver(next);
    const names = Array.from({ length: 20 }, (_, index) => `job-${index}`);
    const leases = await Promise.all(names.map((name) => redlock.acquire(name)));
    const stored = await next.command("MGET", ...names.map((name) => `lock:${name}`));
    expect(stored).toEqual(leases.map(({ token }) => token));
  });

  it("a server that stays a replica gets few new connections, and locks fail with READONLY", async () => {
    const server = await startServer();
    await server.command("REPLICAOF", server.host, String(server.port));
    const redlock = lockOver(connect(server.url), { waitMs: 0 });
    const countConnections = async () =>
      Number(/total_connections_received:(\d+)/.exec(String(await server.command("INFO")))?.[1]);
    const [before, startMs] = [await countConnections(), performance.now()];
    for (let attempt = 0; attempt < 100; attempt++)
      await expect(redlock.acquire("a")).rejects.toThrow("READONLY");
    // The server also connects to itself, once a second.
    const limit = 8 + (performance.now() - startMs) / 250;
    expect((await countConnections()) - before).toBeLessThan(limit);
  });
});

it("leases and the result of once survive a planned failover, over every driver", async () => {
  const { master, replica } = await startPair();
  const endpoint = await startEndpoint(master);
  // Each has a connection of its own, on which this is the first command after the failover.
  const holders = await Promise.all(
    clientsAndPools.map(async ({ driver, connect }) => ({
      extended: await lockOver(connect(endpoint.url)).acquire(`extended by ${driver}`),
      released: await lockOver(connect(endpoint.url)).acquire(`released by ${driver}`),
    })),
  );
  const runner = lockOver(clientsAndPools[0]!.connect(endpoint.url));
  await once(runner, "token", { keepMs: 60_000 }, async () => {
    await untilReplicated(master, replica);
    await endpoint.failOver(replica);
    return "first";
  });
  const later = lockOver(clientsAndPools[0]!.connect(endpoint.url));
  expect(await once(later, "token", { keepMs: 60_000 }, () => "second")).toEqual({
    value: "first",
    ran: false,
  });
  for (const { extended, released } of holders) {
    await extended.extend();
    expect(await later.tryAcquire(extended.resources)).toBeNull();
    expect(await released.release()).toBe("released");
  }
});

describe.each(adapters)("$driver", ({ open }) => {
  it("subscriptions move to the new primary with the locks", async () => {
    const [old, next] = await Promise.all([startServer(), startServer()]);
    const endpoint = await startEndpoint(old);
    const node = open(endpoint.url).createNode();
    const redlock = lockOver(node);
    await redlock.using("a", () => {});
    await node.subscribe?.("news", vi.fn());
    await endpoint.failOver(next);
    await redlock.using("a", () => {});
    await expect.poll(() => next.command("PUBSUB", "NUMSUB", "news")).toEqual(["news", 1]);
    await expect.poll(() => old.command("PUBSUB", "NUMSUB", "news")).toEqual(["news", 0]);
  });
});

it("a waiter that finds the lock taken on the old primary joins the line of the new one", async () => {
  const { master, replica } = await startPair();
  const endpoint = await startEndpoint(master);
  const [holder, waiter] = [0, 1].map(() => lockOver(clientsAndPools[0]!.connect(endpoint.url)));
  await waiter!.using("a", () => {});
  const lease = await holder!.acquire("a");
  await untilReplicated(master, replica);
  await endpoint.failOver(replica);
  const waiting = waiter!.using("a", { waitMs: 60_000 }, () => "done");
  await expect.poll(() => replica.command("KEYS", "lock:a:line*")).toHaveLength(1);
  await lease.release();
  expect(await waiting).toBe("done");
});

it("locks leave an old primary that refuses even reads until it has caught up", async () => {
  const [old, next] = await Promise.all([startServer(), startServer()]);
  const endpoint = await startEndpoint(old);
  const redlock = lockOver(clientsAndPools[0]!.connect(endpoint.url));
  await redlock.using("a", () => {});
  await old.command("CONFIG", "SET", "replica-serve-stale-data", "no");
  await cutReplicas(next);
  await endpoint.failOver(next);
  expect(await redlock.tryUsing("a", () => "done")).toMatchObject({ ran: true });
});
