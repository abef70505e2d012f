import "../../../test-servers/src/processes/register-loader.mjs";

// `pnpm chaos`.
const { main } = await import("./main.ts");
// The result is known, so handles of broken connections need not be waited for.
process.exit(await main(process.argv.slice(2)));
