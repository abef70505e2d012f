import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { fileURLToPath } from "node:url";

export const repository: string = fileURLToPath(new URL("../../../..", import.meta.url));

/** The commits whose programs and data must keep working, oldest first. Add each release here. */
const COMMITS = {
  "56a3c34": "56a3c342af10d547aa7aeaa110dda8db5e4c5897",
  "224e1bb": "224e1bb2895c3d67579915a625293cb615f46958",
  b09746d: "b09746d3cc990701ced7688a0ba6184679dc39dc",
  "260c9c4e": "260c9c4ed822af3064974e202672ee8289afd343",
  "103adcdd": "103adcddb39ec47db2a2c4f784392eec9733c2a9",
  "4f270e2e": "4f270e2e1f725d8ca33a8a42c9064b397fe72a2b",
  a52622c9: "a52622c90858989dae2e9b42b5ebf59c6365dae4",
};

export type Release = keyof typeof COMMITS;
export type Version = Release | "current";

export const RELEASES = Object.keys(COMMITS) as readonly Release[];

export const NEWEST = RELEASES.at(-1) as Release;

/** Lists a release and all later ones. */
export const releasesSince = (first: Release): readonly Release[] =>
  RELEASES.slice(RELEASES.indexOf(first));

/**
 * Lists the releases against which a feature is tested: those that have introduced it or changed its data, and the
 * newest.
 *
 * - 56a3c34, data format 1: locks, fencing tokens, the restart guard, elections, handles, and the command `demo`
 * - 224e1bb, format 2: semaphores, read-write locks, node lists, the drop-ins, and most commands
 * - b09746d, format 3: `once`, `reentrant`, the line of waiters, and the command `list`
 * - 260c9c4e: `minReplicas`, and the present names of lines and their channels
 * - 103adcdd: weights, `setPermits`, the event `notStored`, `supervisedNode`, and the adapter for Bun
 * - 4f270e2e, format 4: the key of a moved tombstone, and `acquisition`, `keyPrefix` and `colocate` for own drivers
 * - a52622c9, version 0.2.0: the internal members through which a class uses the `Redlock` of another version
 */
export const withNewest = (...releases: Release[]): readonly Release[] => [
  ...new Set([...releases, NEWEST]),
];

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
      `this checkout lacks the released commit ${release}. In a shallow clone, run "git fetch --unshallow". An archive has no history: use "git clone" instead`,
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
