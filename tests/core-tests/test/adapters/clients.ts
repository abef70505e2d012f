import { type EventEmitter, once } from "node:events";
import type { RedisNode } from "@redlatch/core";
import { type IoredisNodeOptions, ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import { type RealServer, startServers } from "@redlatch/test-servers";
import { onTestFinished, vi } from "vitest";
import { perProcess } from "../../../../packages/connection/src/runtime/attach.ts";
import * as ioredis from "../../../../packages/ioredis/test/drivers.ts";
import * as redis from "../../../../packages/redis/test/drivers.ts";
import { socketNode } from "./socket-driver.ts";

export const { send, answering, passIdleMinute, stopClock } = redis;

/** No test may depend on a client that reconnects. */
const late = () => 60_000;

/** Both majors of both drivers behind one interface. With `bare`, a client connects without having to log in. */
export const adapters = [
  ...ioredis.drivers.map(({ driver, Redis }) => ({
    driver,
    open(url: string, bare = false) {
      const greeting = bare && ({ protocol: 2, enableReadyCheck: false } as const);
      const client = ioredis.closing(new Redis(url, { retryStrategy: late, ...greeting }));
      return {
        ready: new Promise<unknown>((resolve) => client.once("ready", resolve)),
        createNode: (options?: IoredisNodeOptions) => ioredisNode(client, options),
        importNode: async () => (await import("@redlatch/ioredis")).ioredisNode(client),
        select: (database: number): Promise<unknown> => client.select(database),
        call: (name: string, ...args: string[]): Promise<unknown> => client.call(name, ...args),
        events: client as EventEmitter,
        async close(): Promise<void> {
          client.disconnect();
          await once(client, "end");
        },
        reopen: (): Promise<unknown> => client.connect(),
      };
    },
  })),
  ...redis.drivers.map(({ driver, createClient }) => ({
    driver,
    open(url: string, bare = false) {
      const socket = { reconnectStrategy: late };
      const client = redis.closing(
        createClient({ url, socket, ...(bare && { RESP: 2 as const, disableClientInfo: true }) }),
      );
      return {
        ready: client.connect().catch(() => {}) as Promise<unknown>,
        createNode: (options?: IoredisNodeOptions) => nodeRedisNode(client, options),
        importNode: async () => (await import("@redlatch/redis")).nodeRedisNode(client),
        select: (database: number): Promise<unknown> => client.select(database),
        call: (name: string, ...args: string[]): Promise<unknown> =>
          client.sendCommand([name, ...args]),
        events: client as EventEmitter,
        close: async (): Promise<void> => client.destroy(),
        reopen: (): Promise<unknown> => client.connect(),
      };
    },
  })),
];

const ownDriver = {
  driver: "supervisedNode",
  open: (url: string) => ({
    ready: Promise.resolve<unknown>(undefined),
    call: undefined,
    createNode(options?: IoredisNodeOptions): RedisNode {
      const node = socketNode(url, options);
      redis.closing({ isOpen: true, destroy: () => node.close() });
      return node;
    },
  }),
};

/** Everything that has one supervised connection: the clients above, and `supervisedNode` over a bare socket. */
export const clients = [...adapters, ownDriver].map(({ driver, open }) => ({
  driver,
  open,
  connect: (url: string, options?: IoredisNodeOptions) => open(url).createNode(options),
}));

/** Without the older majors, for behaviour in which the driver plays no part. */
export const newestClients = clients.filter(({ driver }) => !driver.endsWith(" 5"));

/** Every way to reach one server by its address: the clients above, and the pools of node-redis. */
export const clientsAndPools = [
  ...clients,
  ...redis.drivers.map(({ driver, createClientPool }) => ({
    driver: `a pool of ${driver}`,
    connect(url: string, options?: IoredisNodeOptions) {
      const pool = redis.closing(createClientPool({ url }));
      const node = nodeRedisNode(pool, options);
      pool.connect().catch(() => {});
      return node;
    },
  })),
];

/** Starts a server for one test, with a user `app` whose password is `old`. */
export async function startServer(): Promise<RealServer> {
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  const server = pool.servers[0] as RealServer;
  await server.command("ACL", "SETUSER", "app", "on", ">old", "~*", "&*", "+@all");
  return server;
}

export const asApp = ({ url }: { url: string }): string => url.replace("//", "//app:old@");

/** Collects the warnings of one test. */
export function collectWarnings(): string[] {
  // A process prints each text only once.
  perProcess("warnings", () => new Set()).clear();
  const warnings: string[] = [];
  const warn = vi.spyOn(console, "warn").mockImplementation((text) => void warnings.push(text));
  onTestFinished(() => warn.mockRestore());
  return warnings;
}
