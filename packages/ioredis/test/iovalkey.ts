import { Cluster, Redis } from "iovalkey";
import type { majors } from "./majors.ts";

/** A fork of ioredis 5, typed like the original. */
export const iovalkey = { Redis, Cluster } as unknown as Pick<
  (typeof majors)[0],
  "Redis" | "Cluster"
>;
