import { existsSync, readdirSync } from "node:fs";
import { availableParallelism } from "node:os";
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { defaultExclude, defineConfig } from "vitest/config";
import { listModules, listRedlatchModules, toAliases } from "./scripts/workspace.mjs";

const fromRoot = (path: string) => fileURLToPath(new URL(path, import.meta.url));

// Tests run against the sources, so that a change needs no build first. The built packages are
// checked by the packaging tasks and, in every runtime, by tests/runtimes.
const alias = toAliases([...listModules(), ...listRedlatchModules()]);

/** The files that `npm test` runs, from each project's folder `test`. `npm run test:full` runs all others. */
const QUICK: Readonly<Record<string, readonly string[]>> = {
  core: ["**/*"],
  "core-tests": [
    "layers",
    "memory/!(busy-lock|cost-of-waiting|fairness|permit-turns|reply-order)",
    "simulation/scenarios/!(restart-guard)",
    "simulation/first-seeds",
    "real-servers/{contention,fencing,sharing}",
  ],
  redlock: ["scenarios"],
  "redlock-4": ["scenarios"],
  "redis-semaphore": ["scenarios"],
  cli: ["run"],
  reentrant: ["*"],
};

/** Without a tier, vitest sees all files. */
const tier = process.env["REDLATCH_TIER"];

function selectFiles(name: string) {
  const quick = (QUICK[name] ?? []).map((pattern) => `test/${pattern}.test.ts`);
  return {
    include: tier === "quick" ? quick : ["test/**/*.test.ts"],
    exclude: [...defaultExclude, ...(tier === "full" ? quick : [])],
  };
}

const project = (folder: string, options: Record<string, unknown> = {}) => ({
  resolve: { alias },
  test: {
    name: basename(folder),
    root: fromRoot(folder),
    ...selectFiles(basename(folder)),
    // Timeouts only end tests that hang. Replies can take seconds under load.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    expect: { poll: { timeout: 30_000 } },
    ...options,
  },
});

/** Lists the folders in `parent` that have tests. */
const foldersIn = (parent: string) =>
  readdirSync(fromRoot(parent))
    .map((name) => `${parent}/${name}`)
    .filter((folder) => existsSync(fromRoot(`${folder}/test`)));

export default defineConfig({
  test: {
    // Most tests wait for servers, so more files than cores can run at once.
    maxWorkers: availableParallelism() + 2,
    // Tests end servers on purpose.
    onConsoleLog: (log) => !log.startsWith("[redlatch]"),
    projects: [
      ...foldersIn("packages").map((folder) => project(folder)),
      project("tests/core-tests"),
      project("tests/test-servers"),
      project("tests/nestjs"),
      // These run the built packages.
      ...[...foldersIn("apps"), "benchmarks"].map((folder) =>
        project(folder, { globalSetup: fromRoot("apps/build.ts") }),
      ),
      project("tests/runtimes", {
        globalSetup: fromRoot("tests/runtimes/src/install-consumer.ts"),
      }),
      project("tests/install", {
        globalSetup: fromRoot("tests/install/src/build.ts"),
        testTimeout: 600_000,
        hookTimeout: 600_000,
      }),
    ],
  },
});
