import { ioredis } from "../harness/ioredis.ts";
import { describeFencing } from "./fencing-suite.ts";

describeFencing(ioredis(10_000));
