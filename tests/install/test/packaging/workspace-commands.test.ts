import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { copyRepository, published, readJson, repository } from "../../src/repository.ts";
import { run, runLines, startCommand } from "../../src/run.ts";

// The everyday commands of CONTRIBUTING.md, in one fresh clone. The tests of packages come first, without any build.

const home = mkdtempSync(join(tmpdir(), "redlatch-commands-"));
const clone = join(home, "redlatch");

const shell = (lines: string, variables = {}) =>
  runLines(clone, lines, { TURBO_TELEMETRY_DISABLED: "1", ...variables });

/** Appends code to a file of the clone, which need not exist, until the test ends. */
function plant(file: string, code: string) {
  const path = join(clone, file);
  const original = existsSync(path) ? readFileSync(path, "utf8") : undefined;
  writeFileSync(path, `${original ?? ""}${code}\n`);
  onTestFinished(() => (original === undefined ? rmSync(path) : writeFileSync(path, original)));
}

const plantTest = (folder: string, body: string) =>
  plant(
    `${folder}/planted.test.ts`,
    `import fs from "node:fs"; import { it } from "vitest"; it("planted", async (test) => { ${body} });`,
  );

beforeAll(async () => {
  await copyRepository(clone);
  await shell("pnpm install --frozen-lockfile");
});

afterAll(() => rmSync(home, { recursive: true, force: true }));

it("`turbo run test` has a command for each package with tests, and caches none", async () => {
  const { tasks } = JSON.parse(await shell("pnpm exec turbo run test --dry=json"));
  const files = (await run(repository, "git", ["ls-files", "*.test.ts"])).trim().split("\n");
  const folders = new Set([...published, ...files.map((file) => file.split("/test/")[0]!)]);
  for (const folder of folders) {
    expect(tasks, folder).toContainEqual(
      expect.objectContaining({
        package: readJson(clone, folder, "package.json").name,
        command: expect.stringContaining("scripts/test.ts"),
        resolvedTaskDefinition: expect.objectContaining({ cache: false }),
      }),
    );
  }
});

it.each([
  ["@redlatch/core", "packages/core/test"],
  ["@redlatch/core", "tests/core-tests/test/memory"],
  ["@redlatch/nestjs", "tests/nestjs/test"],
  ["@redlatch/app-node-cron", "apps/node-cron/test"],
])("`pnpm --filter %s test` fails if a test in %s fails", async (name, folder) => {
  plantTest(folder, 'throw new Error("Planted fault");');
  await expect(shell(`pnpm --filter ${name} test planted`)).rejects.toThrow("Error: Planted fault");
});

it("`pnpm test` in a package fetches its programs, and a filter chooses only among its tests", async () => {
  const printed = await shell("cd packages/redis && pnpm test -- options.slow -t twemproxy");
  expect(printed).toMatch(/Test Files +1 passed \(1\)/);
  expect(printed).toMatch(/Tests +\d+ passed \| \d+ skipped/);
});

it("`pnpm test` in a package fails if its filter matches only tests of other packages", async () => {
  await expect(shell("cd packages/redis && pnpm test semaphore")).rejects.toThrow(
    'No test in packages/redis/ matches "semaphore".',
  );
});

it("`pnpm test` in a package refuses a line number, and names the option to use", async () => {
  await expect(shell("cd packages/reentrant && pnpm test reentrant.test.ts:17")).rejects.toThrow(
    "Use -t",
  );
});

it("`pnpm test` in a package fails if a test is skipped", async () => {
  plantTest("packages/reentrant/test", "test.skip();");
  await expect(shell("cd packages/reentrant && pnpm test")).rejects.toThrow(
    "were skipped:\nplanted",
  );
});

it("`turbo run test` fails after an edit of another package, although it has just passed", async () => {
  const command = "pnpm exec turbo run test --filter=@redlatch/reentrant";
  expect(await shell(command)).toContain("packages/reentrant/test/reentrant.test.ts");
  plant("packages/core/src/index.ts", 'throw new Error("Planted fault");');
  await expect(shell(command)).rejects.toThrow("Error: Planted fault");
});

it("`turbo run test` runs one package at a time, also after a killed run, and passes variables on", async () => {
  await shell("mkdir -p .cache && ln -s $$ .cache/tests.lock");
  const log = join(home, "order");
  const body = `
    fs.appendFileSync(process.env.ORDER_LOG, "start ");
    await new Promise((resolve) => setTimeout(resolve, 3_000));
    fs.appendFileSync(process.env.ORDER_LOG, "end ");`;
  for (const name of ["bun", "driver"]) plantTest(`packages/${name}/test`, body);
  await shell("pnpm exec turbo run test -F @redlatch/bun -F @redlatch/driver -- planted", {
    ORDER_LOG: log,
  });
  expect(readFileSync(log, "utf8")).toBe("start end start end ");
});

it("a package in watch mode does not keep the tests of another one waiting", async () => {
  const started = join(home, "watching");
  plantTest("packages/bun/test", 'fs.writeFileSync(process.env.STARTED, "");');
  plantTest("packages/driver/test", "");
  using _ = startCommand(clone, "pnpm -F @redlatch/bun test planted --watch", { STARTED: started });
  await expect.poll(() => existsSync(started), { timeout: 180_000 }).toBe(true);
  expect(await shell("pnpm -F @redlatch/driver test planted")).not.toContain("Waiting");
});

it("`pnpm lint` passes, and fails on a fault that is only a warning for biome", async () => {
  await shell("pnpm lint");
  plant("packages/core/src/index.ts", "const unused = 1;");
  await expect(shell("pnpm lint")).rejects.toThrow("noUnusedVariables");
});

it.each(["npm run build", "pnpm build --filter=redlatch"])(
  "`%s` builds only the package redlatch",
  async (command) => {
    await shell(`rm -rf dist packages/core/dist && ${command}`);
    expect(existsSync(join(clone, "dist/index.js"))).toBe(true);
    expect(existsSync(join(clone, "packages/core/dist"))).toBe(false);
  },
);

it("`pnpm typecheck` passes without a build, and finds faults in packages and apps", async () => {
  await shell("pnpm typecheck");
  for (const file of ["packages/nestjs/src/index.ts", "apps/node-cron/src/main.ts"]) {
    plant(file, 'export const planted: number = "text";');
  }
  const checked = shell("pnpm typecheck");
  await expect(checked).rejects.toThrow(/nestjs\/src\/index\.ts.*TS2322/);
  await expect(checked).rejects.toThrow(/node-cron\/src\/main\.ts.*TS2322/);
});

it("`pnpm build` in apps/site needs no other build, and does not warn about the target", async () => {
  const printed = await shell(
    "rm -rf dist apps/*/dist packages/*/dist && cd apps/site && pnpm build 2>&1",
  );
  expect(printed).toContain("build complete");
  expect(printed).not.toContain("Unrecognized target");
  expect(existsSync(join(clone, "apps/site/dist/playground/index.html"))).toBe(true);
});

it("`pnpm build` builds all packages and apps", async () => {
  await shell("rm -rf dist apps/*/dist packages/*/dist && pnpm build");
  const folders = [...published, "apps/node-cron", "apps/site"];
  expect(folders.filter((folder) => !existsSync(join(clone, folder, "dist")))).toEqual([]);
});

it("`pnpm build` fails on a fault in a package that another one bundles, in spite of the cache", async () => {
  const command = "pnpm build --filter=@redlatch/ioredis";
  await shell(command);
  plant("packages/connection/src/index.ts", 'import "./planted.ts";');
  await expect(shell(command)).rejects.toThrow('Could not resolve "./planted.ts"');
});
