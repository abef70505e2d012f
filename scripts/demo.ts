import { existsSync } from "node:fs";
import { isRedlatchStale } from "./build-state.mjs";
import { main, output, run } from "./command.ts";
import { inRepository, readJson, root } from "./repository.mjs";
import { environmentWithTools, removeNpmInstallation } from "./tools.ts";

// `npm run demo`: builds the package `redlatch` if necessary, and runs its command `demo`.

const { bin, devDependencies } = readJson(inRepository("package.json"));

/** Returns whether the build's dependencies are there, whichever package manager has installed them. */
function isInstalled(): boolean {
  return Object.entries(devDependencies).every(([name, version]) => {
    const manifest = inRepository("node_modules", name, "package.json");
    return existsSync(manifest) && readJson(manifest).version === version;
  });
}

/** Installs only the root's dependencies, and keeps what `npm test` or `pnpm install` has installed. */
function installWithPnpm(): void {
  const options = { cwd: root, env: environmentWithTools() };
  removeNpmInstallation();
  output("pnpm", ["install", "--frozen-lockfile", "--filter=redlatch"], options);
}

/** For Windows, where the workspace is not supported. npm is a batch file there, which only a shell can start. */
function installWithNpm(): void {
  output("npm ci --include=dev --ignore-scripts", [], { cwd: root, shell: true });
}

await main(() => {
  if (!isInstalled()) {
    console.error("Installing the build tools into node_modules …");
    if (process.platform === "win32") installWithNpm();
    else installWithPnpm();
  }
  if (isRedlatchStale()) {
    console.error("Building redlatch …");
    output(process.execPath, [inRepository("scripts/build-redlatch.mjs")]);
  }
  return run(process.execPath, [inRepository(bin.redlatch), "demo", ...process.argv.slice(2)]);
});
