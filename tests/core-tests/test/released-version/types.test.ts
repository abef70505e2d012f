import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { expect, it } from "vitest";
import { listModules, listRedlatchModules, toAliases } from "../../../../scripts/workspace.mjs";
import { type CodeBlock, codeBlocksIn } from "../docs/code-blocks.ts";
import { type Compilation, findFaults } from "../docs/type-check.ts";
import { useBuilds } from "./build.ts";
import { BASELINE, repository, type Version } from "./releases.ts";

const builds = useBuilds();

const publicModules = (checkout: string) =>
  listModules(checkout).filter(({ isPrivate }) => !isPrivate);

/** Compiles against the sources of a version. `folder` has the packages of others that the blocks import. */
function compile(
  version: Version,
  blocks: readonly CodeBlock[],
  folder = "tests/core-tests",
  how: Compilation = {},
): string[] {
  const scoped = toAliases(publicModules(builds.checkout(version)));
  const bundled = listRedlatchModules()
    .filter(({ original }) => original in scoped)
    .map(({ name, original }) => [name, scoped[original]]);
  const sources = { ...scoped, ...Object.fromEntries(bundled) };
  return findFaults(blocks, join(repository, folder), sources, how);
}

/** Where and how the examples of a document are compiled. The first row that matches applies. */
const PROJECTS: readonly { files: RegExp; folder?: string; how?: Compilation }[] = [
  { files: /^docs\/guides\/own-driver\.md$/, folder: "tests/runtimes" },
  {
    files: /\/nestjs\b/,
    folder: "tests/nestjs",
    how: { experimentalDecorators: true, emitDecoratorMetadata: true },
  },
  { files: /./ },
];

/** Returns a program that imports those exports of a module that the manual names, and uses each value. */
function importDocumented(name: string, source: string, words: ReadonlySet<string>): CodeBlock {
  // Without parent nodes, the declaration of a constant does not show that it is exported.
  const setParentNodes = true;
  const code = readFileSync(source, "utf8");
  const file = ts.createSourceFile(source, code, ts.ScriptTarget.Latest, setParentNodes);
  const documented = file.statements.flatMap(exportedNames).filter(({ text }) => words.has(text));
  const lines = documented.map(
    ({ text, isType }) =>
      `import { ${text} as _${text} } from "${name}"; ${isType ? "" : `_${text};`}`,
  );
  // A class and a namespace can share a name.
  return { file: name, line: 1, code: [...new Set(lines)].join("\n") };
}

function exportedNames(statement: ts.Statement): { text: string; isType: boolean }[] {
  if (ts.isExportDeclaration(statement)) {
    return (statement.exportClause as ts.NamedExports).elements.map(({ name, isTypeOnly }) => ({
      text: name.text,
      isType: isTypeOnly || statement.isTypeOnly,
    }));
  }
  const isType = ts.isInterfaceDeclaration(statement) || ts.isTypeAliasDeclaration(statement);
  const declarations = ts.isVariableStatement(statement)
    ? statement.declarationList.declarations
    : [statement as ts.DeclarationStatement];
  return declarations
    .filter((declaration) => ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.Export)
    .map(({ name }) => ({ text: (name as ts.Identifier).text, isType }));
}

function readManual() {
  const checkout = builds.checkout(BASELINE);
  const files = readdirSync(checkout, { recursive: true, encoding: "utf8" });
  const documents = files.filter((file) =>
    /^(docs\/.*|(packages\/[^/]+\/)?README)\.md$/.test(file),
  );
  return { checkout, documents };
}

function compileExamples(version: Version, examples: readonly CodeBlock[]): string[] {
  return PROJECTS.flatMap((project) => {
    const blocks = examples.filter(
      ({ file }) => PROJECTS.find(({ files }) => files.test(file)) === project,
    );
    return blocks.length === 0 ? [] : compile(version, blocks, project.folder, project.how);
  });
}

function compileExports(version: Version): string[] {
  const { checkout, documents } = readManual();
  const text = documents.map((file) => readFileSync(join(checkout, file), "utf8")).join("\n");
  // Outside code, only words in camel case count, because an export such as `Holding` is also an English word.
  const names = text.match(/`+[^`]+`+|\b\w+[a-z][A-Z]\w*/g) ?? [];
  const words = new Set(names.join(" ").match(/\w+/g));
  const imports = publicModules(checkout).map(({ name, source }) =>
    importDocumented(name, source, words),
  );
  expect(imports.filter(({ code }) => code === "")).toEqual([]);
  return compile(version, imports);
}

it(`the examples in the manual of ${BASELINE} compile`, () => {
  const { checkout, documents } = readManual();
  const examples = codeBlocksIn(checkout, documents);
  expect(examples.length).toBeGreaterThan(60);
  expect(compileExamples("current", examples)).toEqual([]);
});

it(`the exports that the manual of ${BASELINE} names still exist`, () => {
  expect(compileExports("current")).toEqual([]);
});

it("control: the examples do not compile with a release that lacks one of their options", () => {
  const examples = codeBlocksIn(builds.checkout(BASELINE), ["docs/guides/once.md"]);
  expect(compileExamples("moved-tombstones", examples)).toContainEqual(
    expect.stringContaining("'allowEviction'"),
  );
});

it("control: an export is missed in a release that lacks it", () => {
  expect(compileExports("moved-tombstones")).toContainEqual(
    expect.stringContaining("no exported member 'runScheduled'"),
  );
});
