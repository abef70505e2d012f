import { contention } from "./cases/contention.ts";
import { allAdapters } from "./harness/adapters.ts";

for (const harness of allAdapters(10_000)) contention(harness);
