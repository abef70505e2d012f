import { createRequire } from "node:module";
import * as ours from "../src/index.ts";

/** What both packages export. The types of the original cannot be imported as a module. */
type Exports = typeof ours;

const require = createRequire(import.meta.url);
export const original: Exports = require("original");
export { ours };

/** What may differ between the packages. Everything else that the scenarios check is the same. */
export const packages = [
  {
    name: "redlock 5.0.0-beta.2",
    exports: original,
    /** Whether an `acquire` that fails because of another holder rejects with a ResourceLockedError, too. */
    rejectsAsLocked: false,
    /** Whether releasing a lock with a resource named twice resolves. */
    releasesDuplicates: false,
    /** Whether the stats of an attempt contain all votes, also those that came after the decision. */
    waitsForAllVotes: true,
  },
  {
    name: "@redlatch/redlock",
    exports: ours,
    rejectsAsLocked: true,
    releasesDuplicates: true,
    waitsForAllVotes: false,
  },
] as const;
