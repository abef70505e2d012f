import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { copyRepository } from "../src/repository.ts";

// When `npm pack` and `npm run demo` build again. The test of the demo covers the build itself.

const copy = mkdtempSync(join(tmpdir(), "redlatch-build-state-"));
let state: { isRedlatchStale(): boolean; recordBuild(build: () => void): Promise<void> };

const edit = (file: string) => appendFileSync(join(copy, file), "\n");

function emptyDist(): void {
  rmSync(join(copy, "dist"), { recursive: true, force: true });
  mkdirSync(join(copy, "dist"));
}

beforeAll(async () => {
  await copyRepository(copy);
  state = await import(pathToFileURL(join(copy, "scripts/build-state.mjs")).href);
});
beforeEach(() => state.recordBuild(emptyDist));
afterAll(() => rmSync(copy, { recursive: true, force: true }));

it("a build stays current after a change of documents or tests", () => {
  edit("README.md");
  edit("packages/core/test/tally.test.ts");
  expect(state.isRedlatchStale()).toBe(false);
});

it.each([
  "packages/connection/src/index.ts",
  "packages/core/src/new-file.ts",
  "packages/cli/package.json",
  "scripts/build-redlatch.mjs",
  "tsconfig.base.json",
])("a build is stale after a change of %s", (file) => {
  edit(file);
  expect(state.isRedlatchStale()).toBe(true);
});

it("a build is stale if a source was changed while it ran", async () => {
  await state.recordBuild(() => edit("packages/core/src/index.ts"));
  expect(state.isRedlatchStale()).toBe(true);
});

it("a build that did not finish is stale", async () => {
  const interrupted = state.recordBuild(() => {
    emptyDist();
    throw new Error("interrupted");
  });
  await expect(interrupted).rejects.toThrow("interrupted");
  expect(state.isRedlatchStale()).toBe(true);
});
