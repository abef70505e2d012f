import { main } from "./main.ts";

// `pnpm mutations` starts here.
process.exitCode = await main(new URL("../../../../", import.meta.url), process.argv.slice(2));
