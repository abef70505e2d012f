import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { editText, type ServerPool, startServers } from "@redlatch/test-servers";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { readDocument } from "../src/documents.ts";
import { expectPinnedVersions, pinnedVersions, pinVersion } from "../src/pinned-versions.ts";
import { readJson, repository, version } from "../src/repository.ts";
import { run, runLines } from "../src/run.ts";
import { type Registry, startRegistry } from "../src/start-registry.ts";
import { findTypeErrors } from "../src/type-check.ts";

/** The packages that replace others under an alias, by their folders. */
const replacements = ["redlock", "redlock-4", "redis-semaphore"] as const;

// The packages that replace `redlock` and `redis-semaphore`, installed as docs/start/coming-from-redlock.md says.

const folder = mkdtempSync(join(tmpdir(), "redlatch-aliases-"));
let pool: ServerPool;
let registry: Registry;

beforeAll(async () => {
  pool = await startServers(1);
  const only = replacements.map((name) => `--filter=@redlatch/${name}`);
  await run(repository, "pnpm", [...only, "pack", "--pack-destination", folder]);
  registry = await startRegistry(
    new Map(
      replacements.map((name) => [
        join(repository, "packages", name),
        join(folder, `redlatch-${name}-${version}.tgz`),
      ]),
    ),
  );
});

afterAll(async () => {
  await registry?.[Symbol.asyncDispose]();
  await pool?.stop();
  rmSync(folder, { recursive: true, force: true });
});

/** Creates a user's project with these files. */
function createProject(manifest: object, files: Readonly<Record<string, string>>): string {
  const project = mkdtempSync(join(folder, "project-"));
  const defaults = { name: "project", overrides: pinnedVersions };
  writeFileSync(join(project, "package.json"), JSON.stringify({ ...defaults, ...manifest }));
  writeFileSync(join(project, ".npmrc"), registry.setting);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text);
  return project;
}

const install = (project: string, ...packages: string[]) =>
  run(project, "npm", ["install", ...packages.map(pinVersion)]);

const start = (project: string, program: string) =>
  run(project, process.execPath, [program], { REDIS_URL: pool.servers[0]!.url });

const CLIENT = "new Redis(process.env.REDIS_URL)";
const TYPED = `
  import { Redis } from "ioredis";
  import Redlock from "redlock";
  export const redlock = new Redlock([new Redis()], { retryCount: 1 });
`;

/** Prints `ExecutionError` for the replacement. In the original, the class extends `Error`. */
const PARENT_OF_RESOURCE_LOCKED =
  'console.log(Object.getPrototypeOf(require("nest-locks").ResourceLockedError).name);';

describe.each([
  {
    alias: "redlock@npm:@redlatch/redlock",
    required: 'require("redlock").default',
    lock: 'acquire(["a"], 1000)',
  },
  {
    alias: "redlock@npm:@redlatch/redlock-4",
    required: 'require("redlock")',
    lock: 'lock("a", 1000)',
  },
])("$alias", ({ alias, required, lock }) => {
  it("the alias gives programs of all kinds the replacement", async () => {
    const use = `const redlock = new Redlock([${CLIENT}]);
      redlock.${lock}.then((lock) => lock.release?.() ?? lock.unlock())
        .then(() => redlock.quit()).then(() => console.log(Redlock.name));`;
    const project = createProject(
      {},
      {
        "module.mjs": `import { Redis } from "ioredis"; import Redlock from "redlock"; ${use}`,
        "common.cjs": `const { Redis } = require("ioredis"); const Redlock = ${required}; ${use}`,
        "types.mts": TYPED,
        "types.cts": TYPED,
      },
    );
    await install(project, alias, "ioredis");
    expectPinnedVersions(project);
    expect(await start(project, "module.mjs")).toBe("Redlock\n");
    expect(await start(project, "common.cjs")).toBe("Redlock\n");
    const programs = ["types.mts", "types.cts"].map((file) => join(project, file));
    expect(findTypeErrors(programs, { skipLibCheck: true })).toEqual([]);
  });
});

it("the alias gives programs of all kinds the replacement of redis-semaphore", async () => {
  const use = `const redis = ${CLIENT}; const mutex = new Mutex(redis, "a");
    mutex.acquire().then(() => mutex.release()).then(() => redis.quit())
      .then(() => console.log(Mutex.name));`;
  const typed = `
    import { Redis } from "ioredis";
    import { type LockOptions, Mutex } from "redis-semaphore";
    import type { Lock } from "redis-semaphore/lib/Lock";
    const options: LockOptions = { lockTimeout: 5000 };
    export const lock: Lock = new Mutex(new Redis(), "a", options);
  `;
  const project = createProject(
    {},
    {
      "module.mjs": `import { Redis } from "ioredis"; import { Mutex } from "redis-semaphore"; ${use}`,
      "common.cjs": `const { Redis } = require("ioredis"); const { Mutex } = require("redis-semaphore"); ${use}`,
      "types.mts": typed,
      "types.cts": typed,
    },
  );
  await install(project, "redis-semaphore@npm:@redlatch/redis-semaphore", "ioredis");
  expectPinnedVersions(project);
  expect(await start(project, "module.mjs")).toBe("Mutex\n");
  expect(await start(project, "common.cjs")).toBe("Mutex\n");
  const programs = ["types.mts", "types.cts"].map((file) => join(project, file));
  expect(findTypeErrors(programs, { skipLibCheck: true })).toEqual([]);
});

it.each([
  ["redlock", "redlock"],
  ["redlock-4", "redlock"],
  ["redis-semaphore", "redis-semaphore"],
])("the manual's command installs the packed file of %s as %s", async (name, original) => {
  const project = createProject({}, { "program.cjs": `require("${original}");` });
  const file = `redlatch-${name}-${version}.tgz`;
  cpSync(join(folder, file), join(project, file));
  const command = `npm install ${original}@file:redlatch-${name}-VERSION.tgz`;
  expect(readDocument("docs/start/coming-from-redlock.md")).toContain(command);
  await runLines(project, editText(command, ["VERSION", version]));
  expectPinnedVersions(project);
  expect(readJson(project, "node_modules", original, "package.json").name).toBe(
    `@redlatch/${name}`,
  );
  await start(project, "program.cjs");
});

it("overrides replace the redlock of another package", async () => {
  const wrapper = join(folder, "nest-locks");
  mkdirSync(wrapper);
  const manifest = {
    name: "nest-locks",
    version: "1.0.0",
    dependencies: { redlock: "5.0.0-beta.2" },
  };
  writeFileSync(join(wrapper, "package.json"), JSON.stringify(manifest));
  writeFileSync(join(wrapper, "index.js"), 'module.exports = require("redlock");');
  await run(wrapper, "npm", ["pack", "--pack-destination", folder]);
  const project = createProject(
    { overrides: { ...pinnedVersions, redlock: `npm:@redlatch/redlock@^${version}` } },
    { "program.cjs": PARENT_OF_RESOURCE_LOCKED },
  );
  await install(project, join(folder, "nest-locks-1.0.0.tgz"));
  expect(await start(project, "program.cjs")).toBe("ExecutionError\n");
});

it("the manual's override replaces the redlock of another package, and keeps the other versions of the lockfile", async () => {
  const wrapper = createProject(
    { name: "nest-locks", version: "2.0.0", dependencies: { redlock: "5.0.0-beta.2" } },
    { "index.js": 'module.exports = require("redlock");' },
  );
  // Only the lockfile may keep the version of `ms`.
  const { ms: _, ...otherVersions } = pinnedVersions;
  const project = createProject(
    { overrides: otherVersions },
    { "program.cjs": PARENT_OF_RESOURCE_LOCKED },
  );
  await run(wrapper, "npm", ["pack", "--pack-destination", project]);
  // npm saves the range ^2.1.1, which has newer versions.
  await install(project, "./nest-locks-2.0.0.tgz", "ms@2.1.1");
  const file = `redlatch-redlock-${version}.tgz`;
  cpSync(join(folder, file), join(project, file));

  const page = editText(readDocument("docs/reference/replacements.md"), ["VERSION", version]);
  const [, json, command] = /```json\n(.*?)```[^`]*`(npm install)`/s.exec(page)!;
  const { dependencies, overrides } = JSON.parse(json!);
  const manifest = readJson(project, "package.json");
  Object.assign(manifest.dependencies, dependencies);
  Object.assign(manifest.overrides, overrides);
  writeFileSync(join(project, "package.json"), JSON.stringify(manifest));
  await runLines(project, command!);

  expect(await start(project, "program.cjs")).toBe("ExecutionError\n");
  expect(readJson(project, "node_modules/ms/package.json").version).toBe("2.1.1");
});
