import {
  createRedlock,
  IoredisAdapter,
  NodeRedisAdapter,
  type RedisAdapter,
} from "redlock-universal";
import type { Locker, Subject, Terms } from "../subject.ts";
import { connectIoredis, connectNodeRedis } from "./connections.ts";
import { retryOptions } from "./retries.ts";

const common = {
  kind: "peer",
  maxNodes: Infinity,
  extensionPeriodMs: (ttlMs: number) => ttlMs * 0.8,
} as const;

export const redlockUniversal: Subject = {
  ...common,
  name: "redlock-universal 0.8.5",
  driver: "ioredis",
  async open(urls, terms) {
    const { clients, close } = await connectIoredis(urls);
    return locker(
      clients.map((client) => new IoredisAdapter(client)),
      terms,
      close,
    );
  },
};

export const redlockUniversalOnNodeRedis: Subject = {
  ...common,
  name: "redlock-universal 0.8.5 on node-redis",
  driver: "node-redis",
  async open(urls, terms) {
    const { clients, close } = await connectNodeRedis(urls);
    return locker(
      clients.map((client) => new NodeRedisAdapter(client as never)),
      terms,
      close,
    );
  },
};

function locker(adapters: readonly RedisAdapter[], terms: Terms, close: () => void): Locker {
  const { count, delayMs } = retryOptions(terms, { delayMs: 100, count: 3 });
  const createLock = (key: string) =>
    createRedlock({
      adapters,
      key,
      ttl: terms.ttlMs,
      retryAttempts: count,
      retryDelay: delayMs,
    });
  return {
    acquire: async (key) => {
      const lock = createLock(key);
      const handle = await lock.acquire();
      return () => lock.release(handle);
    },
    using: (key, work) => createLock(key).using(work),
    close,
  };
}
