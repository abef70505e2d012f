import { sharing } from "./cases/sharing.ts";
import { allAdapters } from "./harness/adapters.ts";

for (const harness of allAdapters(10_000)) sharing(harness);
