import type { RedisNode } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import { majors as ioredisMajors } from "../../../../packages/ioredis/test/majors.ts";
import { majors as redisMajors } from "../../../../packages/redis/test/majors.ts";

const host = "127.0.0.1";

/** The ports of a deployment with one master. */
interface Ports {
  /** Where the master listens. */
  readonly master: number;
  /** Where clients reach it: the same port, or that of a proxy. */
  readonly via: number;
  readonly sentinel: number;
}

interface OpenClient {
  /** Resolves when the client is connected. */
  readonly ready: Promise<unknown>;
  /** @param wrap - Returns what the adapter gets in place of the client. */
  createNode(wrap?: <Client extends object>(client: Client) => Client): RedisNode;
  close(): Promise<void>;
}

export interface ClientKind {
  readonly kind: string;
  readonly isCluster?: boolean;
  readonly isPool?: boolean;
  open(ports: Ports): OpenClient;
}

const mapAddress = ({ master, via }: Ports) => ({ [`${host}:${master}`]: { host, port: via } });

function fromIoredis(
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
export const clientKinds: readonly ClientKind[] = [
  ...ioredisMajors.flatMap(({ driver, Redis, Cluster }): ClientKind[] => [
    { kind: `a client of ${driver}`, open: ({ via }) => fromIoredis(new Redis(via, host)) },
    {
      kind: `${driver} behind Sentinel`,
      open(ports) {
        const sentinels = [{ host, port: ports.sentinel }];
        return fromIoredis(new Redis({ sentinels, name: "main", natMap: mapAddress(ports) }));
      },
    },
    {
      kind: `a Cluster of ${driver}`,
      isCluster: true,
      open: (ports) =>
        fromIoredis(
          new Cluster([{ host, port: ports.via }], {
            natMap: mapAddress(ports),
            slotsRefreshTimeout: 20_000,
          }),
        ),
    },
  ]),
  ...redisMajors.flatMap(({ driver, ...redis }): ClientKind[] => [
    {
      kind: `a client of ${driver}`,
      open: ({ via }) => fromNodeRedis(redis.createClient({ socket: { host, port: via } })),
    },
    {
      kind: `a pool of ${driver}`,
      isPool: true,
      open: ({ via }) => fromNodeRedis(redis.createClientPool({ socket: { host, port: via } })),
    },
    {
      kind: `a sentinel of ${driver}`,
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
      isCluster: true,
      open(ports) {
        const rootNodes = [{ socket: { host, port: ports.via } }];
        return fromNodeRedis(redis.createCluster({ rootNodes, nodeAddressMap: mapAddress(ports) }));
      },
    },
  ]),
];
