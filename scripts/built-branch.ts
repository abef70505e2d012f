import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { main, output, works } from "./command.ts";
import { readJson, root } from "./repository.mjs";

// Commits the packed package `redlatch` to the local branch `built`, so that an installation from there builds nothing.
// Does not touch the checkout.

const BRANCH = "refs/heads/built";

/** Packs and unpacks the package. Returns its folder. */
function unpackPackage(folder: string): string {
  const options = { cwd: root };
  const archive = output("npm", ["pack", "--silent", "--pack-destination", folder], options).trim();
  output("tar", ["-xzf", join(folder, archive.split("\n").at(-1)!), "-C", folder]);
  return join(folder, "package");
}

/** Without scripts, no package manager builds, or asks whether it may. */
function removeScripts(manifest: string): void {
  const { scripts, devDependencies, packageManager, ...rest } = readJson(manifest);
  writeFileSync(manifest, `${JSON.stringify(rest, null, 2)}\n`);
}

function commitFolder(workTree: string, index: string): void {
  const [name, email, commit] = output("git", ["log", "-1", "--format=%an%n%ae%n%h"], {
    cwd: root,
  }).split("\n");
  const env = {
    ...process.env,
    GIT_INDEX_FILE: index,
    GIT_AUTHOR_NAME: name,
    GIT_AUTHOR_EMAIL: email,
    GIT_COMMITTER_NAME: name,
    GIT_COMMITTER_EMAIL: email,
  };
  const git = (...args: string[]) => output("git", args, { cwd: root, env }).trim();
  git(`--work-tree=${workTree}`, "add", "--all", "--force", ".");
  const tree = git("write-tree");
  const exists = works("git", ["-C", root, "rev-parse", "--verify", BRANCH]);
  if (exists && git("rev-parse", `${BRANCH}^{tree}`) === tree) return;
  // Earlier builds stay in the history, because lockfiles name their commits.
  const parent = exists ? ["-p", BRANCH] : [];
  git("update-ref", BRANCH, git("commit-tree", tree, ...parent, "-m", `Build ${commit}`));
}

await main(() => {
  const folder = mkdtempSync(join(tmpdir(), "redlatch-built-"));
  try {
    const unpacked = unpackPackage(folder);
    removeScripts(join(unpacked, "package.json"));
    commitFolder(unpacked, join(folder, "index"));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  return 0;
});
