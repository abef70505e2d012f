import { writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { run } from "./run.ts";

/** Installs packages into a user's project. */
type Install = (project: string, packages: readonly string[]) => Promise<unknown>;

const yarn = createRequire(import.meta.url).resolve("yarn/bin/yarn.js");

/** The line that pnpm asks its user to add, such as `"redlatch@git+file:///repository#1a2b3c": true`. */
const ALLOWANCE = /"redlatch@.*": true/;

/** The package managers, by name. If one is missing, its tests fail. */
export const packageManagers: Readonly<Record<"npm" | "yarn" | "pnpm", Install>> = {
  npm: (project, packages) => run(project, "npm", ["install", "--allow-git=root", ...packages]),
  yarn: (project, packages) => run(project, process.execPath, [yarn, "add", ...packages]),
  async pnpm(project, packages) {
    const install = () => run(project, "pnpm", ["add", ...packages]);
    try {
      await install();
    } catch (error) {
      // An installation from git builds the package, which the user has to allow.
      const [allowance] = ALLOWANCE.exec(String(error)) ?? [];
      if (!allowance) throw error;
      writeFileSync(join(project, "pnpm-workspace.yaml"), `allowBuilds:\n  ${allowance}\n`);
      await install();
    }
  },
};

/** pnpm skips the build scripts of dependencies, and by default fails if it has skipped one. */
export const WITHOUT_BUILDS = "strictDepBuilds: false\n";
