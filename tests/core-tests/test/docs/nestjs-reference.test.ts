import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { listExports, listMembers } from "./type-check.ts";

const inRepository = (path: string) =>
  fileURLToPath(new URL(`../../../../${path}`, import.meta.url));
const page = readFileSync(inRepository("docs/guides/nestjs.md"), "utf8");
const MODULE = inRepository("packages/nestjs/src/index.ts");
const SCHEDULE = inRepository("packages/nestjs/src/schedule/index.ts");

it.each([
  ["redlatch/nestjs", MODULE],
  ["redlatch/nestjs/schedule", SCHEDULE],
])("the NestJS guide imports every export of %s, except the types of options", (name, source) => {
  const imports = page.matchAll(new RegExp(`^import \\{ (.+) \\} from "${name}";`, "gm"));
  const imported = new Set([...imports].flatMap(([, names]) => names!.split(", ")));
  const values = listExports(source).filter((exported) => !exported.endsWith("Options"));
  expect(imported).toEqual(new Set(values));
});

it("the NestJS guide names every option of the module", () => {
  const inherited = listMembers(inRepository("packages/core/src/index.ts"), "RedlockOptions");
  const own = listMembers(MODULE, "RedlockModuleOptions").filter((key) => !inherited.includes(key));
  const options = [...own, ...listMembers(MODULE, "RedlockModuleAsyncOptions")];
  expect(options).toContain("graceMs");
  expect(
    options.filter((option) => !new RegExp(`\`${option}\`|\\{ ${option}\\b`).test(page)),
  ).toEqual([]);
});
