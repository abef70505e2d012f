import { mkdirSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { repository } from "./repository.ts";
import { run } from "./run.ts";

const VERSIONS = { 10: "10.9.11", 12: "12.2.3" };

/** Installs a private copy of npm, and returns the variables with which `npm` is that copy. */
export async function installNpm(major: 10 | 12): Promise<{ PATH: string }> {
  const folder = join(repository, ".cache", `npm-${major}`);
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    join(folder, "package.json"),
    JSON.stringify({ dependencies: { npm: VERSIONS[major] } }),
  );
  await run(folder, "npm", ["install"]);
  return { PATH: join(folder, "node_modules/.bin") + delimiter + process.env["PATH"] };
}
