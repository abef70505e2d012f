import { existsSync, rmSync } from "node:fs";
import { Failure, main, output, run } from "./command.mjs";
import { ensurePrograms } from "./programs.mjs";
import { inRepository, root } from "./repository.mjs";
import { readReport, reportPath } from "./test-report.mjs";
import { environmentWithTools, removeNpmInstallation } from "./tools.mjs";

// `npm test` (quick) and `npm run test:full`. Further arguments go to vitest.
const [tier, ...vitestArguments] = process.argv.slice(2);

/** Filters for `pnpm install`. They leave out the apps, benchmarks and other runtimes, which are most of the download. */
const LIBRARY = [
  "--filter=redlatch",
  "--filter=@redlatch/scripts",
  "--filter=./packages/*",
  "--filter=@redlatch/core-tests",
  "--filter=@redlatch/test-servers",
];

const TIERS = {
  quick: {
    dependencies: () => install(LIBRARY),
    "Redis server": () => ensurePrograms(["redis-server"]),
    // Without the option, biome colours each character in a pipe.
    "format and lint": () => pnpm("exec", "biome", "ci", ...inPipe("--colors=off")),
    types: () => pnpm("exec", "node", "scripts/check-types.mjs", "tsconfig.sources.json"),
    build: () => pnpm("--silent", "run", "build"),
    tests: runTests,
  },
  full: {
    "git history": requireHistory,
    programs: () => ensurePrograms(),
    dependencies: () => install([]),
    "build and packaging": () => turbo("build", "packaging"),
    types: () => pnpm("exec", "node", "scripts/check-types.mjs"),
    "public API": () => pnpm("exec", "node", "scripts/api-report.mjs"),
    "unused code": () => pnpm("exec", "knip"),
    tests: runTests,
  },
};

let environment;

async function runPnpm(args, variables) {
  environment ??= { ...environmentWithTools(), REDLATCH_TIER: tier };
  const code = await run("pnpm", args, { cwd: root, env: { ...environment, ...variables } });
  if (code !== 0) throw new Failure(`exit code ${code}`);
}

function pnpm(...args) {
  return runPnpm(args, {});
}

function inPipe(...options) {
  return process.stdout.isTTY ? [] : options;
}

function install(filters) {
  console.log("Installing npm packages into node_modules, with the pinned pnpm through npx");
  removeNpmInstallation();
  return pnpm("install", "--frozen-lockfile", ...filters, ...inPipe("--loglevel=error"));
}

function turbo(...args) {
  const quiet = ["--output-logs=errors-only", "--no-update-notifier"];
  // The tasks download nothing, and Node 20 would parse these certificates in each of their many processes.
  return runPnpm(["exec", "turbo", "run", ...args, ...quiet], { NODE_EXTRA_CA_CERTS: "" });
}

function requireHistory() {
  const reason = "The full tests build the released versions from their commits.";
  if (!existsSync(inRepository(".git"))) throw new Failure(`${reason} Run them in a git clone.`);
  if (output("git", ["rev-parse", "--is-shallow-repository"], { cwd: root }).trim() === "true") {
    throw new Failure(`${reason} Run \`git fetch --unshallow\` first.`);
  }
}

async function runTests() {
  const reporters = [
    "--reporter=default",
    "--reporter=json",
    `--outputFile.json=${reportPath(tier)}`,
  ];
  await pnpm("exec", "vitest", "run", ...reporters, ...vitestArguments);
  const { skipped } = readReport(tier);
  // Arguments such as -t skip tests on purpose.
  if (skipped.length > 0 && vitestArguments.length === 0) {
    throw new Failure(`Every test has to run, but these were skipped:\n${skipped.join("\n")}`);
  }
}

await main(async () => {
  if (!Object.hasOwn(TIERS, tier)) {
    throw new Failure("usage: node scripts/test.mjs quick|full [arguments for vitest]");
  }
  rmSync(reportPath(tier), { force: true });
  const times = [];
  for (const [name, stage] of Object.entries(TIERS[tier])) {
    console.log(`\n── ${name}`);
    const start = performance.now();
    try {
      await stage();
    } catch (error) {
      console.error(`\n✗ The ${tier} tests failed at the stage "${name}"`);
      throw error;
    }
    times.push(`${name} ${((performance.now() - start) / 1_000).toFixed(1)} s`);
  }
  console.log(`\n✓ The ${tier} tests passed (${times.join(" · ")})`);
  return 0;
});
