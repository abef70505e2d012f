import { once } from "node:events";
import { text } from "node:stream/consumers";
import { spawnScript } from "@redlatch/test-servers";
import { expect, it } from "vitest";
import { listModules } from "../../../../../scripts/workspace.mjs";
import { FIRST_USES } from "./first-uses.ts";

const MESSAGE =
  "Redlatch needs Node.js 26 or newer, or a current Bun, Deno or workerd. This runtime lacks Map.prototype.getOrInsertComputed: upgrade it";

/** `npm test` does not install NestJS, so `tests/nestjs` has the test of these modules. */
const NESTJS_MODULES = ["@redlatch/nestjs", "@redlatch/nestjs/schedule"];

const REMOVE_METHODS = `for (const { prototype } of [Map, WeakMap]) {
  delete prototype.getOrInsert;
  delete prototype.getOrInsertComputed;
}`;

/** Runs a file without the methods of maps that Node.js 24 lacks. */
async function runOnOldRuntime(path: string, args: readonly string[] = []) {
  const child = spawnScript(new URL(path, import.meta.url), args, {
    NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(REMOVE_METHODS)}`,
  });
  const [stdout, stderr, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, "close"),
  ]);
  return { stdout, stderr, code };
}

it("every published module is tried on an old runtime", () => {
  const published = listModules().filter(({ isPrivate }) => !isPrivate);
  expect([...Object.keys(FIRST_USES), ...NESTJS_MODULES].toSorted()).toEqual(
    published.map(({ name }) => name).toSorted(),
  );
});

it("on an old runtime, every module loads, and asks for Node.js 26 at its first use", async () => {
  const { stdout, stderr, code } = await runOnOldRuntime("../fixtures/use-entry-points.ts");
  expect(code, stderr).toBe(0);
  const expected = Object.entries(FIRST_USES).flatMap(([name, uses]) =>
    Object.keys(uses).map((label) => [`${name} ${label}`, MESSAGE]),
  );
  expect(JSON.parse(stdout)).toEqual(Object.fromEntries(expected));
});

it("on an old runtime, the command line asks for Node.js 26 before it reads its arguments", async () => {
  const result = await runOnOldRuntime("../../../../../packages/cli/src/main.ts", ["status"]);
  expect(result).toEqual({ stdout: "", stderr: `error: ${MESSAGE}\n`, code: 1 });
});
