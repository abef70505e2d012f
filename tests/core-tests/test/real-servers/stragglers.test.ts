import { stragglers } from "./cases/stragglers.ts";
import { ioredis } from "./harness/ioredis.ts";
import { upstash } from "./harness/upstash.ts";

stragglers(ioredis(10_000));
// HTTP requests can overtake each other, unlike commands on one connection.
stragglers(upstash(10_000));
