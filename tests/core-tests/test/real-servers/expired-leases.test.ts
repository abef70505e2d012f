import { expiredLeases } from "./cases/expired-leases.ts";
import { ioredis } from "./harness/ioredis.ts";

expiredLeases(ioredis(10_000));
