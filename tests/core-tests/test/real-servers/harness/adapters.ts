import type { Harness } from "./harness.ts";
import { ioredis } from "./ioredis.ts";
import { nodeRedis } from "./node-redis.ts";
import { upstash } from "./upstash.ts";

/** For cases in which the driver plays a part. The others run over ioredis alone. */
export const allAdapters = (ttlMs: number): Harness[] => [
  ioredis(ttlMs),
  nodeRedis(ttlMs),
  upstash(ttlMs),
];
