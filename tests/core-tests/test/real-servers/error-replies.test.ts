import { errorReplies } from "./cases/error-replies.ts";
import { allAdapters } from "./harness/adapters.ts";

for (const harness of allAdapters(10_000)) errorReplies(harness);
