import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { editText } from "@redlatch/test-servers";
import { afterAll, beforeAll, expect, it } from "vitest";
import { readBlocks, readProgram } from "../../src/documents.ts";
import { FIRST_LOCK, useProjects } from "../../src/projects.ts";
import { published, readJson, repository, version } from "../../src/repository.ts";
import { run, runLines } from "../../src/run.ts";
import { type Registry, startRegistry } from "../../src/start-registry.ts";

// Follows the manual's steps for the separate packages, from a new clone to a lock in a new project.

const { server, createClone, createFolder, createProject } = useProjects();

const [pack, ...installing] = readBlocks("docs/reference/installing.md", "Separate packages");
const [npmInstall, pnpmOverride, pnpmAdd] = installing.map((block) =>
  editText(block, [/VERSION/g, version]),
);

/** Installing and building all packages takes minutes on a busy machine. */
const BUILDING_MS = 600_000;

let packedFiles: string;
/** Has no packages, so the results do not depend on what is published on npm. */
let registry: Registry;

beforeAll(async () => {
  registry = await startRegistry(new Map());
  packedFiles = createFolder();
  await runLines(await createClone(), editText(pack!, ["/path/to/project", packedFiles]), {
    TURBO_TELEMETRY_DISABLED: "1",
  });
}, BUILDING_MS);

afterAll(() => registry?.[Symbol.asyncDispose]());

function createProjectWithFiles(): string {
  const project = createProject();
  cpSync(packedFiles, project, { recursive: true });
  writeFileSync(join(project, ".npmrc"), registry.setting);
  const program = editText(
    readProgram("README.md", "lock.mjs"),
    ['"redlatch"', '"@redlatch/core"'],
    ['"redlatch/ioredis"', '"@redlatch/ioredis"'],
  );
  writeFileSync(join(project, "lock.mjs"), program);
  return project;
}

const takeLock = (project: string) =>
  run(project, process.execPath, ["lock.mjs"], { REDIS_URL: server().url });

it("an npm project takes a lock with the separate packages, also after npm ci", async () => {
  const project = createProjectWithFiles();
  await runLines(project, npmInstall!);
  expect(await takeLock(project)).toBe(FIRST_LOCK);
  await run(project, "npm", ["ci"]);
  expect(await takeLock(project)).toBe(FIRST_LOCK);
});

it("a pnpm project takes a lock with the separate packages, but only with the manual's override", async () => {
  const project = createProjectWithFiles();
  await expect(runLines(project, pnpmAdd!)).rejects.toThrow("ERR_PNPM_FETCH_404");
  writeFileSync(join(project, "pnpm-workspace.yaml"), pnpmOverride!);
  await runLines(project, pnpmAdd!);
  expect(await takeLock(project)).toBe(FIRST_LOCK);
});

it("apart from the core, the separate packages depend on each other only as the manual says", () => {
  const dependencies = published.flatMap((folder) => {
    const manifest = readJson(repository, folder, "package.json");
    return Object.keys(manifest.dependencies ?? {})
      .filter((name) => name.startsWith("@redlatch/") && name !== "@redlatch/core")
      .map((name) => `${manifest.name} needs ${name}`);
  });
  expect(dependencies).toEqual([
    "@redlatch/bun needs @redlatch/driver",
    "@redlatch/cli needs @redlatch/ioredis",
    "@redlatch/cli needs @redlatch/testing",
  ]);
});
