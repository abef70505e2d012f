import { existsSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { main, output, run } from "./command.ts";
import { inRepository, root } from "./repository.mjs";

// `node check-types.ts [project…]` checks the types of these projects. Without arguments, it checks every
// `tsconfig*.json` in the folders of the workspace, for which the packages have to be built.
//
// It uses TypeScript 7, which is several times as fast as TypeScript 6. Builds and tests stay with TypeScript 6,
// because they need its compiler API.

const manifest = createRequire(import.meta.url).resolve("typescript-7/package.json");
const compiler = join(dirname(manifest), "bin/tsc");
const compile = (...args: string[]) => run(process.execPath, [compiler, ...args]);

async function checkEach(projects: readonly string[]): Promise<number> {
  for (const project of projects) {
    const code = await compile("--project", project);
    if (code !== 0) return code;
  }
  return 0;
}

/** Checks all projects in one process, which reads the declarations that they share only once. */
async function checkWorkspace(): Promise<number> {
  const listed = ["ls-files", "--cached", "--others", "--exclude-standard", "*/tsconfig*.json"];
  const files = output("git", listed, { cwd: root }).trim().split("\n");
  const projects = files.map((file) => inRepository(file)).filter(existsSync);
  try {
    return await compile("--build", "--force", ...projects);
  } finally {
    // `--build` always writes these files, and `--force` never reads them.
    for (const project of projects)
      rmSync(project.replace(/json$/, "tsbuildinfo"), { force: true });
  }
}

const projects = process.argv.slice(2);
await main(() => (projects.length > 0 ? checkEach(projects) : checkWorkspace()));
