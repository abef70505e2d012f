import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { buildSync } from "esbuild";
import { listModules, toAliases } from "../../../scripts/workspace.mjs";
import { TARGET } from "../../../tests/language.ts";
import type { Subject } from "../subject.ts";
import { createRedlatchSubjects } from "./redlatch.ts";

const REPOSITORY = fileURLToPath(new URL("../../..", import.meta.url));

const git = (...args: string[]): Buffer =>
  execFileSync("git", args, { cwd: REPOSITORY, maxBuffer: 2 ** 28 });

/** Redlatch as it was at another commit, to compare before and after in one run. */
export function redlatchAt(commit: string): readonly Subject[] {
  const { href } = pathToFileURL(build(commit));
  return createRedlatchSubjects(`Redlatch at ${commit}`, () => import(href));
}

/** Bundles the core and the adapters of a commit, and returns the path. */
function build(commit: string): string {
  const hash = String(git("rev-parse", "--verify", commit)).trim();
  const folder = join(REPOSITORY, ".cache/benchmarks", hash);
  const outfile = join(folder, "core-and-adapters.mjs");
  if (existsSync(outfile)) return outfile;
  mkdirSync(folder, { recursive: true });
  const archive = git("archive", hash, "packages/*/src/*", "packages/*/package.json");
  execFileSync("tar", ["-x", "-C", folder], { input: archive });
  const contents = ["core", "ioredis", "redis"]
    .map((name) => `export * from "@redlatch/${name}";`)
    .join("\n");
  buildSync({
    stdin: { contents, resolveDir: folder },
    alias: toAliases(listModules(folder)),
    outfile,
    bundle: true,
    format: "esm",
    target: TARGET,
  });
  return outfile;
}
