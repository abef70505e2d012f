import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { main, output, run } from "./command.ts";

// `node check-package.ts [options for attw]` packs the package in this folder, and checks the packed file with publint
// and attw. It packs with pnpm, as a release does. attw would call npm, which takes five times as long in the workspace.

await main(async () => {
  const folder = mkdtempSync(join(tmpdir(), "redlatch-package-"));
  const archive = join(folder, "package.tgz");
  try {
    output("pnpm", ["pack", "--out", archive]);
    const code = await run("publint", ["run", archive, "--strict"]);
    return code === 0 ? await run("attw", [archive, ...process.argv.slice(2)]) : code;
  } finally {
    rmSync(folder, { recursive: true });
  }
});
