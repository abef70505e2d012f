import "../../../test-servers/src/processes/use-sources.ts";

// `pnpm workloads` starts here. Node would resolve a static import before the hook is registered.
const { main } = await import("./main.ts");
process.exitCode = await main(process.argv.slice(2));
