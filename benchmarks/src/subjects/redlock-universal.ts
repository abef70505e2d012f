import {
  createRedlock,
  IoredisAdapter,
  NodeRedisAdapter,
  type RedisAdapter,
} from "redlock-universal";
import type { Locker, Subject, Terms } from "../subject.ts";
import { connectIoredis, connectNodeRedis } from "./connections.ts";
import { countRetries } from "./retries.ts";

/** The default interval of `createRedlock`, which is twice that of its simple lock. A test compares it. */
export const UNIVERSAL_POLL_MS = 200;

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

/** What the terms leave open is left out, so that the library applies its default. */
export function universalRetryOptions({ waitMs, pollMs }: Terms) {
  return {
    ...(waitMs !== undefined && {
      retryAttempts: countRetries(waitMs, pollMs ?? UNIVERSAL_POLL_MS),
    }),
    ...(pollMs !== undefined && { retryDelay: pollMs }),
  };
}

function locker(adapters: readonly RedisAdapter[], terms: Terms, close: () => void): Locker {
  const retries = universalRetryOptions(terms);
  const createLock = (key: string) =>
    createRedlock({ adapters, key, ttl: terms.ttlMs, ...retries });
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
