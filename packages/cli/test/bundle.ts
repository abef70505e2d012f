import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { buildSync } from "esbuild";
import { afterAll } from "vitest";
import { listModules, toAliases } from "../../../scripts/workspace.mjs";
import { TARGET } from "../../../tests/language.ts";

const inPackages = (path: string) => fileURLToPath(new URL(`../../${path}`, import.meta.url));

/** A folder for the files of one test file. */
export const folder: string = mkdtempSync(join(tmpdir(), "redlatch-cli-"));
afterAll(() => rmSync(folder, { recursive: true, maxRetries: 5 }));

/** The command, bundled as the package has it. It starts much faster than the sources. */
export const cli: string = join(folder, "dist/cli.js");

cpSync(inPackages("cli/package.json"), join(folder, "package.json"));
buildSync({
  entryPoints: { cli: inPackages("cli/src/main.ts") },
  outdir: join(folder, "dist"),
  splitting: true,
  bundle: true,
  format: "esm",
  platform: "node",
  target: TARGET,
  banner: {
    js: 'import { createRequire } from "node:module"; const require = createRequire(import.meta.url);',
  },
  alias: toAliases(listModules()),
});
