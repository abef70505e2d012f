import { rmSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { listModules, toAliases } from "../../../../scripts/workspace.mjs";

// `pnpm test:service`. The program is built first, from the current sources.
// Each run has its own file, so that several services can be tried at once.
const outfile = new URL(`../../.cache/service-${process.pid}.mjs`, import.meta.url);
await build({
  entryPoints: [fileURLToPath(new URL("main.ts", import.meta.url))],
  outfile: fileURLToPath(outfile),
  bundle: true,
  packages: "external",
  alias: toAliases(listModules()),
  format: "esm",
  platform: "node",
  target: "node26",
  logLevel: "error",
});
// With this variable, ioredis would print the password.
delete process.env.DEBUG;
const { main } = await import(outfile.href).finally(() => rmSync(outfile));
// This also ends the connections, and the cases that were interrupted.
process.exit(await main());
