import { appendFileSync, existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { requireProgram } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { readBlocks } from "../src/documents.ts";
import { createNewUser } from "../src/new-user.ts";
import { copyRepository } from "../src/repository.ts";
import { execute, run } from "../src/run.ts";

/** Copies the tracked files into a new folder. The copy has no `node_modules` and no build. */
async function createClone(): Promise<{ home: string; clone: string }> {
  const home = mkdtempSync(join(tmpdir(), "redlatch-demo-"));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const clone = join(home, "redlatch");
  await copyRepository(clone);
  return { home, clone };
}

/** Reads the column "with the lock" of the table that ends the demo. */
function expectProof(printed: string): void {
  const read = (row: string) => Number(new RegExp(`^${row} +(\\d+) `, "m").exec(printed)?.[1]);
  expect(read("acquisitions"), printed).toBeGreaterThan(1);
  expect(read("most workers inside at once"), printed).toBe(1);
  expect(read("actual count"), printed).toBe(read("acquisitions"));
  expect(printed).toMatch(/^PROVED: /m);
}

it("the README's first command works in a fresh clone with only Node and npm, and a second time", async () => {
  const { home, clone } = await createClone();
  const type = await createNewUser(home);
  const [command] = readBlocks("README.md", "Try, install and test")[0]!.split("\n");
  expect(command).toMatch(/^npm run demo /);

  const first = await type(clone, command!);
  expectProof(first.stdout);
  expect(first.stderr).toMatch(/^Installing .*\nBuilding .*\n$/);

  const second = await type(clone, "npm run demo -- --seconds 6");
  expectProof(second.stdout);
  expect(second.stderr).toBe("");
});

it("the demo works before and after `npm test`, and builds again after a change of a private package", async () => {
  const { clone } = await createClone();
  const runDemo = () => execute("npm", ["run", "demo", "--", "--seconds", "6"], { cwd: clone });
  expectProof((await runDemo()).stdout);

  // One file of tests is enough, because all stages before the tests run in full.
  const server = { REDLATCH_REDIS_SERVER: requireProgram("redis-server") };
  const tested = await run(clone, "npm", ["test", "--", "test/tally.test.ts"], server);
  expect(tested).toContain("The quick tests passed");

  appendFileSync(join(clone, "packages/connection/src/index.ts"), 'console.log("Changed");\n');
  const { stdout, stderr } = await runDemo();
  expectProof(stdout);
  expect(stderr).toMatch(/^Building .*\n$/);
  expect(readFileSync(join(clone, "dist/ioredis.js"), "utf8")).toContain('console.log("Changed")');
  expect(existsSync(join(clone, "node_modules/.bin/vitest"))).toBe(true);
});
