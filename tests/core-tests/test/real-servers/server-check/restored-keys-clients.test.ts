import { setTimeout as sleep } from "node:timers/promises";
import type { Command, RedisNode } from "@redlatch/core";
import { supervisedNode } from "@redlatch/driver";
import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import {
  follow,
  pollUntil,
  type RealServer,
  startSentinel,
  startServers,
} from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { createClient } from "redis";
import { describe, it, type TestContext } from "vitest";
import { directly, kindsWith } from "../../adapters/client-kinds.ts";
import { cutReplicas, untilReplicated } from "../../adapters/masters.ts";
import { openSocket } from "../../adapters/socket-driver.ts";
import {
  EXTENDED_TTL_MS,
  expectKeyBack,
  expectLoss,
  expectReleaseAfterLoss,
  hold,
  readKey,
  untilKeyIsOn,
  untilRenewed,
} from "./holder.ts";
import {
  connect,
  connectClient,
  lockOver,
  startProxied,
  startServer,
  startVersion,
  stopAfter,
  unordered,
  VERSIONS,
} from "./setup.ts";

const EXTENDED = { ttlMs: EXTENDED_TTL_MS };

/** Its client connects anew for each command, so the node never sees a disconnection. */
const reconnecting: typeof unordered = {
  kind: "supervisedNode whose client reconnects by itself",
  open({ via }) {
    const url = `redis://127.0.0.1:${via}`;
    const send = async (command: Command, options: { key: string }) => {
      const closing = new AbortController();
      const ignore = () => {};
      const context = { signal: closing.signal, onClose: ignore, onMessage: ignore };
      return (await openSocket(url, context)).send(command, options).finally(() => closing.abort());
    };
    const open = async () => ({ send, close() {} });
    const node = supervisedNode("reconnecting", open, { ordered: false });
    return { ready: Promise.resolve(), createNode: () => node, close: async () => node.close() };
  },
};

/** Their holders may need an extension to find a restart. */
const SLOW_KINDS = [...kindsWith("pool"), unordered, reconnecting];

describe.concurrent("a restart without data", () => {
  it.for(kindsWith("server"))(
    "over $kind, a holder learns of a restart long before its next extension, and puts its key back",
    async ({ open }, context) => {
      const server = await startServer(context);
      const work = await hold(context, await connectClient(context, open(directly(server))));
      await server.restart();
      await expectKeyBack(context, server, work.held);
      await expectReleaseAfterLoss(context, server, work);
    },
  );

  it.for(SLOW_KINDS)(
    "over $kind, a holder learns of a restart by its next extension, and puts its key back",
    async ({ open }, context) => {
      const server = await startServer(context);
      const redlock = await connectClient(context, open(directly(server)));
      const work = await hold(context, redlock, "a", { ttlMs: 9_000 });
      const { deadline } = work.held;
      await server.restart();
      await expectLoss(context, work.held);
      context.expect(Date.now()).toBeLessThan(deadline - 1_000);
      await expectKeyBack(context, server, work.held);
      await expectReleaseAfterLoss(context, server, work);
    },
  );

  it.for([
    ...kindsWith("server", "pool").filter(({ isNewest }) => isNewest),
    unordered,
    reconnecting,
  ])(
    "over $kind, running work gets its key back after an outage that has outlasted its lease",
    async ({ open }, context) => {
      const server = await startServer(context);
      const redlock = await connectClient(context, open(directly(server)));
      const work = await hold(context, redlock, "a", EXTENDED);
      await server.kill();
      await expectLoss(context, work.held);
      await sleep(1_000);
      await server.restart();
      await expectKeyBack(context, server, work.held);
      await untilRenewed(server, work.held);
      await expectReleaseAfterLoss(context, server, work);
    },
  );

  it("with minReplicas, running work gets its key back before the master has its replica again", async (context) => {
    const { servers } = await stopAfter(context, startServers(2));
    const [master, replica] = servers as [RealServer, RealServer];
    await follow(replica, master);
    const client = new Redis(master.url);
    context.onTestFinished(() => client.disconnect());
    const redlock = lockOver(context, [ioredisNode(client, { minReplicas: 1, timeoutMs: 1_000 })]);
    const work = await hold(context, redlock, "a", EXTENDED);
    await Promise.all([master.kill(), replica.kill()]);
    await expectLoss(context, work.held);
    await master.restart();
    await untilKeyIsOn(master, work.held);
    await untilRenewed(master, work.held);
    await expectReleaseAfterLoss(context, master, work);
  });

  it.for(VERSIONS)("a holder puts its key back after a restart of %s", async (version, context) => {
    const server = await startVersion(context, version);
    const work = await hold(context, connect(context, server));
    await server.restart();
    await expectKeyBack(context, server, work.held);
  });
});

const RECONNECT_MS = 600_000;

describe.concurrent.each([
  {
    driver: "ioredis",
    async openNode({ onTestFinished }: TestContext, { url }: RealServer): Promise<RedisNode> {
      const client = new Redis(url, { retryStrategy: () => RECONNECT_MS });
      onTestFinished(() => client.disconnect());
      return ioredisNode(client);
    },
  },
  {
    driver: "node-redis",
    async openNode({ onTestFinished }: TestContext, { url }: RealServer): Promise<RedisNode> {
      const client = createClient({ url, socket: { reconnectStrategy: () => RECONNECT_MS } });
      onTestFinished(() => client.destroy());
      const node = nodeRedisNode(client);
      await client.connect();
      return node;
    },
  },
])("$driver that waits for minutes before it reconnects", ({ openNode }) => {
  it("a holder does not wait for its client to reconnect", async (context) => {
    const server = await startServer(context);
    const work = await hold(context, lockOver(context, [await openNode(context, server)]));
    await server.kill();
    await sleep(3_000);
    await server.restart();
    await expectKeyBack(context, server, work.held);
  });

  it("a server that closes idle connections does not hide its restart from a holder", async (context) => {
    const server = await startServer(context, { args: ["--timeout", "1"] });
    const work = await hold(context, lockOver(context, [await openNode(context, server)]));
    // The server closes a connection after up to 2 seconds, so this covers the next one, too.
    await sleep(5_000);
    context.expect(work.held.isHeld()).toBe(true);
    await server.restart();
    await expectKeyBack(context, server, work.held);
  });
});

describe.concurrent.each(kindsWith("sentinel"))("$kind", ({ kind, open }) => {
  async function startWatched(context: TestContext) {
    const { servers, sentinel } = await stopAfter(context, startSentinel());
    const [master, replica] = servers;
    const ports = { ...directly(master), sentinel: sentinel.port };
    const redlock = await connectClient(context, open(ports));
    await untilReplicated(master, replica);
    async function failOver(): Promise<void> {
      await sentinel.command("SENTINEL", "FAILOVER", "main");
      await pollUntil("Sentinel names the new master", async () => {
        const address = await sentinel.command("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "main");
        return String(address).endsWith(`,${replica.port}`);
      });
      await master.kill();
    }
    return { master, replica, redlock, failOver };
  }

  it("behind Sentinel, a holder puts its key back after a restart of the master", async (context) => {
    const { master, redlock } = await startWatched(context);
    const work = await hold(context, redlock);
    await master.restart();
    await expectKeyBack(context, master, work.held);
    await expectReleaseAfterLoss(context, master, work);
  });

  it("after Sentinel has failed over, a holder puts back the key that the replica had missed, and keeps its other lease", async (context) => {
    const { master, replica, redlock, failOver } = await startWatched(context);
    const kept = await hold(context, redlock, "kept");
    await untilKeyIsOn(replica, kept.held);
    await cutReplicas(master);
    // node-redis replaces its client in a failover, and only a command finds the new one.
    const options = kind.includes("node-redis") ? EXTENDED : {};
    const missed = await hold(context, redlock, "missed", options);
    context.expect(await readKey(replica, missed.held)).toBeNull();
    await failOver();
    await expectKeyBack(context, replica, missed.held);
    await expectReleaseAfterLoss(context, replica, missed);
    context.expect(await kept.finish()).toBeUndefined();
  });
});

describe.concurrent("twemproxy", () => {
  it("behind twemproxy, which hides a restart, a holder puts its key back at its next extension", async (context) => {
    const { servers, redlock } = await startProxied(context, 1);
    const [server] = servers as [RealServer];
    const work = await hold(context, redlock, "a", EXTENDED);
    await server.restart();
    await expectKeyBack(context, server, work.held);
    await untilRenewed(server, work.held);
    await expectReleaseAfterLoss(context, server, work);
  });

  it("behind twemproxy, a holder puts its key back promptly if its connection breaks at a restart", async (context) => {
    const { servers, link, redlock } = await startProxied(context, 1);
    const [server] = servers as [RealServer];
    const work = await hold(context, redlock);
    await server.restart();
    link.cut();
    await expectKeyBack(context, server, work.held);
  });

  it("behind twemproxy, running work gets its key back after an outage that has outlasted its lease", async (context) => {
    const { servers, redlock } = await startProxied(context, 1);
    const [server] = servers as [RealServer];
    const work = await hold(context, redlock, "a", EXTENDED);
    await server.kill();
    await expectLoss(context, work.held);
    await server.restart();
    await expectKeyBack(context, server, work.held);
  });

  it("behind twemproxy with several servers, no key that was deleted comes back", async (context) => {
    const { servers, redlock } = await startProxied(context, 3);
    const names = Array.from({ length: 20 }, (_, index) => `${index}-resource`);
    const works = [];
    for (const name of names) works.push(await hold(context, redlock, name, EXTENDED));
    const readSizes = () => Promise.all(servers.map((server) => server.command("DBSIZE")));
    context.expect((await readSizes()).filter((size) => size !== 0).length).toBeGreaterThan(1);
    await Promise.all(servers.map((server) => server.flush()));
    for (const { held } of works) await expectLoss(context, held);
    await sleep(2_000);
    context.expect(await readSizes()).toEqual([0, 0, 0]);
  });
});
