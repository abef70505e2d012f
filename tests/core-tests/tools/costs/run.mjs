import { register } from "node:module";

// `pnpm costs`. These hooks let Node 20 run TypeScript.
register("../../../test-servers/src/processes/typescript-loader.mjs", import.meta.url);
const { measureCosts } = await import("./measure-costs.ts");
console.table(await measureCosts());
