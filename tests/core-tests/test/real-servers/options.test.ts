import { options } from "./cases/options.ts";
import { ioredis } from "./harness/ioredis.ts";

options(ioredis(10_000));
