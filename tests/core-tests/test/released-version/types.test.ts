import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { expect, it } from "vitest";
import { listModules, listRedlatchModules, toAliases } from "../../../../scripts/workspace.mjs";
import { type CodeBlock, codeBlocksIn } from "../docs/code-blocks.ts";
import { findFaults } from "../docs/type-check.ts";
import { useBuilds } from "./build.ts";
import { BASELINE, repository } from "./releases.ts";

const builds = useBuilds();

const publicModules = (checkout: string) =>
  listModules(checkout).filter(({ isPrivate }) => !isPrivate);

const sources = toAliases([...publicModules(repository), ...listRedlatchModules()]);

const compile = (blocks: readonly CodeBlock[]) =>
  findFaults(blocks, fileURLToPath(new URL(".", import.meta.url)), sources);

/** Examples for frameworks and other runtimes would test the types of those. */
const needsOnlyClients = ({ code }: CodeBlock) =>
  ts
    .preProcessFile(code)
    .importedFiles.every(({ fileName }) =>
      /^(@?redlatch|node:|(io|@upstash\/)?redis$)/.test(fileName),
    );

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
  return { file: name, line: 1, code: lines.join("\n") };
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

it(`the examples in the manual of ${BASELINE} compile`, () => {
  const { checkout, documents } = readManual();
  const examples = codeBlocksIn(checkout, documents).filter(needsOnlyClients);
  expect(examples.length).toBeGreaterThan(20);
  expect(compile(examples)).toEqual([]);
});

it(`the exports that the manual of ${BASELINE} names still exist`, () => {
  const { checkout, documents } = readManual();
  const text = documents.map((file) => readFileSync(join(checkout, file), "utf8")).join("\n");
  // Outside code, only words in camel case count, because an export such as `Holding` is also an English word.
  const names = text.match(/`+[^`]+`+|\b\w+[a-z][A-Z]\w*/g) ?? [];
  const words = new Set(names.join(" ").match(/\w+/g));
  const imports = publicModules(checkout).map(({ name, source }) =>
    importDocumented(name, source, words),
  );
  expect(imports.filter(({ code }) => code === "")).toEqual([]);
  expect(compile(imports)).toEqual([]);
});
