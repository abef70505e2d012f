import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { fileURLToPath } from "node:url";

export const repository: string = fileURLToPath(new URL("../../../..", import.meta.url));

/** The commits whose programs and data must keep working, oldest first. Name each release after what it brought. */
const COMMITS = {
  /** Data format 1: locks, fencing tokens, the restart guard, elections, handles, and the command `demo`. */
  "added-locks": "56a3c342af10d547aa7aeaa110dda8db5e4c5897",
  /** Format 2: semaphores, read-write locks, node lists, the drop-ins, and most commands. */
  "added-semaphores": "224e1bb2895c3d67579915a625293cb615f46958",
  /** Format 3: `once`, `reentrant`, the line of waiters, and the command `list`. */
  "added-once": "b09746d3cc990701ced7688a0ba6184679dc39dc",
  /** `minReplicas`, and the present names of lines and their channels. */
  "renamed-lines": "260c9c4ed822af3064974e202672ee8289afd343",
  /** Weights, `setPermits`, the event `notStored`, `supervisedNode`, and the adapter for Bun. */
  "added-weights": "103adcddb39ec47db2a2c4f784392eec9733c2a9",
  /** Format 4: the key of a moved tombstone, and `acquisition`, `keyPrefix` and `colocate` for own drivers. */
  "moved-tombstones": "4f270e2e1f725d8ca33a8a42c9064b397fe72a2b",
  /** Version 0.2.0: the internal members through which a class uses the `Redlock` of another version. */
  "shared-redlock": "a52622c90858989dae2e9b42b5ebf59c6365dae4",
  /** Version 0.3.0: `outageWaitMs`. */
  "added-outage-wait": "c57061c23013342234295cd159031619a6006e4e",
  /** Version 0.4.0: timeouts that run in two halves, so that a busy process gets its locks. */
  "split-timeouts": "6cbf43e9bee565d750b55663956d3b626322bb2f",
  /** Version 0.4.1: a minimum hold that counts from when the grant is read. */
  "hold-from-grant": "5f9b26443cd593401c08a1013e382064df9f9f93",
  /** Version 0.4.2: work that never begins under an expired lease. */
  "checked-before-work": "17c9d21a15a95f8e0307803a69a96d85930426d7",
  /** Version 0.5.0: locks by owner. */
  "added-locks-by-owner": "3c317ea0782e5a2063d669047a2e6958059f451c",
  /** Version 0.6.0: a release by owner that outlasts an outage. */
  "repeated-deletions": "fec439e3b3225874304c82bacddc877ab0e86260",
  /** Version 0.7.0: `runScheduled` and the IDs of its runs, and the package for NestJS. */
  "added-scheduled-jobs": "c3ae5a77e21ab47bce8e8da27003090dcbae45ad",
  /** Version 0.7.1: warnings of a repeated run and of a `waitUntil` that throws, and `@LockedCron` under Sentry. */
  "warned-of-repeated-runs": "958bf4970e91de285e64552187ec3ef6ab68f33e",
  /** Version 0.7.2: a limit on how long `waitUntil` waits for the undo of a failed attempt. */
  "limited-wait-for-undo": "4c6989508a4f47eb83ea0432013b7b21453e1e48",
  /** Version 0.7.3: a second retry after a lost connection, except in Workers. */
  "added-second-retry": "86dacdd3557762a20f8052c6e2c2f1ec2f0a1cb2",
  /** Version 0.7.4: a gap between tickets, so that a later batch of calls stays behind an earlier one. */
  "added-ticket-gap": "075d5c93f0bd8ace2397ba41ebb5ff0f86b7f22f",
  /** Version 0.7.5: messages that name the fixes for ACLs on Redis 6 and for `forwardRef` in NestJS. */
  "named-two-fixes": "5bd6ee3208ec39661ad4d5ed1e60975778f2eff5",
  /** Version 0.7.6: spans of acquisitions that are dated by the wall clock. */
  "dated-spans": "3f591180e42cfe5d44eb67753c17d65b223f88a5",
  /** Version 0.7.7: an error at start-up if NestJS will shut the locks down before a queue's worker. */
  "checked-shutdown-order": "60c194738ff25eed0e282b5afde9bd7d72ec54bd",
  /** Version 0.7.8: calls that report an outage although they gave up in the queue of their process. */
  "remembered-outages": "352b4e6f501a2c9995a355694de3c964336300de",
  /** Version 0.7.9: shorter pauses between the releases that are repeated while a server restarts. */
  "shortened-release-pauses": "705b233b29c83a76a934a81f7552e37a12fafc90",
  /** Version 0.7.10: no repeated undo of an attempt that Redis has rejected. */
  "settled-rejections": "5f650573eda4f16f7e8e3e6b8007e064e1c569db",
  /** Version 0.7.11: errors that name the likely or true cause of a failed connection. */
  "named-connection-causes": "3eb15aea8d38f767d93424a4dd3cf3e165648d73",
  /** Version 0.7.12: a warning if an ioredis Cluster goes on in database 0. */
  "warned-of-refused-database": "4ab9a2bea506d69fc8166a888797d975f86089cf",
  /** Version 0.7.13. */
  "0.7.13": "38c8037970d4c3697f4a51613c0842bc7d6df645",
};

export type Release = keyof typeof COMMITS;
export type Version = Release | "current";

export const RELEASES = Object.keys(COMMITS) as readonly Release[];

export const NEWEST = RELEASES.at(-1) as Release;

/** For programs: those that follow the manual of this release must keep working. A new release does not replace it. */
export const BASELINE: Release = "0.7.13";

/** Whether `text` is the name of a release, or at least the first seven digits of its commit. */
export const matchesRelease = (text: string, release: Release): boolean =>
  text === release || (text.length >= 7 && COMMITS[release].startsWith(text));

/** Lists a release and all later ones. */
export const releasesSince = (first: Release): readonly Release[] =>
  RELEASES.slice(RELEASES.indexOf(first));

/**
 * Lists the releases against which a feature is tested: those that have introduced it or changed its data, and the
 * newest.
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
