import { brokenNodes } from "./cases/broken-nodes.ts";
import { ioredis } from "./harness/ioredis.ts";

brokenNodes(ioredis(10_000));
