import { fileURLToPath } from "node:url";
import "../../../test-servers/src/processes/use-sources.ts";

// `pnpm simulate` starts here. Node would resolve a static import before the hook is registered.
const { main } = await import("./main.ts");
const root = fileURLToPath(new URL("../../../../", import.meta.url));
process.exitCode = await main(root, process.argv.slice(2));
