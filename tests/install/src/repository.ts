import { cpSync, existsSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { run } from "./run.ts";

export const repository: string = fileURLToPath(new URL("../../..", import.meta.url));

export const readJson = (...path: string[]): ReturnType<typeof JSON.parse> =>
  JSON.parse(readFileSync(join(...path), "utf8"));

/** All published packages have this version. */
export const version: string = readJson(repository, "package.json").version;

/** The folders of the published packages, from the root. */
export const published: readonly string[] = [
  ".",
  ...readdirSync(join(repository, "packages")).map((name) => `packages/${name}`),
]
  .filter((folder) => existsSync(join(repository, folder, "package.json")))
  .filter((folder) => !readJson(repository, folder, "package.json").private);

/** Creates a git repository with the files of this checkout, including changes that are not committed. */
export async function copyRepository(folder: string): Promise<void> {
  const listed = ["ls-files", "--cached", "--others", "--exclude-standard", "--deduplicate", "-z"];
  const files = (await run(repository, "git", listed)).split("\0").filter(Boolean);
  for (const file of files.filter((file) => existsSync(join(repository, file)))) {
    cpSync(join(repository, file), join(folder, file), { recursive: true });
  }
  await run(folder, "git", ["init", "--quiet", "--initial-branch=main"]);
  await run(folder, "git", ["add", "--all"]);
  await commitChanges(folder, "Everything");
}

/** Commits the changes to the tracked files of a copy. */
export async function commitChanges(folder: string, message: string): Promise<void> {
  const identity = ["-c", "user.name=test", "-c", "user.email=test@example.com"];
  // A contributor's git may be set to sign every commit, but it has no key for this identity.
  const commit = ["commit", "--all", "--quiet", "--no-gpg-sign", "--message", message];
  await run(folder, "git", [...identity, ...commit]);
}

/** Commits the built package to the branch `built` of a copy, as the release workflow does. */
export async function commitBuild(folder: string): Promise<void> {
  // Installed and built like this checkout.
  symlinkSync(join(repository, "node_modules"), join(folder, "node_modules"));
  cpSync(join(repository, "dist"), join(folder, "dist"), { recursive: true });
  await run(folder, process.execPath, ["scripts/built-branch.ts"]);
}
