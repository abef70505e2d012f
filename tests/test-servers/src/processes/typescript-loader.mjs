import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { buildSync, transformSync } from "esbuild";

// Module hooks for the tools, and for processes that tests start. As in the tests, imports of this repository's
// packages use their sources. esbuild translates them, because Node neither bundles nor supports decorators.

const OUTPUT = { format: "esm", target: "es2022" };
const PACKAGE_ENTRY = /\/packages\/[^/]+\/src\/index\.ts$/;

export function resolve(specifier, context, next) {
  const [, name] = /^@redlatch\/([a-z-]+)$/.exec(specifier) ?? [];
  if (!name) return next(specifier, context);
  const folder = name === "test-servers" ? "tests" : "packages";
  return next(new URL(`../../../../${folder}/${name}/src/index.ts`, import.meta.url).href, context);
}

export function load(url, context, next) {
  if (!url.startsWith("file:") || !url.endsWith(".ts")) return next(url, context);
  const path = fileURLToPath(url);
  const source = PACKAGE_ENTRY.test(url) ? bundle(path) : translate(path);
  return { format: "module", source, shortCircuit: true };
}

function translate(path) {
  const { code } = transformSync(readFileSync(path, "utf8"), { ...OUTPUT, loader: "ts" });
  return code;
}

/** With one module for each package, a process starts in half the time. Other packages stay imports. */
function bundle(path) {
  const options = { entryPoints: [path], bundle: true, packages: "external", write: false };
  const { outputFiles } = buildSync({ ...OUTPUT, ...options });
  return outputFiles[0].text;
}
