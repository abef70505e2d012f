import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestProject } from "vitest/node";
import { repository, version } from "./repository.ts";
import { run } from "./run.ts";

declare module "vitest" {
  interface ProvidedContext {
    /** The file that `npm pack` has made of the package `redlatch`. */
    archive: string;
  }
}

/** Builds all published packages, and packs `redlatch`, before any test reads the built files. */
export async function setup(project: TestProject): Promise<() => void> {
  if (!existsSync(join(repository, ".git"))) {
    throw new Error(
      'the installation tests need a git repository: use "git clone" instead of an archive',
    );
  }
  const folder = mkdtempSync(join(tmpdir(), "redlatch-packed-"));
  await run(repository, "npm", ["pack", "--pack-destination", folder]);
  project.provide("archive", join(folder, `redlatch-${version}.tgz`));
  const only = "--filter=./packages/*";
  await run(repository, "pnpm", ["turbo", "run", "build", only, "--no-update-notifier"]);
  return () => rmSync(folder, { recursive: true, force: true });
}
