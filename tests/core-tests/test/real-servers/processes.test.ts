import { processes } from "./cases/processes.ts";
import { ioredis } from "./harness/ioredis.ts";
import { nodeRedis } from "./harness/node-redis.ts";
import { upstash } from "./harness/upstash.ts";

processes(ioredis(10_000));
processes(nodeRedis(10_000));
// No exits while a node hangs: a pending `fetch` keeps Node alive.
processes(upstash(10_000), false);
