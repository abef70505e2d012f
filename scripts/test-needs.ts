import { PROGRAMS } from "../tests/test-servers/src/programs/find-program.ts";

// What tests need before they can run. Each path names a test file, or a folder with a last slash, from the root.

/** The tests of the core that start no server. */
export const IN_VIRTUAL_TIME = [
  "tests/core-tests/test/memory/",
  "tests/core-tests/test/simulation/",
];

/** The first row that contains a test applies. All other tests need only the default server. */
const PROGRAMS_BY_FOLDER = [
  { folders: ["packages/core/", ...IN_VIRTUAL_TIME], programs: [] },
  {
    folders: ["packages/cli/", "packages/ioredis/", "packages/redis/"],
    programs: ["redis-server", "twemproxy"],
  },
  { folders: ["apps/playground/", "apps/site/"], programs: ["chromium"] },
  {
    folders: ["tests/core-tests/"],
    programs: Object.keys(PROGRAMS).filter((name) => name !== "chromium"),
  },
];

export const isInside = (path: string, folders: readonly string[]): boolean =>
  folders.some((folder) => path.startsWith(folder));

/** Lists the programs that these tests start. */
export function listNeededPrograms(paths: readonly string[]): string[] {
  const rows = paths.map((path) =>
    PROGRAMS_BY_FOLDER.find(({ folders }) => isInside(path, folders)),
  );
  return [...new Set(rows.flatMap((row) => row?.programs ?? ["redis-server"]))];
}

/** Returns whether these tests may import more than `npm test` installs, as those of the apps and the guides do. */
export function needsWholeWorkspace(paths: readonly string[]): boolean {
  const installed = ["packages/", "tests/test-servers/", ...IN_VIRTUAL_TIME];
  return paths.some((path) => !isInside(path, installed));
}
