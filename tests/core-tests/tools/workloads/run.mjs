import "../../../test-servers/src/processes/register-loader.mjs";

// `pnpm workloads`.
const { main } = await import("./main.ts");
process.exitCode = await main(process.argv.slice(2));
