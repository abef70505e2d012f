import { once, type RedisNode } from "@redlatch/core";
import { follow, type RealServer, startForwarder, tcpProxy } from "@redlatch/test-servers";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { adapters, asApp, clientsAndPools, send, startServer } from "./clients.ts";
import { cutReplicas, lockOver, startPair, untilReplicated } from "./masters.ts";

/** An address like that of a managed service: after a failover it leads to another server, but open connections stay. */
async function startEndpoint(primary: RealServer) {
  const target = { host: primary.host, port: primary.port };
  const forwarder = await startForwarder(target);
  onTestFinished(() => forwarder.stop());
  return {
    url: `redis://127.0.0.1:${forwarder.port}`,
    countConnections: () => forwarder.connections,
    leadTo(next: RealServer) {
      target.port = next.port;
    },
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
    const redlock = lockOver(connect(endpoint.url), { waitMs: 0, restartGuard: false });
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
    const redlock = lockOver(node, { restartGuard: false });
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
  const redlock = lockOver(clientsAndPools[0]!.connect(endpoint.url), { restartGuard: false });
  await redlock.using("a", () => {});
  await old.command("CONFIG", "SET", "replica-serve-stale-data", "no");
  await cutReplicas(next);
  await endpoint.failOver(next);
  expect(await redlock.tryUsing("a", () => "done")).toMatchObject({ ran: true });
});

/** Returns a Redlock for each driver, whose connection is open. */
function connectAll(url: string, options: { minReplicas?: number } = {}) {
  return Promise.all(
    clientsAndPools.map(async ({ driver, connect }) => {
      const redlock = lockOver(connect(url, options), { waitMs: 30_000, restartGuard: false });
      await redlock.using(driver, () => {});
      return { driver, redlock };
    }),
  );
}

it("locks do not wait for an attempt to connect that hangs at the old primary, over every driver", async () => {
  const [old, next] = await Promise.all([startServer(), startServer()]);
  const endpoint = await startEndpoint(old);
  const all = await connectAll(endpoint.url);
  const before = endpoint.countConnections();
  await old.hang();
  // Single attempts, because the random backoff of a waiting call would add up to six seconds.
  const attempt = { nodeTimeoutMs: 500, waitMs: 0 };
  const locks = all.map(({ driver, redlock }) =>
    vi.waitFor(() => redlock.using(driver, attempt, () => {}), 30_000),
  );
  await expect.poll(endpoint.countConnections).toBeGreaterThanOrEqual(before + all.length);
  endpoint.leadTo(next);
  const switchedMs = performance.now();
  await Promise.all(locks);
  // The attempts themselves end after ten seconds.
  expect(performance.now() - switchedMs).toBeLessThan(7_000);
  await old.resume();
  await expect.poll(endpoint.countConnections).toBeLessThanOrEqual(before);
});

it("a handshake that takes longer than the pause between attempts succeeds, over every driver", async () => {
  await using proxy = await tcpProxy(await startServer());
  proxy.delay(2_500);
  const replies = adapters.map(({ open }) => send(open(asApp(proxy)).createNode(), ["ECHO", "a"]));
  expect(await Promise.all(replies)).toEqual(adapters.map(() => "a"));
  // The user's connection, and one for locks.
  await expect.poll(() => proxy.connections).toBe(2 * adapters.length);
});

const refusals = {
  NOREPLICAS: (old: RealServer) => old.command("CONFIG", "SET", "min-replicas-to-write", "1"),
  async LOADING(old: RealServer, next: RealServer) {
    const fill = "for n = 1, 2000 do redis.call('SET', n, redis.sha1hex(n):rep(9)) end";
    await next.command("EVAL", fill, "0");
    await next.command("CONFIG", "SET", "repl-diskless-sync-delay", "0");
    await old.command("CONFIG", "SET", "key-load-delay", "30000");
    await old.command("CONFIG", "SET", "loading-process-events-interval-bytes", "1024");
    await old.command("REPLICAOF", next.host, String(next.port));
    await expect.poll(() => old.command("INFO", "persistence")).toContain("loading:1");
  },
};

it.each(Object.entries(refusals))(
  "locks leave an old primary that answers %s, over every driver",
  async (_, refuse) => {
    const [old, next] = await Promise.all([startServer(), startServer()]);
    const endpoint = await startEndpoint(old);
    const all = await connectAll(endpoint.url);
    await refuse(old, next);
    endpoint.leadTo(next);
    for (const lease of await Promise.all(
      all.map(({ driver, redlock }) => redlock.acquire(driver)),
    ))
      expect(await next.command("GET", `lock:${lease.resources[0]}`)).toBe(lease.token);
    await old.kill();
  },
);

it("leases move from an old primary that has lost its replica to one that has a replica, over every driver", async () => {
  const [{ master, replica }, spare] = await Promise.all([startPair(), startServer()]);
  const endpoint = await startEndpoint(master);
  const all = await connectAll(endpoint.url, { minReplicas: 1 });
  const leases = await Promise.all(all.map(({ driver, redlock }) => redlock.acquire(driver)));
  await replica.command("REPLICAOF", "NO", "ONE");
  await follow(spare, replica);
  endpoint.leadTo(replica);
  await Promise.all(
    leases.map((lease) => expect.poll(() => lease.extend(600_000).then(() => true)).toBe(true)),
  );
  for (const { driver } of all)
    expect(await spare.command("PTTL", `lock:${driver}`)).toBeGreaterThan(60_000);
});

it("a server that refuses writes and admits no new connection keeps those that it has, over every driver", async () => {
  const server = await startServer();
  const nodes = adapters.map(({ open }) => open(asApp(server)).createNode());
  const write = (node: RedisNode) =>
    send(node, ["EVAL", "return redis.call('INCR', KEYS[1])", "1", "n"]);
  const readIds = () => Promise.all(nodes.map((node) => send(node, ["CLIENT", "ID"])));
  const ids = await readIds();
  for (const node of nodes) await node.subscribe?.("news", () => {});
  await server.command("ACL", "SETUSER", "app", "resetpass", ">new");
  await refusals.NOREPLICAS(server);
  for (const node of nodes) await expect(write(node)).rejects.toThrow("NOREPLICAS");
  await expect.poll(async () => String(await server.command("ACL", "LOG"))).toContain("auth");
  await server.command("CONFIG", "SET", "min-replicas-to-write", "0");
  await Promise.all(nodes.map(write));
  expect(await readIds()).toEqual(ids);
  expect(await server.command("PUBSUB", "NUMSUB", "news")).toEqual(["news", nodes.length]);
});
