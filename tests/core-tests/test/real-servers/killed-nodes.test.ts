import { killedNodes } from "./cases/killed-nodes.ts";
import { allAdapters } from "./harness/adapters.ts";

for (const harness of allAdapters(10_000)) killedNodes(harness);
