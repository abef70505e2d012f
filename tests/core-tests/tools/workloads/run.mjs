import "../../../test-servers/src/processes/register-loader.mjs";

// `pnpm workloads` starts here. A static import would load before the loader is registered.
const { main } = await import("./main.ts");
process.exitCode = await main(process.argv.slice(2));
