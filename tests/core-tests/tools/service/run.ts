import "../../../test-servers/src/processes/use-sources.ts";

// With this variable, ioredis would print the password.
delete process.env["DEBUG"];

// `pnpm test:service` starts here. Node would resolve a static import before the hook is registered.
const { main } = await import("./main.ts");
// This also ends the connections, and the cases that were interrupted.
process.exit(await main());
