import "../../../test-servers/src/processes/use-sources.ts";

// `pnpm chaos` starts here. Node would resolve a static import before the hook is registered.
const { main } = await import("./main.ts");
// The result is known, so handles of broken connections need not be waited for.
process.exit(await main(process.argv.slice(2)));
