import { cycles } from "./cases/cycles.ts";
import { ioredis } from "./harness/ioredis.ts";
import { nodeRedis } from "./harness/node-redis.ts";
import { upstash } from "./harness/upstash.ts";

cycles(ioredis(10_000), 20_000, { servers: 3 });
cycles(nodeRedis(10_000), 2_000);
// Each command is an HTTP request. With 64 workers, the cycles would be rounded up to 2,560.
cycles(upstash(10_000), 2_000, { workers: 50, servers: 3 });
