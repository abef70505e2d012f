import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { transform } from "esbuild";

// Module hooks that let Node 20 run TypeScript, for processes that tests start. As in vitest.config.ts, imports of this
// repository's packages use their sources. esbuild translates them, because loading the TypeScript compiler would take
// each process several seconds on a busy machine.

export function resolve(specifier, context, next) {
  const [, name] = /^@redlatch\/([a-z-]+)$/.exec(specifier) ?? [];
  if (!name) return next(specifier, context);
  const folder = name === "test-servers" ? "tests" : "packages";
  return next(new URL(`../../../../${folder}/${name}/src/index.ts`, import.meta.url).href, context);
}

export async function load(url, context, next) {
  if (!url.startsWith("file:") || !url.endsWith(".ts")) return next(url, context);
  const text = await readFile(fileURLToPath(url), "utf8");
  const { code } = await transform(text, { loader: "ts", format: "esm", target: "es2022" });
  return { format: "module", source: code, shortCircuit: true };
}
