import type { Driver } from "./client.ts";

/** Neither `ping()` nor `clear()` brings the cache of every kind of client up to date after a grant. */
export const CACHE_REFUSAL: string =
  "it has a clientSideCache, so a read under a lock can miss the previous holder's write, which loses updates. Lock and read through a client without the cache, which leaves the locks where they are";

/** A pool or sentinel hides a cache that is in the options of its clients. Only these clients show it. */
export const hasCache = (driver: Driver): boolean =>
  Boolean(Reflect.get(driver, "clientSideCache"));
