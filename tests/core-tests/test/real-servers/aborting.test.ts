import { aborting } from "./cases/aborting.ts";
import { allAdapters } from "./harness/adapters.ts";

for (const harness of allAdapters(10_000)) aborting(harness);
