import { once } from "node:events";
import { Socket } from "node:net";
import {
  type ServerPool,
  startCluster,
  startSentinel,
  type WatchedServers,
} from "@redlatch/test-servers";
import type { Cluster, Redis } from "ioredis";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { ioredisNode } from "../src/index.ts";
import { closing, drivers, send } from "./drivers.ts";
import { iovalkey } from "./iovalkey.ts";

let watched: WatchedServers;
let cluster: ServerPool;

beforeAll(async () => {
  [watched, cluster] = await Promise.all([startSentinel(), startCluster(2)]);
});
afterAll(() => Promise.all([watched.stop(), cluster.stop()]));
afterEach(() => void vi.restoreAllMocks());

const toAddress = ({ host, port }: { host: string; port: number }) => ({ host, port });

/** One for each master of the Cluster. */
const KEYS = ["a", "b"];

/**
 * Lets the adapter open its connections. Returns a function that lists the keep-alive delays of its open sockets, which
 * are undefined without keep-alive.
 */
async function openSockets(client: Redis | Cluster, { subscribes }: { subscribes: boolean }) {
  await once(closing(client), "ready");
  for (const key of KEYS) await client.get(key);
  const connects = vi.spyOn(Socket.prototype, "connect").mock;
  const { contexts, calls } = vi.spyOn(Socket.prototype, "setKeepAlive").mock;
  const node = ioredisNode(client);
  for (const key of KEYS) await send(node, ["GET", key]);
  if (subscribes) await node.subscribe!("a", () => {});
  return (port?: number) => {
    const sockets = (connects.contexts as Socket[]).filter(
      ({ readyState, remotePort }) => readyState === "open" && (!port || remotePort === port),
    );
    return sockets.map((socket) => calls[contexts.lastIndexOf(socket)]?.[1]);
  };
}

describe.each([...drivers, { driver: "iovalkey", ...iovalkey }])(
  "$driver",
  ({ driver, Redis, Cluster }) => {
    const SETUPS = {
      "one server": (options: object) =>
        new Redis({ ...toAddress(watched.servers[0]), ...options }),
      "a master behind Sentinel": (options: object) =>
        new Redis({ sentinels: [toAddress(watched.sentinel)], name: "main", ...options }),
      "a Cluster": (redisOptions: object) =>
        new Cluster(cluster.servers.map(toAddress), { redisOptions }),
    };

    describe.each(Object.entries(SETUPS))("%s", (setup, createClient) => {
      async function expectOnMaster(
        keepAlive: unknown,
        delayMs: number | undefined,
      ): Promise<void> {
        const client = createClient({ keepAlive });
        const listDelays = await openSockets(client, { subscribes: false });
        const [master] = client.isCluster ? cluster.servers : watched.servers;
        await expect.poll(() => listDelays(master!.port)).toEqual([delayMs]);
      }

      it(`by default, all of the adapter's sockets for ${setup} send keep-alive probes after 30 seconds`, async () => {
        const listDelays = await openSockets(createClient({}), { subscribes: true });
        // Each of the two connections also listens to the Sentinel.
        if (setup.includes("Sentinel")) await expect.poll(() => listDelays()).toHaveLength(4);
        await expect.poll(() => new Set(listDelays())).toEqual(new Set([30_000]));
      });

      it(`the user's client of ${setup} keeps its default keepAlive`, async () => {
        const client = createClient({});
        await openSockets(client, { subscribes: true });
        for (const { options } of "nodes" in client ? client.nodes() : [client])
          expect(options.keepAlive).toBe(driver === "ioredis 6" ? 30_000 : 0);
        expect(client.options).not.toHaveProperty("redisOptions.keepAlive");
      });

      it(`locks on ${setup} use the keepAlive that the user has chosen`, () =>
        expectOnMaster(120_000, 120_000));

      it.each([null, false])(`locks on ${setup} send no probes with keepAlive: %s`, (keepAlive) =>
        expectOnMaster(keepAlive, undefined),
      );

      it(`locks on ${setup} use a keepAlive of 0 unless it looks like the default`, () =>
        expectOnMaster(0, driver === "ioredis 6" || setup === "a Cluster" ? 0 : 30_000));
    });
  },
);
