import * as redis6 from "redis";
import * as redis5 from "redis5";

// Without vitest, so that the programs that tests start can import this file.

/** Both supported majors, typed as one: what differs between them is what the tests are for. */
export const majors = [
  { driver: "node-redis 6", ...redis6 },
  { driver: "node-redis 5", ...(redis5 as unknown as typeof redis6) },
] as const;
