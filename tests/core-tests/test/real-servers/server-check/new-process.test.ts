import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import type { Redlock } from "@redlatch/core";
import {
  pollUntil,
  type RealServer,
  type ServerOptions,
  startCluster,
  startSentinel,
  tcpProxy,
} from "@redlatch/test-servers";
import type { Cluster } from "ioredis";
import { describe, it, type TestContext } from "vitest";
import {
  type ClientKind,
  clientKinds,
  directly,
  kindsWith,
  type OpenClient,
} from "../../adapters/client-kinds.ts";
import { drivers, startMasters } from "./clusters.ts";
import {
  ask,
  HOLDERS_FIRST_MS,
  LONGEST_PAUSE_MS,
  lockOver,
  startServer,
  stopAfter,
  unordered,
} from "./setup.ts";
import { restartSlowly, saveSnapshot, slowLoading } from "./slow-loading.ts";

/** For how long a master answers CLUSTERDOWN after its start. */
const CLUSTER_START_MS = 2_000;
/** After a loading of this length, the uptime does not show that a server has just become ready. */
const LONG_LOADING_MS = 11_000;

const POLLING = { intervalMs: 50, timeoutMs: 45_000 };

type Kind = Pick<ClientKind, "kind" | "open" | "topology">;

const kinds: readonly Kind[] = [...clientKinds, { ...unordered, topology: "server" }];

/** Resolves with the only master, and the ports of its deployment. */
async function deploy(context: TestContext, { topology }: Kind, serverOptions: ServerOptions = {}) {
  if (topology === "sentinel") {
    const { servers, sentinel } = await stopAfter(context, startSentinel({ serverOptions }));
    return { server: servers[0], ports: { ...directly(servers[0]), sentinel: sentinel.port } };
  }
  const server =
    topology === "cluster"
      ? (await stopAfter(context, startCluster(1, serverOptions))).servers[0]!
      : await startServer(context, serverOptions);
  return { server, ports: directly(server) };
}

/** Does not wait until the client is connected. */
function startProcess(context: TestContext, client: OpenClient): Redlock {
  context.onTestFinished(client.close);
  const node = client.createNode();
  // A cluster of node-redis gives up if no root node answers, so its program has to connect again.
  const connectAgain = () => (node.client as { connect(): Promise<unknown> }).connect();
  client.ready.catch(() => pollUntil("it connects", connectAgain, POLLING)).catch(() => {});
  return lockOver(context, [node], { nodeTimeoutMs: 500 });
}

/** Resolves when the lock is granted, with that time by `performance.now()`. */
async function keepAsking(redlock: Redlock, resource = "{b}"): Promise<number> {
  const take = () => redlock.tryAcquire(resource);
  await pollUntil("the lock is granted", take, POLLING);
  return performance.now();
}

/** Starts the server again once a try has failed. Returns a time at which it was still down. */
async function restartAfterFailure(redlock: Redlock, server: RealServer): Promise<number> {
  await redlock.tryAcquire("{b}").catch(() => {});
  const downMs = performance.now();
  await server.restart();
  return downMs;
}

const untilHoldersHadTimeMs = ({ topology }: Pick<Kind, "topology">): number =>
  HOLDERS_FIRST_MS + (topology === "cluster" ? CLUSTER_START_MS : 0);

describe.concurrent("a process that starts during an outage", () => {
  it.for(kinds)(
    "over $kind, a process that starts while its server is down leaves the first 2 seconds to the holders",
    async (kind, context) => {
      const { server, ports } = await deploy(context, kind);
      await server.kill();
      const redlock = startProcess(context, kind.open(ports));
      const downMs = await restartAfterFailure(redlock, server);
      const waitedMs = (await keepAsking(redlock)) - downMs;
      context.expect(waitedMs).toBeGreaterThan(untilHoldersHadTimeMs(kind));
    },
  );

  // Only ioredis has a ready check, which could hide the loading.
  it.for(clientKinds.filter(({ kind, isNewest }) => isNewest || kind.includes("ioredis")))(
    "over $kind, a process that starts while its server loads data for long leaves the first 2 seconds to the holders",
    async (kind, context) => {
      const { server, ports } = await deploy(context, kind, slowLoading(LONG_LOADING_MS));
      await saveSnapshot(server);
      const granting = sleep(LONG_LOADING_MS - 4_000).then(() =>
        keepAsking(startProcess(context, kind.open(ports))),
      );
      const [loadingMs, grantedMs] = await Promise.all([restartSlowly(server), granting]);
      context.expect(grantedMs - loadingMs).toBeGreaterThan(untilHoldersHadTimeMs(kind));
    },
  );

  it.for(drivers)(
    "in a Cluster over $driver, a process whose only sign of a restart is CLUSTERDOWN leaves the first 2 seconds to the holders",
    async ({ open }, context) => {
      const [restarted, other] = await startMasters(context);
      const redlock = await open(context, [other]);
      await restarted.kill();
      const downMs = performance.now();
      await restarted.restart();
      const waitedMs = (await keepAsking(redlock)) - downMs;
      context.expect(waitedMs).toBeGreaterThan(untilHoldersHadTimeMs({ topology: "cluster" }));
    },
  );

  it.for(kindsWith("cluster").filter(({ kind }) => kind.includes("ioredis")))(
    "over $kind, a process whose own Cluster could not reach one master leaves the first 2 seconds to the holders",
    async ({ open }, context) => {
      const [restarted, other] = await startMasters(context);
      await restarted.kill();
      const client = open(directly(other));
      const redlock = startProcess(context, client);
      await client.ready;
      const cluster = client.createNode().client as Cluster;
      const failure = once(cluster, "node error");
      cluster.get("{b}").catch(() => {});
      await failure;
      const downMs = performance.now();
      await restarted.restart();
      // A lock that meets CLUSTERDOWN would have another sign of the outage.
      await pollUntil("the master accepts keys", () => restarted.command("SET", "{b}", "1"));
      const waitedMs = (await keepAsking(redlock)) - downMs;
      context.expect(waitedMs).toBeGreaterThan(untilHoldersHadTimeMs({ topology: "cluster" }));
    },
  );

  it.for(kindsWith("sentinel"))(
    "over $kind, a process that waits for its client during an outage leaves the first 2 seconds to the holders",
    async (kind, context) => {
      const { server, ports } = await deploy(context, kind);
      await server.kill();
      const client = kind.open(ports);
      const redlock = startProcess(context, client);
      await sleep(1_500);
      const downMs = performance.now();
      await server.restart();
      await client.ready;
      const waitedMs = (await keepAsking(redlock)) - downMs;
      context.expect(waitedMs).toBeGreaterThan(HOLDERS_FIRST_MS);
    },
  );

  it("the first lock meets no pause on a new server, nor on an old one after an outage of the network", async (context) => {
    const server = await startServer(context);
    await server.restart();
    const someKinds = kindsWith("server", "pool");
    for (const { kind, open } of someKinds) {
      const redlock = startProcess(context, open(directly(server)));
      context.expect(await ask(redlock, kind), kind).toBe("granted");
    }
    await sleep(LONGEST_PAUSE_MS + HOLDERS_FIRST_MS);
    for (const { kind, open } of someKinds) {
      await using proxy = await tcpProxy(server);
      await proxy.refuse();
      const redlock = startProcess(context, open(directly(proxy)));
      await context.expect(redlock.tryAcquire("a")).rejects.toThrow("no quorum");
      await proxy.listen();
      context.expect(await ask(redlock, `${kind} again`), kind).toBe("granted");
    }
  });
});
