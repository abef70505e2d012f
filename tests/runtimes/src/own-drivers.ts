import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { TARGET } from "../../language.ts";
import { repository } from "./folders.ts";

/** A code block that begins with a file name. */
const NAMED_BLOCK = /^```ts\n\/\/ ([\w-]+)\.ts\n(.*?)^```$/gms;

/**
 * Writes the complete drivers in docs/guides/own-driver.md to files, so that the tests run the code in the
 * documentation. It writes TypeScript, and JavaScript for runtimes that need it.
 */
export function writeOwnDrivers(folder: string): void {
  mkdirSync(folder, { recursive: true });
  const guide = readFileSync(join(repository, "docs/guides/own-driver.md"), "utf8");
  for (const [, name = "", code = ""] of guide.matchAll(NAMED_BLOCK)) {
    const { outputText } = ts.transpileModule(code, {
      compilerOptions: { module: ts.ModuleKind.ESNext, target: ts.ScriptTarget[TARGET] },
    });
    writeFileSync(join(folder, `${name}.ts`), code);
    writeFileSync(join(folder, `${name}.mjs`), outputText);
  }
}
