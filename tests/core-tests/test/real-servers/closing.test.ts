import { closing } from "./cases/closing.ts";
import { allAdapters } from "./harness/adapters.ts";

for (const harness of allAdapters(10_000)) closing(harness);
