import { existsSync, readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

// Says which tier runs a test file, and in what kind of worker. All paths begin at the root of the repository.

export const fromRoot = (path: string): string =>
  fileURLToPath(new URL(`../${path}`, import.meta.url));

/** Lists the folders in `parent` that have tests. */
export const listTestedFolders = (parent: string): string[] =>
  readdirSync(fromRoot(parent))
    .map((name) => `${parent}/${name}`)
    .filter((folder) => existsSync(fromRoot(`${folder}/test`)));

/** The folders whose dependencies `npm test` installs. */
const LIBRARY_FOLDERS = [
  ...listTestedFolders("packages"),
  "tests/core-tests",
  "tests/test-servers",
];

const LIBRARY_FILES = LIBRARY_FOLDERS.flatMap((folder) => listTestFiles(`${folder}/test/`));

export const LIBRARY: string[] = LIBRARY_FOLDERS.map((folder) => `${folder}/test/**/*.test.ts`);

/** The files that `npm test` runs. A folder leaves out its `*.slow.test.ts`. */
export const QUICK: string[] = toGlobs([
  ...listTestedFolders("packages").map((folder) => `${folder}/test/`),
  "tests/core-tests/test/{memory,simulation/by-owner,simulation/scenarios}/",
  "tests/core-tests/test/{docs/reference-defaults,layers,simulation/first-seeds}",
  "tests/core-tests/test/lua-files/{declared-keys,generated}",
  "tests/core-tests/test/real-servers/{fencing/cluster,fencing/fencing,waiting/contention}",
  "tests/test-servers/test/edit-text",
]).map((glob) => glob.replace("*.test.ts", "!(*.slow).test.ts"));

/**
 * The files that `npm run test:packaging` runs. That tier has no project for `packages` or `tests/test-servers`.
 * `npm run test:full` runs all files that neither list has.
 */
export const PACKAGING: string[] = toGlobs([
  "tests/install/test/packaging/",
  // The slow tests of the repository's own tools.
  "tests/install/test/choosing-tests",
  "tests/core-tests/test/{mutations/mutations,simulation/runner}",
  "benchmarks/test/scenarios",
]);

/**
 * The files that share workers. Most others break servers and connections, and a client that one of them leaves behind
 * would keep reconnecting during the next.
 */
export const SHARING_WORKERS: string[] = [
  ...QUICK,
  ...toGlobs(["tests/core-tests/test/{docs,memory,simulation}/"]),
];

/** The files that replace modules or load them again. That works only for modules that vitest loads itself. */
export const MOCKING: string[] = LIBRARY_FILES.filter((file) =>
  /\bvi\.(mock|doMock|resetModules)\(/.test(readFileSync(fromRoot(file), "utf8")),
);

export const NOT_MOCKING: string[] = LIBRARY_FILES.filter((file) => !MOCKING.includes(file));

/**
 * Takes folders, which end with a slash, and files without `.test.ts`. A path may have one list of names in braces.
 *
 * @throws Error if a name matches no file. Otherwise a renamed file would leave its list unnoticed.
 */
function toGlobs(paths: readonly string[]): string[] {
  return paths.flatMap(expandBraces).map((name) => {
    const isFolder = name.endsWith("/");
    const path = isFolder ? name : `${name}.test.ts`;
    const hasMatch = isFolder ? listTestFiles(path).length > 0 : existsSync(fromRoot(path));
    if (!hasMatch) {
      throw new Error(`No test file matches ${path}. Update the lists in tests/test-files.ts`);
    }
    return isFolder ? `${path}**/*.test.ts` : path;
  });
}

/** @param folder - Ends with a slash. */
function listTestFiles(folder: string): string[] {
  if (!existsSync(fromRoot(folder))) return [];
  return readdirSync(fromRoot(folder), { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".test.ts"))
    .map((file) => `${folder}${file}`);
}

function expandBraces(path: string): string[] {
  const [before, names = "", after = ""] = path.split(/[{}]/);
  return names.split(",").map((name) => `${before}${name}${after}`);
}
