import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { beforeAll, beforeEach, expect, inject, it } from "vitest";
import { bun } from "../../../runtimes/src/runtimes.ts";
import { packageManagers } from "../../src/package-managers.ts";
import { FIRST_LOCK, useProjects } from "../../src/projects.ts";
import { commitBuild, commitChanges, readJson, version } from "../../src/repository.ts";
import { readRegistry, run } from "../../src/run.ts";

const archive = inject("archive");
const {
  server,
  createClone,
  createFolder,
  createProject,
  installFromGit,
  expectInstalled,
  expectAllProgramsWork,
} = useProjects();
let clone: string;

/** Each build from a clone adds one character to this file. */
const buildLog = join(createFolder(), "builds");
const countBuilds = () => readFileSync(buildLog, "utf8").length;

async function logBuilds(folder: string): Promise<void> {
  const code = `(await import("node:fs")).appendFileSync(${JSON.stringify(buildLog)}, ".");\n`;
  appendFileSync(join(folder, "scripts/build-redlatch.mjs"), code);
  await commitChanges(folder, "Log builds");
}

beforeAll(async () => {
  clone = await createClone();
  await commitBuild(clone);
  await logBuilds(clone);
});
beforeEach(() => writeFileSync(buildLog, ""));

it("the README's command installs from git with npm 10, and builds once", async () => {
  await expectInstalled(await installFromGit(10, clone));
  expect(countBuilds()).toBe(1);
});

it.each(["pnpm", "yarn"] as const)("%s installs from git, and builds once", async (name) => {
  const project = createProject();
  await packageManagers[name](project, [`git+file://${clone}`, "ioredis"]);
  await expectInstalled(project);
  expect(countBuilds()).toBe(1);
});

// With a pin, or if it is not on PATH, pnpm downloads a copy of itself. It then stops before the build if the registry
// serves no signatures.
it("pnpm installs from a git repository that pins no pnpm, and builds once", async () => {
  const unpinned = await createClone();
  const { packageManager: _, ...manifest } = readJson(unpinned, "package.json");
  writeFileSync(join(unpinned, "package.json"), JSON.stringify(manifest));
  await logBuilds(unpinned);
  const project = createProject();
  await packageManagers.pnpm(project, [`git+file://${unpinned}`, "ioredis"]);
  await expectInstalled(project);
  expect(countBuilds()).toBe(1);
});

it("`npm pack` builds once, although it runs both `prepack` and `prepare`", async () => {
  const folder = await createClone();
  await logBuilds(folder);
  await run(folder, "npm", ["install", "--ignore-scripts"]);
  await run(folder, "npm", ["pack"]);
  expect(countBuilds()).toBe(1);
});

it.each(Object.entries(packageManagers))(
  "%s installs the branch with built files",
  async (_, install) => {
    const project = createProject();
    await install(project, [`git+file://${clone}#built`, "ioredis"]);
    await expectInstalled(project);
  },
);

it.each(["pnpm", "yarn"] as const)(
  "%s installs the packed file, and programs of all kinds take a lock",
  async (name) => {
    const project = createProject();
    await packageManagers[name](project, [archive, "ioredis"]);
    await expectInstalled(project);
    await expectAllProgramsWork(project);
  },
);

it("Yarn 4 installs the packed file, and runs the README's first program and the command", async () => {
  const project = createProject();
  const program = createRequire(import.meta.url).resolve("@yarnpkg/cli-dist/bin/yarn.js");
  const env = {
    REDIS_URL: server().url,
    YARN_ENABLE_TELEMETRY: "0",
    YARN_GLOBAL_FOLDER: createFolder(),
    YARN_NPM_REGISTRY_SERVER: await readRegistry(),
  };
  const yarn = (...args: string[]) => run(project, process.execPath, [program, ...args], env);
  await yarn("add", archive, "ioredis");
  expect(await yarn("node", "lock.mjs")).toBe(FIRST_LOCK);
  const job = ["run", "--nodes", env.REDIS_URL, "job", "--", "echo", "locked"];
  expect(await yarn("redlatch", ...job)).toBe("locked\n");
});

it("Bun cannot build from git, and is told to install the packed file, which works", async () => {
  const env = { BUN_INSTALL_CACHE_DIR: createFolder(), npm_config_registry: await readRegistry() };
  const fromGit = run(createProject(), bun.program, ["add", "--trust", `git+file://${clone}`], env);
  await expect(fromGit).rejects.toThrow("pass the packed file to `bun add`");

  const project = createProject();
  await run(project, bun.program, ["add", archive, "ioredis"], env);
  await expectInstalled(project);
});

it.each([
  { redis: "4.7.0", ioredis: "4.28.5" },
  { redis: "5.8.0", "@upstash/redis": "1.19.3", "@opentelemetry/api": "1.1.0" },
])("npm accepts the package beside %j", async (dependencies) => {
  const project = createProject(dependencies);
  await run(project, "npm", ["install", "--package-lock-only", "--strict-peer-deps", archive]);
  const { packages } = readJson(project, "package-lock.json");
  expect(packages["node_modules/redlatch"].version).toBe(version);
  expect(packages["node_modules/redis"].version).toBe(dependencies.redis);
});
