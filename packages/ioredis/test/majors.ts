import { Cluster as Cluster6, Redis as Redis6 } from "ioredis";
import Redis5, { Cluster as Cluster5 } from "ioredis5";

// Without vitest, so that the programs that tests start can import this file.

/** Both supported majors, typed as one: what differs between them is what the tests are for. */
export const majors = [
  { driver: "ioredis 6", module: "ioredis", Redis: Redis6, Cluster: Cluster6, resp3: true },
  {
    driver: "ioredis 5",
    module: "ioredis5",
    // ioredis 5.0 has no export of that name.
    Redis: Redis5 as unknown as typeof Redis6,
    Cluster: Cluster5 as unknown as typeof Cluster6,
    resp3: false,
  },
] as const;
