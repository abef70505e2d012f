import { existsSync, rmSync } from "node:fs";
import { Failure, main, output, run } from "./command.ts";
import { ensurePrograms } from "./programs.ts";
import { inRepository, readJson, root } from "./repository.mjs";
import {
  limitToFolders,
  listFiles,
  listTestFolders,
  namesFiles,
  type Tier,
} from "./test-choice.ts";
import { acquireTestLock } from "./test-lock.ts";
import { listNeededPrograms, needsWholeWorkspace } from "./test-needs.ts";
import { readReport, reportPath } from "./test-report.ts";
import {
  type CommandSettings,
  environmentWithTools,
  isTurboTask,
  isWorkspaceInstalled,
  refuseWindows,
  removeNpmInstallation,
} from "./tools.ts";
import { listPackages } from "./workspace.mjs";

// `npm test` (quick), `npm run test:full`, `npm run test:packaging`, `pnpm coverage`, and the script `test` of each
// package. Further arguments go to vitest. Unlike npm, pnpm also passes on a `--`, after which vitest would ignore them.
const [command = "", ...vitestArguments] = process.argv
  .slice(2)
  .filter((argument) => argument !== "--");

/** For the command `package`, which starts in the package's folder. */
const packageTests = listTestFolders(process.cwd());

/**
 * Filters for `pnpm install`. They leave out the apps, benchmarks, other runtimes and NestJS, which are most of the
 * download.
 */
const LIBRARY = [
  "--filter=redlatch",
  "--filter=@redlatch/scripts",
  // By name, because pnpm reads the whole path as a pattern, including the parentheses of "redlatch (1)".
  ...listPackages().map((folder) => `--filter=${readJson(`${folder}/package.json`).name}`),
  "--filter=@redlatch/core-tests",
  "--filter=@redlatch/test-servers",
  "--filter=!@redlatch/nestjs",
];

type Stages = Readonly<Record<string, () => void | Promise<void>>>;

/** The stages of each command. */
const COMMANDS: Readonly<Record<string, Stages>> = {
  quick: {
    dependencies: () => install(LIBRARY),
    programs: prepareLibraryTests,
    "format and lint": checkFormatAndLint,
    types: () => pnpm("exec", "node", "scripts/check-types.ts", "tsconfig.sources.json", "scripts"),
    build: () => pnpm("exec", "node", "scripts/prepare.mjs"),
    tests: runLibraryTests,
  },
  full: {
    "git history": requireHistory,
    programs: () => ensurePrograms(),
    dependencies: () => install([]),
    "build and sizes": () => turbo("build", "test:built"),
    types: () => pnpm("exec", "node", "scripts/check-types.ts"),
    "public API": () => pnpm("exec", "node", "scripts/api-report.ts"),
    "unused code": () => pnpm("exec", "knip"),
    tests: async () => runTests((await namesFiles(vitestArguments)) ? "all" : "full"),
  },
  packaging: {
    "Redis server": () => ensurePrograms(["redis-server"]),
    dependencies: () => install([]),
    "build, publint and attw": () =>
      turbo("packaging", "--filter=redlatch", "--filter=./packages/*"),
    tests: () => runTests("packaging"),
  },
  coverage: {
    dependencies: () => install(LIBRARY),
    programs: prepareLibraryTests,
    tests: () => runLibraryTests("--coverage.enabled=true"),
  },
  package: {
    dependencies: installIfMissing,
    programs: () => provideNeededPrograms(packageTests),
    tests: runPackageTests,
  },
};

let environment: NodeJS.ProcessEnv | undefined;

function inRoot(variables: NodeJS.ProcessEnv = {}): CommandSettings {
  environment ??= environmentWithTools();
  return { cwd: root, env: { ...environment, ...variables } };
}

async function runPnpm(args: readonly string[], variables: NodeJS.ProcessEnv): Promise<void> {
  const code = await run("pnpm", args, inRoot(variables));
  if (code !== 0) throw new Failure(`exit code ${code}`);
}

function pnpm(...args: string[]): Promise<void> {
  return runPnpm(args, {});
}

function inPipe(...options: string[]): string[] {
  return process.stdout.isTTY ? [] : options;
}

function install(filters: readonly string[]): Promise<void> {
  console.log("Installing npm packages into node_modules, with the pinned pnpm through npx");
  removeNpmInstallation();
  return pnpm("install", "--frozen-lockfile", ...filters, ...inPipe("--loglevel=error"));
}

/** Even an installation that changes nothing takes longer than the tests of a small package. */
async function installIfMissing(): Promise<void> {
  if (isWorkspaceInstalled()) return;
  await install(needsWholeWorkspace(packageTests) ? [] : LIBRARY);
}

async function checkFormatAndLint(): Promise<void> {
  // Without `--colors=off`, biome colours each character in a pipe.
  const args = ["exec", "biome", "ci", "--error-on-warnings", ...inPipe("--colors=off")];
  const code = await run("pnpm", args, inRoot());
  if (code === 0) return;
  throw new Failure(
    "Run `pnpm format` to format the files and apply safe fixes. Without pnpm, run `npm run format`.",
  );
}

function turbo(...args: string[]): Promise<void> {
  const quiet = ["--output-logs=errors-only", "--no-update-notifier"];
  return pnpm("exec", "turbo", "run", ...args, ...quiet);
}

function requireHistory(): void {
  const reason = "The full tests build the released versions from their commits.";
  if (!existsSync(inRepository(".git"))) throw new Failure(`${reason} Run them in a git clone.`);
  if (output("git", ["rev-parse", "--is-shallow-repository"], { cwd: root }).trim() === "true") {
    throw new Failure(`${reason} Run \`git fetch --unshallow\` first.`);
  }
}

/** Provides what the quick tier needs, and what the chosen files of the full tier need beyond that. */
async function prepareLibraryTests(): Promise<void> {
  ensurePrograms(["redis-server"]);
  if (!(await namesFiles(vitestArguments))) return;
  requireMatch();
  const chosen = listFiles("full", vitestArguments, inRoot());
  if (needsWholeWorkspace(chosen)) await install([]);
  provideNeededPrograms(chosen);
}

function provideNeededPrograms(tests: readonly string[]): void {
  try {
    ensurePrograms(listNeededPrograms(tests));
  } catch (error) {
    console.warn(`${(error as Error).message}\nThe tests that need these programs will fail.`);
  }
}

function requireMatch(): void {
  const advice = `Only "npm run test:full" finds the tests of apps, runtimes and installations.`;
  try {
    if (listFiles("library", vitestArguments, inRoot()).length > 0) return;
  } catch (error) {
    if (!(error as Error).message.includes("No projects matched")) throw error;
  }
  throw new Failure(`No test of the library matches "${vitestArguments.join(" ")}". ${advice}`);
}

async function runLibraryTests(...options: string[]): Promise<void> {
  const tier = (await namesFiles(vitestArguments)) ? "library" : "quick";
  return runTests(tier, [...options, ...vitestArguments]);
}

async function runPackageTests(): Promise<void> {
  const tier = (await namesFiles(vitestArguments)) ? "all" : "quick-and-full";
  return runTests(tier, await limitToFolders(packageTests, vitestArguments, inRoot()));
}

async function runTests(tier: Tier, args = vitestArguments): Promise<void> {
  const reporters = [
    "--reporter=default",
    "--reporter=json",
    `--outputFile.json=${reportPath(command)}`,
  ];
  await runPnpm(["exec", "vitest", "run", ...reporters, ...args], { REDLATCH_TIER: tier });
  const { skipped } = readReport(command);
  // Arguments such as -t skip tests on purpose.
  if (skipped.length > 0 && vitestArguments.length === 0) {
    throw new Failure(`Every test has to run, but these were skipped:\n${skipped.join("\n")}`);
  }
}

/** `turbo run test` also runs the root's `npm test`. A run in watch mode would keep the others waiting for ever. */
function takesTurns(): boolean {
  const isWatching = vitestArguments.includes("--watch") || vitestArguments.includes("-w");
  return (command === "package" || isTurboTask()) && !isWatching;
}

await main(async () => {
  // Before any stage, because the installation would delete the node_modules of `npm run demo`.
  refuseWindows();
  if (!Object.hasOwn(COMMANDS, command)) {
    throw new Failure(
      "usage: node scripts/test.ts quick|full|packaging|coverage|package [arguments for vitest]",
    );
  }
  if (takesTurns()) await acquireTestLock();
  rmSync(reportPath(command), { force: true });
  const times: string[] = [];
  for (const [name, stage] of Object.entries(COMMANDS[command]!)) {
    console.log(`\n── ${name}`);
    const start = performance.now();
    try {
      await stage();
    } catch (error) {
      console.error(`\n✗ The ${command} tests failed at the stage "${name}"`);
      throw error;
    }
    times.push(`${name} ${((performance.now() - start) / 1_000).toFixed(1)} s`);
  }
  console.log(`\n✓ The ${command} tests passed (${times.join(" · ")})`);
  return 0;
});
