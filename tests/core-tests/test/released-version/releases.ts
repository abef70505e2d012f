import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { fileURLToPath } from "node:url";

export const repository: string = fileURLToPath(new URL("../../../..", import.meta.url));

/**
 * The releases that tests and tools can build, oldest first: the first commit of each data format, named after its
 * change, and the last two versions. RELEASING.md says how to add one.
 */
const COMMITS = {
  /** Format 1: locks, fencing tokens, the markers of the restart guard, terms and handles. */
  "added-locks": "56a3c342af10d547aa7aeaa110dda8db5e4c5897",
  /** Format 2: permits, readers, node lists, the keys of the drop-ins, and `lifetimeMs` in handles. */
  "added-semaphores": "224e1bb2895c3d67579915a625293cb615f46958",
  /** Format 3: the results of `once`. Also the line of waiters, and addresses instead of placeholders in node lists. */
  "added-once": "b09746d3cc990701ced7688a0ba6184679dc39dc",
  /** Format 4: the key of a moved tombstone. Also the present names of lines and channels, and weights. */
  "moved-tombstones": "4f270e2e1f725d8ca33a8a42c9064b397fe72a2b",
  "0.9.0": "11cbf4d495173968c30271e0a77688af3aad497a",
  "0.10.0": "33fba7ecd78a05bbb3de384e576f4287ede687d5",
};

export type Release = keyof typeof COMMITS;
export type Version = Release | "current";

export const RELEASES = Object.keys(COMMITS) as readonly Release[];

/** For programs: those that follow the manual of this release must keep working. A new release does not replace it. */
export const BASELINE: Release = "0.10.0";

/** Every test of rolling deployments and stored data runs these releases, unless they are older than its feature. */
const ALWAYS_TESTED: readonly Release[] = [BASELINE, ...RELEASES.slice(-2)];

/** Whether `text` is the name of a release, or at least the first seven digits of its commit. */
export const matchesRelease = (text: string, release: Release): boolean =>
  text === release || (text.length >= 7 && COMMITS[release].startsWith(text));

/** Lists a release and all later ones. */
export const releasesSince = (first: Release): readonly Release[] =>
  RELEASES.slice(RELEASES.indexOf(first));

/** For the data of one feature: lists the first release that has it, those that changed it, and `ALWAYS_TESTED`. */
export function withNewest(first: Release, ...changes: Release[]): readonly Release[] {
  const wanted = [first, ...changes, ...ALWAYS_TESTED];
  return releasesSince(first).filter((release) => wanted.includes(release));
}

/** During a rolling deployment two versions run, and either may come first. */
export const bothOrders = (releases: readonly Release[]): [Version, Version][] =>
  releases.flatMap((release): [Version, Version][] => [
    [release, "current"],
    ["current", release],
  ]);

const git = (...args: string[]): Buffer =>
  execFileSync("git", args, { cwd: repository, maxBuffer: 2 ** 28, stdio: "pipe" });

/**
 * Writes the sources, manifests and documents of a release into a folder.
 *
 * @throws Error if this checkout has no history.
 */
export function extractRelease(release: Release, folder: string): void {
  try {
    git("cat-file", "-e", `${COMMITS[release]}^{commit}`);
  } catch (cause) {
    throw new Error(
      `this checkout lacks the commit ${COMMITS[release]} of the release ${release}. In a shallow clone, run "git fetch --unshallow". An archive has no history: use "git clone" instead`,
      { cause },
    );
  }
  mkdirSync(folder, { recursive: true });
  const input = git(
    "archive",
    COMMITS[release],
    "packages/*/src/*",
    "packages/*/package.json",
    "*.md",
  );
  execFileSync("tar", ["-x", "-C", folder], { input });
}
