import { nodeRedis } from "../harness/node-redis.ts";
import { upstash } from "../harness/upstash.ts";
import { describeContention } from "./contention-suite.ts";

describeContention(nodeRedis(10_000));
describeContention(upstash(10_000));
