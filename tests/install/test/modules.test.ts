import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isRedlockError, ResourceHeldError } from "@redlatch/core";
import { editText } from "@redlatch/test-servers";
import ts from "typescript";
import { afterAll, beforeAll, expect, it } from "vitest";
import { readJson, repository } from "../src/repository.ts";
import { run } from "../src/run.ts";
import { findTypeErrors } from "../src/type-check.ts";

/** A user's project, outside this checkout. */
const project = mkdtempSync(join(tmpdir(), "redlatch-modules-"));
const manifest = readJson(repository, "package.json");
/** The types of the NestJS modules need NestJS. packaging/nestjs-projects.test.ts compiles with them. */
const modules = Object.keys(manifest.exports)
  .filter((path) => path !== "./package.json" && !path.startsWith("./nestjs"))
  .map((path) => join("redlatch", path));

beforeAll(() => {
  mkdirSync(join(project, "node_modules"));
  symlinkSync(repository, join(project, "node_modules/redlatch"));
});
afterAll(() => rmSync(project, { recursive: true, force: true }));

it("the types of all modules compile with only the types of ES2020 and DOM, and with their declarations checked", () => {
  const imports = modules.map((name, index) => `export * as module${index} from "${name}";`);
  const programs = ["all.mts", "all.cts"].map((program) => join(project, program));
  for (const program of programs) writeFileSync(program, imports.join("\n"));
  const options = {
    target: ts.ScriptTarget.ES2020,
    lib: ["lib.es2020.d.ts", "lib.dom.d.ts"],
    types: [],
    exactOptionalPropertyTypes: true,
  };
  expect(findTypeErrors(programs, options)).toEqual([]);
});

it("all modules share one copy of the core, without any Redis client installed", async () => {
  const program = `
    import { defineNode, Redlock, isRedlockError } from "redlatch";
    import { memoryNode } from "redlatch/testing";
    import { conformanceCases } from "redlatch/testing/conformance";
    import { simulate } from "redlatch/testing/simulator";
    import { ioredisNode } from "redlatch/ioredis";
    import { nodeRedisNode } from "redlatch/redis";
    import { upstashNode } from "redlatch/upstash";
    import { bunNode } from "redlatch/bun";
    import { supervisedNode } from "redlatch/driver";
    import { instrument } from "redlatch/opentelemetry";
    const redlock = new Redlock([memoryNode()]);
    instrument(redlock);
    const lease = await redlock.acquire("a");
    await redlock.acquire("a", { waitMs: 0 }).catch((error) => console.log(error.code));
    await lease.release();
    await redlock.close();`;
  writeFileSync(join(project, "program.mjs"), program);
  expect(await run(project, process.execPath, ["program.mjs"])).toBe("RESOURCE_HELD\n");
  const required = editText(
    program,
    [/import (.*) from (".*");/g, "const $1 = require($2);"],
    [/const redlock.*/s, "(async () => {$&\n})();"],
  );
  writeFileSync(join(project, "program.cjs"), required);
  expect(await run(project, process.execPath, ["program.cjs"])).toBe("RESOURCE_HELD\n");
});

it("the modules name each other as users import them", () => {
  const files = readdirSync(join(repository, "dist"));
  const texts = files.map((file) => readFileSync(join(repository, "dist", file), "utf8"));
  expect(texts.filter((text) => text.includes("@redlatch/"))).toEqual([]);
});

it("isRedlockError recognises the errors of `redlatch` and of `@redlatch/core`, in both", async () => {
  const redlatch = await import(join(repository, "dist/index.js"));
  expect(redlatch.ResourceHeldError).not.toBe(ResourceHeldError);
  expect(isRedlockError(new redlatch.ResourceHeldError(["a"]), "RESOURCE_HELD")).toBe(true);
  expect(redlatch.isRedlockError(new ResourceHeldError(["a"]), "RESOURCE_HELD")).toBe(true);
});

it("npm's lockfile, which installations from git use, has the dependencies of the manifest", () => {
  const { devDependencies, peerDependencies } = manifest;
  const locked = readJson(repository, "package-lock.json").packages[""];
  expect(locked).toMatchObject({ devDependencies, peerDependencies });
});
