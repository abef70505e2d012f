import { extensions } from "./cases/extensions.ts";
import { ioredis } from "./harness/ioredis.ts";

extensions(ioredis(10_000));
