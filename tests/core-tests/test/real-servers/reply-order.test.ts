import { replyOrder } from "./cases/reply-order.ts";
import { ioredis } from "./harness/ioredis.ts";

replyOrder(ioredis(10_000));
