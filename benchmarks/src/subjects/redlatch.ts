import { type CallOptions, type RedisNode, Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import type { Locker, Subject } from "../subject.ts";
import { connectIoredis, connectNodeRedis } from "./connections.ts";

/** What the benchmarks need of this checkout, or of an earlier commit. */
interface Build {
  readonly Redlock: typeof Redlock;
  readonly ioredisNode: typeof ioredisNode;
  readonly nodeRedisNode: typeof nodeRedisNode;
}

/** What a call with options passes if the scenario sets no time. Any value will do: it shows what an option costs. */
const OPTION_WAIT_MS = 10_000;

/** Returns a build on ioredis, the same with options in each call, and the build on node-redis, in this order. */
export function createRedlatchSubjects(name: string, load: () => Promise<Build>): Subject[] {
  const create = (driver: Subject["driver"], hasOptions: boolean): Subject => ({
    name: `${name}${driver === "ioredis" ? "" : ` on ${driver}`}${hasOptions ? ", with options" : ""}`,
    driver,
    kind: "redlatch",
    maxNodes: Infinity,
    extensionPeriodMs: (ttlMs) => ttlMs / 3,
    async open(urls, { ttlMs, waitMs }) {
      const build = await load();
      const { nodes, close } = await connectNodes(build, driver, urls);
      if (!hasOptions) return toLocker(new build.Redlock(nodes, { ttlMs, waitMs }), close);
      // A program writes its options into each call, so each call gets a new object.
      const createOptions = () => ({ ttlMs, waitMs: waitMs ?? OPTION_WAIT_MS });
      return toLocker(new build.Redlock(nodes), close, createOptions);
    },
  });
  return [create("ioredis", false), create("ioredis", true), create("node-redis", false)];
}

export const redlatch: readonly Subject[] = createRedlatchSubjects("Redlatch", async () => ({
  Redlock,
  ioredisNode,
  nodeRedisNode,
}));

async function connectNodes(
  build: Build,
  driver: Subject["driver"],
  urls: readonly string[],
): Promise<{ readonly nodes: readonly RedisNode[]; close(): void }> {
  if (driver === "ioredis") {
    const { clients, close } = await connectIoredis(urls);
    return { nodes: clients.map((client) => build.ioredisNode(client)), close };
  }
  const { clients, close } = await connectNodeRedis(urls);
  return { nodes: clients.map((client) => build.nodeRedisNode(client)), close };
}

export function toLocker(
  redlock: Redlock,
  close: () => void,
  createOptions?: () => CallOptions,
): Locker {
  return {
    acquire: async (key) => {
      const lease = await redlock.acquire(key, createOptions?.());
      return () => lease.release();
    },
    using: (key, work) => redlock.using(key, ({ signal }) => work(signal)),
    close: () => {
      redlock.close().catch(() => {});
      close();
    },
  };
}
