import { appendFileSync, cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { requireProgram } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { readBlocks } from "../src/documents.ts";
import { createNewUser } from "../src/new-user.ts";
import { copyRepository, repository } from "../src/repository.ts";
import { execute, run } from "../src/run.ts";

/** Copies the tracked files into a new home folder. The copy has no `node_modules` and no build. */
async function createHomeWithClone(): Promise<{ home: string; clone: string }> {
  const home = mkdtempSync(join(tmpdir(), "redlatch-demo-"));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const clone = join(home, "redlatch");
  await copyRepository(clone);
  return { home, clone };
}

/** Reads the column "with the lock" of the table that ends the demo. */
function expectProof(printed: string): void {
  const read = (row: string) => Number(new RegExp(`^${row} +(\\d+) `, "m").exec(printed)?.[1]);
  expect(read("expected count"), printed).toBeGreaterThan(0);
  expect(read("actual count"), printed).toBe(read("expected count"));
  // If the machine stalls for the demo's TTL of two seconds, a worker is still inside when its lease has ended. The
  // demo then adds a row, and the worker writes nothing.
  const leasesLost = read("leases lost in time") || 0;
  expect(read("most workers inside at once"), printed).toBeLessThanOrEqual(1 + leasesLost);
  expect(printed).toMatch(/^PROVED: /m);
}

/** Lists what the script has said that it does before the demo. */
const listSteps = (stderr: string) => stderr.match(/^(Installing|Building)\b/gm) ?? [];

it("the README's demo works in a fresh clone with only Node and npm, and a second time", async () => {
  const { home, clone } = await createHomeWithClone();
  const runAsNewUser = await createNewUser(home);
  const [command] = readBlocks("README.md", "Try and test")[0]!.split("\n");
  expect(command).toMatch(/^npm run demo /);

  const first = await runAsNewUser(clone, command!);
  expectProof(first.stdout);
  expect(listSteps(first.stderr)).toEqual(["Installing", "Building"]);

  const second = await runAsNewUser(clone, "npm run demo -- --seconds 6");
  expectProof(second.stdout);
  expect(listSteps(second.stderr)).toEqual([]);
});

it("the demo, `npm test` and `npm install` can follow each other, and the demo builds a changed private package", async () => {
  const { clone } = await createHomeWithClone();
  const runDemo = (...args: string[]) =>
    execute("npm", ["run", "demo", "--", ...args], { cwd: clone });
  // The test above covers the first build and the first demo. This one reuses the checkout's build and type check.
  for (const result of ["dist", ".cache/sources.tsbuildinfo"]) {
    const path = join(repository, result);
    if (existsSync(path)) cpSync(path, join(clone, result), { recursive: true });
  }
  expect(listSteps((await runDemo("--help")).stderr)).toContain("Installing");

  // npm damages an installation of pnpm that has the tools for tests.
  await run(clone, "pnpm", ["install", "--frozen-lockfile", "--filter=@redlatch/scripts"]);
  await run(clone, "npm", ["install"]);

  // One file of tests is enough, because all stages before the tests run in full.
  const server = { REDLATCH_REDIS_SERVER: requireProgram("redis-server") };
  const tested = await run(clone, "npm", ["test", "--", "test/tally.test.ts"], server);
  expect(tested).toContain("The quick tests passed");

  appendFileSync(join(clone, "packages/connection/src/index.ts"), 'console.log("Changed");\n');
  const { stdout, stderr } = await runDemo("--seconds", "6");
  expectProof(stdout);
  expect(listSteps(stderr)).toEqual(["Building"]);
  expect(readFileSync(join(clone, "dist/ioredis.js"), "utf8")).toContain('console.log("Changed")');
  expect(existsSync(join(clone, "node_modules/.bin/vitest"))).toBe(true);
});
