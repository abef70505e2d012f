import { relative } from "node:path";
import { Failure, output } from "./command.ts";
import { root } from "./repository.mjs";
import { IN_VIRTUAL_TIME, isInside } from "./test-needs.ts";
import type { CommandSettings } from "./tools.ts";

// Which tests the arguments of `npm test` choose, and which belong to a package.

/** The values of `REDLATCH_TIER`, which `vitest.config.ts` reads. */
export type Tier = "quick" | "full" | "packaging" | "quick-and-full" | "library" | "all";

/** The tests that are kept outside their package. ARCHITECTURE.md says why. */
const TESTED_ELSEWHERE: Readonly<Record<string, readonly string[]>> = {
  "packages/core/": IN_VIRTUAL_TIME,
  "packages/nestjs/": ["tests/nestjs/"],
};

/** Whether these arguments for vitest name projects or files. Those are looked for in all tiers. */
export async function namesFiles(args: readonly string[]): Promise<boolean> {
  const { filter, options } = await parseArguments(args);
  return filter.length > 0 || options.project !== undefined;
}

/** Lists the files that these arguments choose from a tier, as paths from the root. */
export function listFiles(
  tier: Tier,
  args: readonly string[],
  { cwd, env }: CommandSettings,
): string[] {
  const list = ["exec", "vitest", "list", "--filesOnly", ...args, "--json"];
  const listed = output("pnpm", list, { cwd, env: { ...env, REDLATCH_TIER: tier } });
  return JSON.parse(listed).map(({ file }: { file: string }) => relative(root, file));
}

/** Lists the folders with the tests of the package in `packageFolder`, as paths from the root. */
export function listTestFolders(packageFolder: string): string[] {
  const folder = `${relative(root, packageFolder)}/`;
  return [folder, ...(TESTED_ELSEWHERE[folder] ?? [])];
}

/**
 * Returns arguments for vitest that choose only tests in these folders. Vitest runs a file that matches any filter, so
 * the user's filters cannot stand beside the folders. They are replaced with the files that match both.
 */
export async function limitToFolders(
  folders: readonly string[],
  args: readonly string[],
  settings: CommandSettings,
): Promise<string[]> {
  const { filter } = await parseArguments(args);
  if (filter.length === 0) return [...folders, ...args];
  if (filter.some((name) => /:\d+$/.test(name))) {
    throw new Failure('A package cannot choose a test by its line. Use -t "part of its name".');
  }
  const files = listFiles("all", filter, settings).filter((file) => isInside(file, folders));
  if (files.length === 0) {
    throw new Failure(`No test in ${folders.join(" or ")} matches "${filter.join(" ")}".`);
  }
  const positions = filter.map((name) => args.indexOf(name));
  return [...files, ...args.filter((_, position) => !positions.includes(position))];
}

async function parseArguments(args: readonly string[]) {
  // vitest may not be installed yet when this module is loaded.
  const { parseCLI } = await import("vitest/node");
  return parseCLI(["vitest", "run", ...args]);
}
