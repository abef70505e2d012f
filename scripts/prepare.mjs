import { existsSync } from "node:fs";
import { isRedlatchStale } from "./build-state.mjs";
import { inRepository } from "./repository.mjs";

// Builds the package `redlatch`, unless its build is current. npm and Yarn run this script as `prepare`: after an
// installation in this folder, before packing, and for users who install from git. pnpm prepares a clone from git with
// `pnpm install`, which builds nothing, so it needs this script as `prepack`.
//
// This script and all that it imports are JavaScript, because Node strips no types under `node_modules`. Bun runs it
// there, and so do npm and Yarn if their cache is there.

/** `pnpm install` installs the whole workspace, and builds nothing. */
const isForWorkspace =
  process.env["npm_lifecycle_event"] === "prepare" &&
  process.env["npm_command"] === "install" &&
  process.env["npm_config_user_agent"]?.startsWith("pnpm") &&
  existsSync(inRepository("node_modules/.pnpm"));

/** Bun's users get here although they have installed from git. */
const advice = process.env["npm_config_user_agent"]?.startsWith("bun")
  ? "Bun does not install the build tools of a git dependency. Run `npm pack --allow-git=all git+file:///path/to/redlatch`, and pass the packed file to `bun add`"
  : "run `npm install` in its folder first, or install it from git+file://";

// npm runs this twice when it packs, or installs from git.
if (!isForWorkspace && isRedlatchStale()) {
  if (!existsSync(inRepository("node_modules/esbuild"))) {
    console.error(`redlatch cannot be built yet: ${advice}`);
    process.exit(1);
  }
  await import("./build-redlatch.mjs");
}
