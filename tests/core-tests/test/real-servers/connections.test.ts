import { connections } from "./cases/connections.ts";
import { allAdapters } from "./harness/adapters.ts";

for (const harness of allAdapters(10_000)) connections(harness);
