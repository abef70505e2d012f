import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { expect, it } from "vitest";
import { listModules, listRedlatchModules, toAliases } from "../../../../scripts/workspace.mjs";
import { type CodeBlock, codeBlocksIn } from "../docs/code-blocks.ts";
import { findFaults } from "../docs/type-check.ts";
import { useBuilds } from "./build.ts";
import { RELEASES, repository } from "./releases.ts";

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

/** Returns a program that imports everything that a module exports, and uses each value. */
function importEverything(name: string, source: string): CodeBlock {
  const file = ts.createSourceFile(source, readFileSync(source, "utf8"), ts.ScriptTarget.Latest);
  const exported = file.statements.flatMap(exportedNames);
  const lines = exported.map(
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

it.each(RELEASES)(
  "the examples in the manual of %s compile, and all its exports still exist",
  (release) => {
    const checkout = builds.checkout(release);
    const files = readdirSync(checkout, { recursive: true, encoding: "utf8" });
    const documents = files.filter((file) =>
      /^(docs\/.*|(packages\/[^/]+\/)?README)\.md$/.test(file),
    );
    const examples = codeBlocksIn(checkout, documents).filter(needsOnlyClients);
    const imports = publicModules(checkout).map(({ name, source }) =>
      importEverything(name, source),
    );
    expect(examples.length).toBeGreaterThan(20);
    expect(imports.filter(({ code }) => code === "")).toEqual([]);
    expect(compile([...examples, ...imports])).toEqual([]);
  },
);
