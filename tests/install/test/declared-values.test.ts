import { EventEmitter } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import ts from "typescript";
import { afterAll, beforeAll, expect, it } from "vitest";
import { published, readJson, repository } from "../src/repository.ts";
import { run } from "../src/run.ts";

/** A user's project with all published packages. */
const project = mkdtempSync(join(tmpdir(), "redlatch-values-"));
const folders = published.map((folder) => join(repository, folder));
/** The root of this checkout has no NestJS. packaging/nestjs-projects.test.ts loads those modules of `redlatch`. */
const entries = folders.flatMap(listEntries).filter((name) => !name.startsWith("redlatch/nestjs"));

beforeAll(() => {
  mkdirSync(join(project, "node_modules/@redlatch"), { recursive: true });
  for (const folder of folders) {
    symlinkSync(folder, join(project, "node_modules", readJson(folder, "package.json").name));
  }
});
afterAll(() => rmSync(project, { recursive: true, force: true }));

/** Lists the names under which programs can load the modules of a package. */
function listEntries(folder: string): string[] {
  const { name, exports } = readJson(folder, "package.json");
  return Object.keys(exports)
    .filter((path) => path !== "./package.json")
    .flatMap((path) => {
      if (!path.includes("*")) return [path];
      return readdirSync(join(folder, dirname(exports[path])), {
        recursive: true,
        encoding: "utf8",
      })
        .filter((file) => file.endsWith(".js"))
        .map((file) => path.replace("*", file.replace(/\.js$/, "")));
    })
    .map((path) => join(name, path));
}

/** Lists the values that the compiler finds in each module, for a program whose first statement loads them. */
function listDeclared(path: string): string[][] {
  const options = {
    module: ts.ModuleKind.NodeNext,
    allowJs: true,
    lib: ["lib.es5.d.ts"],
    types: [],
  };
  const program = ts.createProgram([path], options);
  const checker = program.getTypeChecker();
  const statement = program.getSourceFile(path)!.statements[0] as ts.VariableStatement;
  const modules = statement.declarationList.declarations[0]!
    .initializer as ts.ArrayLiteralExpression;
  return modules.elements.map((module) =>
    checker
      .getTypeAtLocation(module)
      .getProperties()
      .map(({ name }) => name),
  );
}

function isCompared(name: string, entry: string, load: string): boolean {
  // Bundlers and Node add these to CommonJS modules.
  if (name === "__esModule" || name === "module.exports") return false;
  if (!entry.startsWith("@redlatch/redlock-4")) return true;
  // As in redlock 4, this module is a subclass of EventEmitter. The compiler offers the static members of such a class
  // as named imports, but Node does not.
  return load === "require" ? !(name in EventEmitter) : name === "default";
}

it.each([
  { load: "await import", file: "program.mjs" },
  { load: "require", file: "program.cjs" },
])(
  "each published entry declares exactly the values that $load returns",
  async ({ load, file }) => {
    const program = join(project, file);
    writeFileSync(
      program,
      `const modules = [${entries.map((entry) => `${load}("${entry}")`).join(", ")}];
    console.log(JSON.stringify(modules.map(Object.keys)));`,
    );
    const exported = JSON.parse(await run(project, process.execPath, [program]));
    const toLines = (values: readonly string[][]) =>
      entries.flatMap((entry, index) =>
        values[index]!.filter((name) => isCompared(name, entry, load))
          .map((name) => `${entry}: ${name}`)
          .sort(),
      );
    expect(toLines(exported)).toContain("@redlatch/core: Redlock");
    expect(toLines(listDeclared(program))).toEqual(toLines(exported));
  },
);
