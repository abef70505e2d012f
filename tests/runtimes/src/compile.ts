import { readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { consumer } from "./folders.ts";

/** How a user's program is compiled. */
export interface Compilation {
  readonly resolution: "node16" | "bundler";
  readonly extension: "ts" | "mts" | "cts";
  readonly lib: readonly string[];
  readonly types: readonly string[];
  /** Whether the declarations of the packages are checked, too. */
  readonly checkDeclarations: boolean;
}

const { ModuleKind, ModuleResolutionKind } = ts;

const MODULES = {
  node16: { module: ModuleKind.Node16, moduleResolution: ModuleResolutionKind.Node16 },
  bundler: { module: ModuleKind.ESNext, moduleResolution: ModuleResolutionKind.Bundler },
} as const;

/** Compiles a program of the test project, such as `modules/core`, with the given file extension. */
export function compile(name: string, how: Compilation): { faults: string[]; program: ts.Program } {
  const options: ts.CompilerOptions = {
    ...MODULES[how.resolution],
    strict: true,
    exactOptionalPropertyTypes: true,
    noUncheckedIndexedAccess: true,
    // Older than our own target, because users' settings may be.
    target: ts.ScriptTarget.ES2022,
    lib: how.lib.map((lib) => `lib.${lib}.d.ts`),
    types: [...how.types],
    skipLibCheck: !how.checkDeclarations,
    // TypeScript's own declarations are large and need no check.
    skipDefaultLibCheck: true,
    noEmit: true,
  };
  const path = join(consumer, `${name}.${how.extension}`);
  const text = readFileSync(join(consumer, `${name}.ts`), "utf8");
  const host = ts.createCompilerHost(options);
  const { fileExists, readFile } = host;
  const program = ts.createProgram([path], options, {
    ...host,
    getCurrentDirectory: () => consumer,
    fileExists: (file) => file === path || fileExists(file),
    readFile: (file) => (file === path ? text : readFile(file)),
    getSourceFile: (file, language) =>
      file === path ? ts.createSourceFile(file, text, language) : parse(file, language, host),
  });
  const faults = ts.getPreEmitDiagnostics(program).map(({ file, messageText }) => {
    return `${file?.fileName ?? ""}: ${ts.flattenDiagnosticMessageText(messageText, " ")}`;
  });
  return { faults, program };
}

/** Parsed files are reused by all programs that read them in the same way. */
const parsed = new Map<string, ts.SourceFile | undefined>();

function parse(
  file: string,
  language: ts.ScriptTarget | ts.CreateSourceFileOptions,
  host: ts.CompilerHost,
): ts.SourceFile | undefined {
  const key = `${file} ${JSON.stringify(language)}`;
  return parsed.getOrInsertComputed(key, () => host.getSourceFile(file, language));
}

/** Returns what an editor shows for an import of the program: its type and documentation. */
export function hover(program: ts.Program, name: string): { type: string; documentation: string } {
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(program.getRootFileNames()[0] as string) as ts.SourceFile;
  for (const statement of source.statements) {
    const bindings = ts.isImportDeclaration(statement) && statement.importClause?.namedBindings;
    if (!bindings || !ts.isNamedImports(bindings)) continue;
    const specifier = bindings.elements.find((element) => element.name.text === name);
    if (!specifier) continue;
    const symbol = checker.getAliasedSymbol(checker.getSymbolAtLocation(specifier.name)!);
    return {
      type: checker.typeToString(checker.getTypeOfSymbol(symbol)),
      documentation: ts.displayPartsToString(symbol.getDocumentationComment(checker)),
    };
  }
  throw new Error(`the program does not import ${name}`);
}
