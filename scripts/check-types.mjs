import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { main, run } from "./command.mjs";

// `node check-types.mjs [project…]` checks the types of these projects, or of the `tsconfig.json` in this folder.
//
// It uses TypeScript 7, which checks the workspace about six times as fast as TypeScript 5. Builds and tests stay with
// TypeScript 5, because they need its compiler API.

const manifest = createRequire(import.meta.url).resolve("typescript-7/package.json");
const compiler = join(dirname(manifest), "bin/tsc");
const projects = process.argv.length > 2 ? process.argv.slice(2) : ["tsconfig.json"];

await main(async () => {
  for (const project of projects) {
    const code = await run(process.execPath, [compiler, "--project", project]);
    if (code !== 0) return code;
  }
  return 0;
});
