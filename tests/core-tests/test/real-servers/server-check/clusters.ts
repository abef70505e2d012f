import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import { pollUntil, type RealServer, replicate, startCluster } from "@redlatch/test-servers";
import { Cluster } from "ioredis";
import { createCluster } from "redis";
import type { TestContext } from "vitest";
import { untilReplicated } from "../../adapters/masters.ts";
import { lockOver, stopAfter } from "./setup.ts";

// Of two masters, the first has the slots of the tags `b` and `c`, and the second has that of `a`.

const ARGS = ["--cluster-require-full-coverage", "no"];

type NodeOptions = { minReplicas: number; timeoutMs: number };

export const drivers = [
  {
    driver: "ioredis",
    async open(context: TestContext, servers: readonly RealServer[], options?: NodeOptions) {
      const client = new Cluster([...servers], { slotsRefreshTimeout: 20_000 });
      context.onTestFinished(() => client.disconnect());
      return lockOver(context, [ioredisNode(client, options)]);
    },
  },
  {
    driver: "node-redis",
    async open(context: TestContext, servers: readonly RealServer[], options?: NodeOptions) {
      const client = createCluster({
        rootNodes: servers.map(({ url }) => ({ url })),
        // The client looks for the new master after this time. The default is 5 seconds.
        topologyRefreshOnReconnectionAttemptStrategy: 200,
      });
      context.onTestFinished(() => client.destroy());
      const node = nodeRedisNode(client, options);
      await client.connect();
      return lockOver(context, [node]);
    },
  },
];

export async function startMasters(context: TestContext): Promise<[RealServer, RealServer]> {
  const { servers } = await stopAfter(context, startCluster(2, { args: ARGS }));
  return servers as [RealServer, RealServer];
}

/** Also starts a server that is not part of the Cluster yet. */
export async function startWithSpare(context: TestContext) {
  const [masters, { servers }] = await Promise.all([
    startMasters(context),
    stopAfter(context, startCluster(1, { args: ARGS })),
  ]);
  return { masters, spare: servers[0]! };
}

/** Gives the first master a replica. */
export async function startWithReplica(context: TestContext) {
  const { masters, spare: replica } = await startWithSpare(context);
  await replicate(replica, masters[0], masters);
  await untilReplicated(masters[0], replica);
  return { masters, replica };
}

export const readId = async (server: RealServer) => String(await server.command("CLUSTER", "MYID"));

/** Resolves when none of the servers routes slots to the former master. */
export async function untilReplaced(
  former: RealServer,
  servers: readonly RealServer[],
): Promise<void> {
  for (const server of servers)
    await pollUntil("the server knows the new master", async () => {
      const ranges = (await server.command("CLUSTER", "SLOTS")) as [0, 0, [string, number]][];
      return ranges.every(([, , [, port]]) => port !== former.port);
    });
}
