import { cpSync, existsSync, mkdtempSync, renameSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { buildSync } from "esbuild";
import { inject } from "vitest";
import { listModules, toAliases } from "../../../../scripts/workspace.mjs";
import { TARGET } from "../../../language.ts";
import { extractRelease, repository, type Version } from "./releases.ts";

/** Each method returns a path. Releases are extracted, and programs built, at their first use. */
export interface Builds {
  /** The folder with the files of a version. */
  checkout(version: Version): string;
  /** A program of the folder `programs`, with the packages of a version. */
  program(version: Version, name: string): string;
  /** The command `redlatch` of a version. Releases up to 0.9.0 import picocolors, so this package installs it. */
  command(version: Version): string;
}

/** Gives access to the releases and programs that all files of a run share. */
export function useBuilds(): Builds {
  const folder = inject("releasesFolder");

  function checkout(version: Version): string {
    if (version === "current") return repository;
    return createOnce(join(folder, version), (draft) => extractRelease(version, draft));
  }

  function build(version: Version, source: string): string {
    const name = basename(source, ".ts");
    const built = createOnce(join(folder, `${version}-${name}`), (draft) => {
      // The command reads its version from the folder above it.
      cpSync(join(repository, "packages/cli/package.json"), join(draft, "package.json"));
      const alias = toAliases(listModules(checkout(version)));
      bundle(source, alias, join(draft, "dist", `${name}.mjs`));
    });
    return join(built, "dist", `${name}.mjs`);
  }
  return {
    checkout,
    program: (version, name) => build(version, findProgram(name)),
    command: (version) => build(version, join(checkout(version), "packages/cli/src/main.ts")),
  };
}

const findProgram = (name: string): string =>
  fileURLToPath(new URL(`programs/${name}.ts`, import.meta.url));

/** Fills a folder unless it exists. It appears only when it is complete, because other files run at the same time. */
function createOnce(folder: string, fill: (draft: string) => void): string {
  if (existsSync(folder)) return folder;
  const draft = mkdtempSync(`${folder}-draft-`);
  fill(draft);
  try {
    renameSync(draft, folder);
  } catch (error) {
    // Another file may have been faster.
    if (!existsSync(folder)) throw error;
  }
  return folder;
}

/** The Redis clients are CommonJS, and require modules of Node. */
const DEFINE_REQUIRE = `const require = (await import("node:module")).createRequire(import.meta.url);`;

/** Includes the dependencies, because a program then starts in a third of the time. */
function bundle(source: string, alias: Record<string, string>, outfile: string): void {
  buildSync({
    entryPoints: [source],
    outfile,
    bundle: true,
    banner: { js: DEFINE_REQUIRE },
    format: "esm",
    platform: "node",
    target: TARGET,
    logLevel: "error",
    alias,
  });
}
