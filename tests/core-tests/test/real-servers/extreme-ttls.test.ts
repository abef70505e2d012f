import { extremeTtls } from "./cases/extreme-ttls.ts";
import { ioredis } from "./harness/ioredis.ts";

extremeTtls(ioredis(10_000));
