import { join } from "node:path";
import ts from "typescript";
import { TARGET } from "../../language.ts";
import { repository } from "./repository.ts";

const DEFAULTS: ts.CompilerOptions = {
  strict: true,
  target: ts.ScriptTarget[TARGET],
  module: ts.ModuleKind.NodeNext,
  typeRoots: [join(repository, "node_modules/@types")],
  types: ["node"],
  noEmit: true,
};

/** The compiler's libraries and the types of Node, which are most of its work, are parsed once. */
const libraries = new Map<string, ts.SourceFile | undefined>();

function createHost(options: ts.CompilerOptions): ts.CompilerHost {
  const host = ts.createCompilerHost(options);
  return {
    ...host,
    getSourceFile(path, ...rest) {
      if (!path.startsWith(join(repository, "node_modules")))
        return host.getSourceFile(path, ...rest);
      return libraries.getOrInsertComputed(path, () => host.getSourceFile(path, ...rest));
    },
  };
}

/** Returns what the compiler reports about programs, and about our declarations that they read. */
export function findTypeErrors(
  programs: readonly string[],
  more: ts.CompilerOptions = {},
): readonly string[] {
  const options = { ...DEFAULTS, ...more };
  const compilation = ts.createProgram(programs, options, createHost(options));
  const files = compilation.getSourceFiles();
  const declarations = files.filter(({ fileName }) => /\/dist\/\w+\.d\.c?ts$/.test(fileName));
  if (declarations.length === 0) throw new Error("the programs read no declarations of ours");
  const own = files.filter(({ fileName }) => programs.includes(fileName));
  return [
    ...compilation.getOptionsDiagnostics(),
    ...[...own, ...declarations].flatMap((file) => [
      ...compilation.getSyntacticDiagnostics(file),
      ...compilation.getSemanticDiagnostics(file),
    ]),
  ].map(({ file, messageText }) => {
    const text = ts.flattenDiagnosticMessageText(messageText, " ");
    return `${file?.fileName ?? "options"}: ${text}`;
  });
}
