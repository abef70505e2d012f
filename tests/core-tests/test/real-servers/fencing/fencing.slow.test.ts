import { nodeRedis } from "../harness/node-redis.ts";
import { upstash } from "../harness/upstash.ts";
import { describeFencing } from "./fencing-suite.ts";

describeFencing(nodeRedis(10_000));
describeFencing(upstash(10_000));
