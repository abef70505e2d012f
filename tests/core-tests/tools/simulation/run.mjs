import { fileURLToPath } from "node:url";
import { build } from "esbuild";

// `pnpm simulate`. The program is built first, from the current sources.
const path = (file) => fileURLToPath(new URL(file, import.meta.url));
const outdir = path("../../.cache/simulation");
await build({
  entryPoints: [path("main.ts"), path("worker.ts")],
  outdir,
  outExtension: { ".js": ".mjs" },
  bundle: true,
  splitting: true,
  format: "esm",
  platform: "node",
  target: "node26",
  sourcemap: true,
  logLevel: "error",
  alias: {
    "@redlatch/core": path("../../../../packages/core/src/index.ts"),
    "@redlatch/testing/simulator": path("../../../../packages/testing/src/simulator/index.ts"),
    "@redlatch/testing": path("../../../../packages/testing/src/index.ts"),
  },
});
const { main } = await import(new URL("../../.cache/simulation/main.mjs", import.meta.url).href);
process.exitCode = await main(path("../../../../"), process.argv.slice(2));
