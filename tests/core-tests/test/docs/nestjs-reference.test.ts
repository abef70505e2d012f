import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { listExports, listMembers } from "./type-check.ts";

const inRepository = (path: string) =>
  fileURLToPath(new URL(`../../../../${path}`, import.meta.url));
const page = readFileSync(inRepository("docs/reference/nestjs.md"), "utf8");
const MODULE = inRepository("packages/nestjs/src/index.ts");
const SCHEDULE = inRepository("packages/nestjs/src/schedule/index.ts");

/** The names in the first column of the table under a heading. */
function listOptions(heading: string): string[] {
  const section = page.split(`# ${heading}\n`)[1]!.split("\n#")[0]!;
  return section.match(/(?<=^\| `)\w+/gm)!.sort();
}

it.each([
  ["redlatch/nestjs", MODULE],
  ["redlatch/nestjs/schedule", SCHEDULE],
])("the NestJS reference names every export of %s, and nothing else", (name, source) => {
  const row = page.split("\n").find((line) => line.startsWith(`| \`${name}\``))!;
  expect(row.match(/(?<=`)\w+(?=`)/g)?.sort()).toEqual(listExports(source).sort());
});

it("the NestJS reference names every option of the module, and nothing else", () => {
  const inherited = listMembers(inRepository("packages/core/src/index.ts"), "RedlockOptions");
  const own = listMembers(MODULE, "RedlockModuleOptions").filter((key) => !inherited.includes(key));
  expect(listOptions("forRoot")).toEqual(own.sort());
  expect(listOptions("forRootAsync")).toEqual(
    listMembers(MODULE, "RedlockModuleAsyncOptions").sort(),
  );
});
