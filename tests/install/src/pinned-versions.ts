import { existsSync, realpathSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { expect } from "vitest";
import { readJson, repository } from "./repository.ts";

// In the full tier, users' projects get the workspace's versions of other packages, so that no new release can fail
// a test. In the folder `packaging`, nothing is pinned, so they get the newest versions.

const CLIENTS = ["ioredis", "redis", "@upstash/redis"];

/** The folders of what the full tier installs besides the clients. npm also installs their dependencies. */
const DEPENDENTS = [
  ".",
  "packages/redis-semaphore",
  "packages/redlock",
  "packages/redlock-4",
  "packages/redlock/node_modules/original",
];

const isPackagingTier = expect
  .getState()
  .testPath!.startsWith(join(repository, "tests/install/test/packaging/"));

/**
 * The `overrides` of a user's project. With them, npm refuses a command that names a client without `pinVersion`, and
 * reports EOVERRIDE.
 */
export const pinnedVersions: Readonly<Record<string, string>> = isPackagingTier
  ? {}
  : readWorkspaceVersions();

/** Adds the version to an argument of `npm install` if it names a pinned package. */
export const pinVersion = (argument: string): string =>
  Object.hasOwn(pinnedVersions, argument) ? `${argument}@${pinnedVersions[argument]}` : argument;

/** In the full tier, checks that npm installed only our own packages and pinned versions. */
export function expectPinnedVersions(project: string): void {
  if (isPackagingTier) return;
  const { "": _root, ...packages } = readJson(project, "package-lock.json").packages;
  for (const path of Object.keys(packages)) {
    const { name, version } = readJson(project, path, "package.json");
    if (name === "redlatch" || name.startsWith("@redlatch/")) continue;
    expect(version, `${name} must be pinned in pinned-versions.ts`).toBe(pinnedVersions[name]);
  }
}

function readWorkspaceVersions(): Record<string, string> {
  const folders = new Set([
    ...CLIENTS.map((name) => findPackage(name, join(repository, "tests/runtimes"))),
    ...DEPENDENTS.flatMap((folder) => findDependencies(join(repository, folder))),
  ]);
  const versions: Record<string, string> = {};
  // The loop also visits the folders that it adds.
  for (const folder of folders) {
    const { name, version } = readJson(folder, "package.json");
    versions[name] ??= version;
    if (versions[name] !== version) {
      throw new Error(`cannot pin ${name} to both ${versions[name]} and ${version}`);
    }
    for (const dependency of findDependencies(folder)) folders.add(dependency);
  }
  return versions;
}

function findDependencies(folder: string): string[] {
  const { dependencies = {} } = readJson(folder, "package.json");
  return Object.keys(dependencies).map((name) => findPackage(name, folder));
}

/** Returns a package's folder. `require.resolve` would fail for a package that does not export its manifest. */
function findPackage(name: string, from: string): string {
  const parents = createRequire(join(realpathSync(from), "package.json")).resolve.paths(name) ?? [];
  const folder = parents.map((parent) => join(parent, name)).find((path) => existsSync(path));
  if (!folder) throw new Error(`${name} is not installed for ${from}. Run \`pnpm install\``);
  return realpathSync(folder);
}
