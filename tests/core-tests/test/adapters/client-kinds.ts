import type { ConnectionOptions } from "node:tls";
import type { RedisNode } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import { majors as ioredisMajors } from "../../../../packages/ioredis/test/majors.ts";
import { majors as redisMajors } from "../../../../packages/redis/test/majors.ts";
import { socketNode } from "./socket-driver.ts";

const host = "127.0.0.1";

/** The ports of a deployment with one master. */
interface Ports {
  /** Where the master listens. */
  readonly master: number;
  /** Where clients reach it: the same port, or that of a proxy. */
  readonly via: number;
  readonly sentinel: number;
}

export interface OpenClient {
  /** Resolves when the client is connected. */
  readonly ready: Promise<unknown>;
  /** @param wrap - Returns what the adapter gets in place of the client. */
  createNode(wrap?: <Client extends object>(client: Client) => Client): RedisNode;
  close(): Promise<void>;
}

export interface ClientKind {
  readonly kind: string;
  readonly topology: "server" | "pool" | "sentinel" | "cluster";
  /** False for the older major of a driver. */
  readonly isNewest: boolean;
  /** @param tls - Only for the topology `server`. */
  open(ports: Ports, tls?: ConnectionOptions): OpenClient;
}

const mapAddress = ({ master, via }: Ports) => ({ [`${host}:${master}`]: { host, port: via } });

export function fromIoredis(
  client: Parameters<typeof ioredisNode>[0] & { disconnect(): void },
): OpenClient {
  return {
    ready: new Promise((resolve) => client.on("ready", resolve)),
    createNode: (wrap) => ioredisNode(wrap?.(client) ?? client),
    close: async () => client.disconnect(),
  };
}

function fromNodeRedis(
  client: Parameters<typeof nodeRedisNode>[0] & { destroy(): unknown },
): OpenClient {
  return {
    ready: client.connect(),
    createNode: (wrap) => nodeRedisNode(wrap?.(client) ?? client),
    async close() {
      if (client.isOpen) await client.destroy();
    },
  };
}

/** Every kind of client, of both majors of both drivers. */
export const adapterKinds: readonly ClientKind[] = [
  ...ioredisMajors.flatMap(({ driver, Redis, Cluster }, index): ClientKind[] => [
    {
      kind: `a client of ${driver}`,
      topology: "server",
      isNewest: index === 0,
      open: ({ via }, tls) => fromIoredis(new Redis(via, host, { ...(tls && { tls }) })),
    },
    {
      kind: `${driver} behind Sentinel`,
      topology: "sentinel",
      isNewest: index === 0,
      open(ports) {
        const sentinels = [{ host, port: ports.sentinel }];
        return fromIoredis(new Redis({ sentinels, name: "main", natMap: mapAddress(ports) }));
      },
    },
    {
      kind: `a Cluster of ${driver}`,
      topology: "cluster",
      isNewest: index === 0,
      open: (ports) =>
        fromIoredis(
          new Cluster([{ host, port: ports.via }], {
            natMap: mapAddress(ports),
            slotsRefreshTimeout: 20_000,
          }),
        ),
    },
  ]),
  ...redisMajors.flatMap(({ driver, ...redis }, index): ClientKind[] => [
    {
      kind: `a client of ${driver}`,
      topology: "server",
      isNewest: index === 0,
      open({ via }, tls) {
        const socket = tls ? { ...tls, host, port: via, tls: true as const } : { host, port: via };
        return fromNodeRedis(redis.createClient({ socket }));
      },
    },
    {
      kind: `a pool of ${driver}`,
      topology: "pool",
      isNewest: index === 0,
      open: ({ via }) => fromNodeRedis(redis.createClientPool({ socket: { host, port: via } })),
    },
    {
      kind: `a sentinel of ${driver}`,
      topology: "sentinel",
      isNewest: index === 0,
      open(ports) {
        const sentinelRootNodes = [{ host, port: ports.sentinel }];
        const nodeAddressMap = mapAddress(ports);
        return fromNodeRedis(
          redis.createSentinel({ name: "main", sentinelRootNodes, nodeAddressMap }),
        );
      },
    },
    {
      kind: `a cluster of ${driver}`,
      topology: "cluster",
      isNewest: index === 0,
      open(ports) {
        const rootNodes = [{ socket: { host, port: ports.via } }];
        return fromNodeRedis(redis.createCluster({ rootNodes, nodeAddressMap: mapAddress(ports) }));
      },
    },
  ]),
];

/** The kinds above, and `supervisedNode` over a bare socket. */
export const clientKinds: readonly ClientKind[] = [
  ...adapterKinds,
  {
    kind: "supervisedNode",
    topology: "server",
    isNewest: true,
    open({ via }, tls) {
      const node = socketNode(`redis://${host}:${via}`, {}, tls);
      return { ready: Promise.resolve(), createNode: () => node, close: async () => node.close() };
    },
  },
];

export const kindsWith = (...topologies: ClientKind["topology"][]): ClientKind[] =>
  clientKinds.filter(({ topology }) => topologies.includes(topology));

/** The ports of a deployment without a proxy or a Sentinel. */
export const directly = ({ port }: { readonly port: number }): Ports => ({
  master: port,
  via: port,
  sentinel: 0,
});
