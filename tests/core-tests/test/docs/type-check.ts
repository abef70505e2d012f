import ts from "typescript";
import { LIBRARIES, TARGET } from "../../../language.ts";
import type { CodeBlock } from "./code-blocks.ts";

/** What a careful user compiles with. */
const USER_OPTIONS: ts.CompilerOptions = {
  strict: true,
  exactOptionalPropertyTypes: true,
  noUncheckedIndexedAccess: true,
  target: ts.ScriptTarget[TARGET],
  module: ts.ModuleKind.NodeNext,
  moduleDetection: ts.ModuleDetectionKind.Force,
  lib: LIBRARIES,
  types: ["node"],
  noEmit: true,
  skipLibCheck: true,
  // For the sources of the packages, which stand in for their builds.
  allowImportingTsExtensions: true,
};

/** What differs from these options, such as the types of packages, or decorators. */
export type Compilation = ts.CompilerOptions;

/** As in the tsconfig.json that NestJS 10 and `next build` generate. */
export const WITHOUT_STRICT: Compilation = {
  strict: false,
  exactOptionalPropertyTypes: false,
  noUncheckedIndexedAccess: false,
};

/**
 * Compiles each block as a module of its own, which lies in `folder` as far as imports go. `sources` says
 * which file a package's name stands for, `types` which packages' global types are there.
 *
 * @returns one line for each fault: document, line and what the compiler says
 */
export function findFaults(
  blocks: readonly CodeBlock[],
  folder: string,
  sources: Readonly<Record<string, string>>,
  how: Compilation = {},
): string[] {
  const paths = Object.fromEntries(Object.entries(sources).map(([name, path]) => [name, [path]]));
  const options = { ...USER_OPTIONS, paths, ...how };
  const modules = new Map(
    blocks.map((block, index) => [`${folder}/block-${index}.ts`, block] as const),
  );
  const program = ts.createProgram(
    [...modules.keys()],
    options,
    createHost(modules, options, folder),
  );
  return [...modules].flatMap(([path, block]) => {
    const source = program.getSourceFile(path);
    const slips = program.getSyntacticDiagnostics(source);
    // What was not understood has no meaning to check.
    const faults = slips.length > 0 ? slips : program.getSemanticDiagnostics(source);
    return faults.map((fault) => faultLine(block, fault));
  });
}

/** Files on disk, libraries above all, are parsed once for all programs. */
const parsed = new Map<string, ts.SourceFile | undefined>();

function createHost(
  modules: ReadonlyMap<string, CodeBlock>,
  options: ts.CompilerOptions,
  folder: string = process.cwd(),
): ts.CompilerHost {
  const host = ts.createCompilerHost(options);
  const { fileExists, readFile, getSourceFile } = host;
  return {
    ...host,
    getCurrentDirectory: () => folder,
    fileExists: (path) => modules.has(path) || fileExists(path),
    readFile: (path) => modules.get(path)?.code ?? readFile(path),
    getSourceFile(path, language, ...rest) {
      const block = modules.get(path);
      if (block) return ts.createSourceFile(path, block.code, language);
      return parsed.getOrInsertComputed(path, () => getSourceFile(path, language, ...rest));
    },
  };
}

function faultLine(block: CodeBlock, { file, start, messageText }: ts.Diagnostic): string {
  const { line } = file?.getLineAndCharacterOfPosition(start ?? 0) ?? { line: 0 };
  return `${block.file}:${block.line + line}: ${ts.flattenDiagnosticMessageText(messageText, " ")}`;
}

function readExports(path: string): { checker: ts.TypeChecker; exports: ts.Symbol[] } {
  const program = ts.createProgram([path], USER_OPTIONS, createHost(new Map(), USER_OPTIONS));
  const checker = program.getTypeChecker();
  const module = checker.getSymbolAtLocation(program.getSourceFile(path)!)!;
  return { checker, exports: checker.getExportsOfModule(module) };
}

function readType(path: string, typeName: string): { checker: ts.TypeChecker; type: ts.Type } {
  const { checker, exports } = readExports(path);
  const symbol = exports.find(({ name }) => name === typeName);
  if (!symbol) throw new Error(`${path} exports no type ${typeName}`);
  return { checker, type: checker.getDeclaredTypeOfSymbol(symbol) };
}

/** The names of the values and types that a source file exports. */
export const listExports = (path: string): string[] =>
  readExports(path).exports.map(({ name }) => name);

/** The names that a type or interface of a source file is made of: its properties, or its string members. */
export function listMembers(path: string, typeName: string): string[] {
  const { checker, type } = readType(path, typeName);
  return type.isUnion()
    ? type.types.map((member) => String((member as ts.StringLiteralType).value))
    : checker.getPropertiesOfType(type).map(({ name }) => name);
}

/** For each property of an interface, the sorted names of that property's own fields. */
export function listFields(path: string, typeName: string): Record<string, string[]> {
  const { checker, type } = readType(path, typeName);
  const entries = type.getProperties().map((property) => {
    const fields = checker.getTypeOfSymbol(property).getProperties();
    return [property.name, fields.map(({ name }) => name).sort()];
  });
  return Object.fromEntries(entries);
}
