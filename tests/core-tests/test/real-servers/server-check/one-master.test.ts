import { setTimeout as sleep } from "node:timers/promises";
import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import {
  follow,
  pollUntil,
  type RealServer,
  startSentinel,
  tcpProxy,
} from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { createClient } from "redis";
import { describe, it, type TestContext } from "vitest";
import { type ClientKind, directly, kindsWith } from "../../adapters/client-kinds.ts";
import { countCalls, untilReplicated } from "../../adapters/masters.ts";
import { listLockWrites, startMonitor } from "./monitor.ts";
import {
  ask,
  connectClient,
  expectPause,
  fillMemory,
  lockOver,
  readInfo,
  startProxied,
  startServer,
  stopAfter,
  unordered,
  untilAnswered,
  useLock,
} from "./setup.ts";

describe.concurrent.each([...kindsWith("server", "pool"), unordered])("$kind", ({ open }) => {
  it("a node pauses after a restart of its server", async (context) => {
    const server = await startServer(context);
    const redlock = await connectClient(context, open(directly(server)));
    const usedMs = await useLock(redlock);
    await server.restart();
    await expectPause(context, redlock, { server, usedMs });
  });

  it("a node does not pause after a mere reconnection", async (context) => {
    await using proxy = await tcpProxy(await startServer(context));
    const redlock = await connectClient(context, open(directly(proxy)));
    await useLock(redlock);
    proxy.cut();
    context.expect(await ask(redlock, "a")).toBe("granted");
  });

  it("a node grants no lock on a server that is about to evict it", async (context) => {
    const server = await startServer(context);
    await fillMemory(server, "volatile-ttl");
    const monitor = await startMonitor(context, server);
    const redlock = await connectClient(context, open(directly(server)));
    context.expect(await ask(redlock, "a")).toBe("full");
    context.expect(listLockWrites(await monitor.take())).toEqual([]);
  });
});

describe.concurrent.each(kindsWith("sentinel"))("$kind", ({ open }) => {
  async function startWatched(context: TestContext) {
    const { servers, sentinel } = await stopAfter(context, startSentinel());
    const ports = { ...directly(servers[0]), sentinel: sentinel.port };
    return { servers, sentinel, connect: () => connectClient(context, open(ports)) };
  }

  it("a node pauses after Sentinel has failed over, unless its process is new", async (context) => {
    const { servers, sentinel, connect } = await startWatched(context);
    const [master, replica] = servers;
    const redlock = await connect();
    await untilReplicated(master, replica);
    const usedMs = await useLock(redlock);
    await sentinel.command("SENTINEL", "FAILOVER", "main");
    await pollUntil("Sentinel names the new master", async () => {
      const address = await sentinel.command("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "main");
      return String(address).endsWith(`,${replica.port}`);
    });
    await master.kill();
    await expectPause(context, redlock, { server: replica, usedMs });
    context.expect(await ask(await connect(), "b")).toBe("granted");
  });

  it("behind Sentinel, a node pauses after a restart, but not after a reconnection", async (context) => {
    const { servers, connect } = await startWatched(context);
    const [server] = servers;
    const redlock = await connect();
    await useLock(redlock);
    await server.command("CLIENT", "KILL", "TYPE", "normal");
    context.expect(await untilAnswered(() => redlock.tryUsing("b", () => {}))).toBe("granted");
    const usedMs = await useLock(redlock);
    await server.restart();
    await expectPause(context, redlock, { server, usedMs });
  });
});

const WITH_REPLICA = { minReplicas: 1, timeoutMs: 5_000 };

describe.concurrent.each([
  {
    driver: "ioredis",
    connect({ onTestFinished }: TestContext, url: string) {
      const client = new Redis(url);
      onTestFinished(() => client.disconnect());
      return ioredisNode(client, WITH_REPLICA);
    },
  },
  {
    driver: "node-redis",
    connect({ onTestFinished }: TestContext, url: string) {
      const client = createClient({ url });
      onTestFinished(() => client.destroy());
      const node = nodeRedisNode(client, WITH_REPLICA);
      client.connect().catch(() => {});
      return node;
    },
  },
])("$driver", ({ connect }) => {
  it("with minReplicas, a node pauses after a restart of its master", async (context) => {
    const [server, replica] = await Promise.all([startServer(context), startServer(context)]);
    await follow(replica, server);
    const redlock = lockOver(context, [connect(context, server.url)]);
    const usedMs = await useLock(redlock);
    await server.restart();
    await follow(replica, server);
    await expectPause(context, redlock, { server, usedMs });
  });

  it("with minReplicas, a node grants no lock on a master that is about to evict it", async (context) => {
    const [server, replica] = await Promise.all([startServer(context), startServer(context)]);
    await follow(replica, server);
    await fillMemory(server, "volatile-ttl");
    await untilReplicated(server, replica);
    await fillMemory(server, "volatile-ttl");
    const redlock = lockOver(context, [connect(context, server.url)]);
    context.expect(await ask(redlock, "a")).toBe("full");
  });
});

it.concurrent("a master that gets its first replica causes no pause at the next reconnection", async (context) => {
  const [server, replica] = await Promise.all([startServer(context), startServer(context)]);
  const [{ open }] = kindsWith("server") as [ClientKind];
  const redlock = await connectClient(context, open(directly(server)));
  await useLock(redlock);
  // This changes the master's replication ID.
  await follow(replica, server);
  await server.command("CLIENT", "KILL", "TYPE", "normal");
  context.expect(await ask(redlock, "a")).toBe("granted");
});

describe.concurrent("twemproxy", () => {
  const NAMES = Array.from({ length: 20 }, (_, index) => `${index}-resource`);

  it("twemproxy keeps the connection that reads its server", async (context) => {
    const { servers, redlock } = await startProxied(context, 1);
    const failures: unknown[] = [];
    redlock.on("nodeFailed", ({ cause }) => failures.push(cause));
    context.expect(await redlock.tryAcquire("a")).not.toBeNull();
    context.expect(await redlock.tryAcquire("b")).not.toBeNull();
    context.expect(await countCalls(servers[0]!, "info")).toBeGreaterThan(0);
    context.expect(failures).toEqual([]);
  });

  it("the several servers behind twemproxy cause no pause after a reconnection", async (context) => {
    const { servers, link, redlock } = await startProxied(context, 3);
    for (const name of NAMES) {
      context.expect(await ask(redlock, name)).toBe("granted");
      link.cut();
      await sleep(20);
    }
    const sizes = await Promise.all(servers.map((server) => server.command("DBSIZE")));
    context.expect(sizes.filter((size) => size !== 0).length).toBeGreaterThan(1);
  });

  it("behind twemproxy, other servers grant locks while the checked one is down, and that pauses when it is back", async (context) => {
    const { servers, link, redlock } = await startProxied(context, 2);
    // A server that has only just started could be the successor of the checked one.
    for (const server of servers) {
      const isOldEnough = async () => Number(await readInfo(server, "uptime_in_seconds")) > 3;
      await pollUntil("the server is old enough", isOldEnough);
    }
    const owners = new Map<string, RealServer>();
    for (const name of NAMES) {
      await redlock.using(name, async () => {
        const isOnFirst = await servers[0]!.command("EXISTS", `lock:${name}`);
        owners.set(name, servers[isOnFirst ? 0 : 1]!);
      });
    }
    const checked = owners.get(NAMES[0]!)!;
    const elsewhere = NAMES.find((name) => owners.get(name) !== checked)!;
    await checked.kill();
    link.cut();
    context.expect(await ask(redlock, elsewhere)).toBe("granted");
    await checked.restart();
    context.expect(await ask(redlock, NAMES[0]!)).toBe("quarantined");
  });

  it("behind twemproxy, a node pauses if its connection breaks at a restart", async (context) => {
    const { servers, link, redlock } = await startProxied(context, 1);
    const server = servers[0]!;
    const usedMs = await useLock(redlock);
    await server.restart();
    link.cut();
    await expectPause(context, redlock, { server, usedMs });
  });

  it("behind twemproxy, a node grants no lock on a server that is about to evict it", async (context) => {
    const { servers, redlock } = await startProxied(context, 1);
    await fillMemory(servers[0]!, "volatile-ttl");
    context.expect(await ask(redlock, "a")).toBe("full");
  });
});
