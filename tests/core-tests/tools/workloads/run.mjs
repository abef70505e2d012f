import { register } from "node:module";

// `pnpm workloads`. These hooks let Node 20 run TypeScript.
register("../../../test-servers/src/processes/typescript-loader.mjs", import.meta.url);
const { main } = await import("./main.ts");
process.exitCode = await main(process.argv.slice(2));
