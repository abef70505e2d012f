import { lostKeys } from "./cases/lost-keys.ts";
import { ioredis } from "./harness/ioredis.ts";

lostKeys(ioredis(10_000));
