import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { buildSync } from "esbuild";
import { afterAll, beforeAll } from "vitest";
import { listModules, toAliases } from "../../../../scripts/workspace.mjs";
import { extractRelease, RELEASES, repository, type Version } from "./releases.ts";

/** Inside this package, so that the programs find the Redis clients. */
const cache = fileURLToPath(new URL("../../.cache/released-version", import.meta.url));

/** Each method returns a path. Programs are built at their first use. */
export interface Builds {
  /** The folder with the files of a version. */
  checkout(version: Version): string;
  /** A program of the folder `programs`, with the packages of a version. */
  program(version: Version, name: string): string;
  /** The command `redlatch` of a version. */
  command(version: Version): string;
}

/** Extracts all releases before the tests of a file, and deletes them afterwards. */
export function useBuilds(): Builds {
  let folder: string;
  const checkout = (version: Version): string =>
    version === "current" ? repository : join(folder, version);

  beforeAll(() => {
    mkdirSync(cache, { recursive: true });
    folder = mkdtempSync(join(cache, "builds-"));
    for (const release of RELEASES) extractRelease(release, checkout(release));
    // The command reads its version from the folder above it.
    cpSync(join(repository, "packages/cli/package.json"), join(folder, "package.json"));
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  function build(version: Version, source: string): string {
    const outfile = join(folder, version, `${basename(source, ".ts")}.mjs`);
    if (!existsSync(outfile)) bundle(source, checkout(version), outfile);
    return outfile;
  }
  return {
    checkout,
    program: (version, name) =>
      build(version, fileURLToPath(new URL(`programs/${name}.ts`, import.meta.url))),
    command: (version) => build(version, join(checkout(version), "packages/cli/src/main.ts")),
  };
}

/** The Redis clients are CommonJS, and require modules of Node. */
const DEFINE_REQUIRE = `const require = (await import("node:module")).createRequire(import.meta.url);`;

/** Includes the dependencies, because a program then starts in a third of the time. */
function bundle(source: string, checkout: string, outfile: string): void {
  buildSync({
    entryPoints: [source],
    outfile,
    bundle: true,
    banner: { js: DEFINE_REQUIRE },
    format: "esm",
    platform: "node",
    target: "node20",
    logLevel: "error",
    alias: toAliases(listModules(checkout)),
  });
}
