import { hungNodes } from "./cases/hung-nodes.ts";
import { allAdapters } from "./harness/adapters.ts";

for (const harness of allAdapters(10_000)) hungNodes(harness);
