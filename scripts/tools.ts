import { existsSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { Failure, output } from "./command.ts";
import { inRepository, readJson } from "./repository.mjs";

/** Where a command runs, and with which environment. */
export interface CommandSettings {
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
}

/** Fails on Windows, where pnpm and npx are batch files, and where the tests lack Redis and signals. */
export function refuseWindows(): void {
  if (process.platform === "win32") {
    throw new Failure("This command does not work on Windows itself, so run it in WSL.");
  }
}

/** Returns whether turbo has started this script. */
export function isTurboTask(): boolean {
  return process.env["TURBO_HASH"] !== undefined;
}

/**
 * Returns the environment for the following commands. The pinned pnpm comes first on PATH, because turbo calls it by
 * name.
 *
 * Another pnpm on PATH is not used, because it may be corepack's, which downloads its own copy.
 */
export function environmentWithTools(): NodeJS.ProcessEnv {
  refuseWindows();
  const environment: NodeJS.ProcessEnv = {
    ...process.env,
    DO_NOT_TRACK: "1",
    TURBO_TELEMETRY_DISABLED: "1",
  };
  // In production mode pnpm would not install the tools for builds and tests.
  delete environment["NODE_ENV"];
  const { packageManager } = readJson(inRepository("package.json"));
  environment["PATH"] = pathThroughNpx(packageManager.split("+")[0]);
  return environment;
}

/**
 * Deletes `node_modules` if npm has written to it. `npm install` removes some of pnpm's links, and `pnpm install` does
 * not notice that they are missing.
 */
export function removeNpmInstallation(): void {
  if (!existsSync(inRepository("node_modules/.package-lock.json"))) return;
  rmSync(inRepository("node_modules"), { recursive: true });
}

/** Returns whether `pnpm install` has run. `npm test` and `npm run demo` install only a part, without the apps. */
export function isWorkspaceInstalled(): boolean {
  const installed = ["node_modules/vitest", "apps/site/node_modules/vitepress"];
  return installed.every((path) => existsSync(inRepository(path)));
}

function pathThroughNpx(tool: string): string {
  const print = ["node", "-p", "process.env.PATH"];
  return output("npx", ["--yes", `--package=${tool}`, "--", ...print], { cwd: tmpdir() }).trim();
}
