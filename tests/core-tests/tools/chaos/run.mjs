import { register } from "node:module";

// `pnpm chaos`. These hooks let Node 20 run TypeScript. The client processes use them, too.
register("../../../test-servers/src/processes/typescript-loader.mjs", import.meta.url);
const { main } = await import("./main.ts");
// The result is known, so handles of broken connections need not be waited for.
process.exit(await main(process.argv.slice(2)));
