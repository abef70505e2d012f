import { RedlockMutex } from "@redlatch/redis-semaphore";
import Redlock5 from "@redlatch/redlock";
import Redlock4 from "@redlatch/redlock-4";
import type { Subject } from "../subject.ts";
import { openRedisSemaphore, redisSemaphore } from "./redis-semaphore.ts";
import { openRedlock4, redlock4 } from "./redlock-4.ts";
import { openRedlock5, redlock5 } from "./redlock-5.ts";

/** A replacement is used by the same code as its original. */
const replace = (original: Subject, name: string, open: Subject["open"]): Subject => ({
  ...original,
  name,
  kind: "redlatch",
  open,
});

// The casts are needed because the classes of both packages have private members.
export const dropIns: readonly Subject[] = [
  replace(redlock5, "@redlatch/redlock", (...args) => openRedlock5(Redlock5 as never, ...args)),
  replace(redlock4, "@redlatch/redlock-4", (...args) => openRedlock4(Redlock4 as never, ...args)),
  replace(redisSemaphore, "@redlatch/redis-semaphore", (...args) =>
    openRedisSemaphore(RedlockMutex as never, ...args),
  ),
];
