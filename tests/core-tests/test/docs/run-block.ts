import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { build } from "esbuild";
import ts from "typescript";
import { listModules, listRedlatchModules, toAliases } from "../../../../scripts/workspace.mjs";
import { TARGET } from "../../../language.ts";
import { codeBlocksIn } from "./code-blocks.ts";

const root = fileURLToPath(new URL("../../../..", import.meta.url));
const folder = fileURLToPath(new URL("../../.cache/docs", import.meta.url));

/** The block of a document whose first line is a comment with this file name. */
function blockNamed(document: string, name: string): string {
  const block = codeBlocksIn(root, [document]).find(({ code }) => code.startsWith(`// ${name}\n`));
  if (!block) throw new Error(`${document} has no block that begins with "// ${name}"`);
  return block.code;
}

/** Imports such a block from a file in `outDir`, which decides what packages it finds. `edit` can change the block. */
export async function runBlock<Module>(
  document: string,
  name: string,
  outDir = folder,
  edit = (code: string): string => code,
): Promise<Module> {
  const { outputText } = ts.transpileModule(edit(blockNamed(document, name)), {
    compilerOptions: {
      module: ts.ModuleKind.ESNext,
      target: ts.ScriptTarget[TARGET],
      experimentalDecorators: true,
      emitDecoratorMetadata: true,
    },
  });
  mkdirSync(outDir, { recursive: true });
  const path = join(outDir, name.replace(/\.ts$/, ".js"));
  writeFileSync(path, outputText);
  return import(path);
}

/** Makes a program of such a block and this repository's sources, for a process of its own. `edit` can change the block. */
export async function buildProgram(
  document: string,
  name: string,
  edit = (code: string): string => code,
  outDir = join(folder, "programs"),
): Promise<URL> {
  const outfile = join(outDir, name.replace(/\.ts$/, ".mjs"));
  await build({
    stdin: {
      contents: edit(blockNamed(document, name)),
      loader: "ts",
      resolveDir: dirname(fileURLToPath(import.meta.url)),
    },
    outfile,
    bundle: true,
    packages: "external",
    format: "esm",
    platform: "node",
    target: TARGET,
    alias: toAliases([...listModules(), ...listRedlatchModules()]),
  });
  return pathToFileURL(outfile);
}

/** The code of a document in a language that its tests run by themselves, all blocks of it. */
export const codeIn = (document: string, language: string): string =>
  codeBlocksIn(root, [document], language)
    .map(({ code }) => code)
    .join("\n");
