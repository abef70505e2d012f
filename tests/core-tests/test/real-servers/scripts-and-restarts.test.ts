import { scriptsAndRestarts } from "./cases/scripts-and-restarts.ts";
import { allAdapters } from "./harness/adapters.ts";

for (const harness of allAdapters(10_000)) scriptsAndRestarts(harness);
