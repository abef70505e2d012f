import "../../../test-servers/src/processes/register-loader.mjs";

// `pnpm chaos` starts here. A static import would load before the loader is registered.
const { main } = await import("./main.ts");
// The result is known, so handles of broken connections need not be waited for.
process.exit(await main(process.argv.slice(2)));
