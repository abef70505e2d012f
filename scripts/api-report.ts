import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import {
  CompilerState,
  Extractor,
  ExtractorConfig,
  ExtractorLogLevel,
} from "@microsoft/api-extractor";
import { Failure, main } from "./command.ts";
import { inRepository, readCompilerOptions, readManifest, root } from "./repository.mjs";

// Compares the exports of the built packages with the reports in `packages/*/api`. With `--write` it updates the
// reports.
const writes = process.argv.includes("--write");
const temporary = inRepository(".cache/api");

const { target, lib } = readCompilerOptions();

const COMPILER_OPTIONS = {
  target,
  module: "NodeNext",
  moduleResolution: "NodeNext",
  lib,
  types: [],
  strict: true,
  skipLibCheck: true,
};

const SILENT = { default: { logLevel: ExtractorLogLevel.None } };

interface EntryPoint {
  readonly folder: string;
  /** The path of its declarations. */
  readonly types: string;
  /** The path of its report. */
  readonly report: string;
}

/** Returns the published entry points of a package, with the files of their types and their reports. */
function entryPoints(folder: string): EntryPoint[] {
  if (!existsSync(join(folder, "package.json"))) return [];
  const { private: isPrivate, exports = {} } = readManifest(folder);
  if (isPrivate) return [];
  return Object.entries(exports).flatMap(([path, conditions]) => {
    if (!conditions.import) return [];
    return {
      folder,
      types: join(folder, conditions.import.types),
      report: join(folder, "api", `${path === "." ? "index" : path.slice("./".length)}.md`),
    };
  });
}

function configure({ folder, types }: EntryPoint): ExtractorConfig {
  return ExtractorConfig.prepare({
    packageJsonFullPath: join(folder, "package.json"),
    configObjectFullPath: undefined,
    configObject: {
      projectFolder: folder,
      newlineKind: "lf",
      mainEntryPointFilePath: types,
      compiler: { overrideTsconfig: { compilerOptions: COMPILER_OPTIONS, files: [types] } },
      apiReport: {
        enabled: true,
        reportFileName: "report",
        // Leaves out what is marked @internal.
        reportVariants: ["public"],
        includeForgottenExports: true,
        reportFolder: temporary,
        reportTempFolder: join(temporary, "new"),
      },
      docModel: { enabled: false },
      dtsRollup: { enabled: false },
      tsdocMetadata: { enabled: false },
      messages: {
        compilerMessageReporting: SILENT,
        extractorMessageReporting: SILENT,
        tsdocMessageReporting: SILENT,
      },
    },
  });
}

/** Writes the report of an entry point's names and types. */
function reportApi(entry: EntryPoint, compilerState: CompilerState): string {
  mkdirSync(temporary, { recursive: true });
  const { succeeded } = Extractor.invoke(configure(entry), {
    compilerState,
    localBuild: true,
    messageCallback: (message) => {
      // Hides messages about temporary files.
      if (message.logLevel !== "error") message.handled = true;
    },
  });
  if (!succeeded) throw new Failure(`API Extractor failed for ${entry.types}`);
  const report = readFileSync(join(temporary, "report.public.api.md"), "utf8");
  // The report repeats some comments, which programs do not depend on.
  return withoutInternals(report.replace(COMMENTS, ""));
}

/** Removes what programs cannot import, except for classes whose methods are inherited by exported ones. */
function withoutInternals(report: string): string {
  const declarations = report.split("\n\n").map((text) => text.replace(PROTECTED, ""));
  const exported = declarations.filter((text) => !INTERNAL.test(text) || EXPORT_BELOW.test(text));
  const bases = exported.flatMap((text) => /^export class .* extends (\w+)/m.exec(text)?.[1] ?? []);
  return declarations
    .filter((text) => exported.includes(text) || bases.includes(INTERNAL.exec(text)![1]!))
    .join("\n\n");
}

const INTERNAL = /^(?:declare )?(?:abstract )?(?:class|interface|type|function|const) (\w+)/m;
/** Of a default export, and of a class that is not called like its export. */
const EXPORT_BELOW = /^export (?:default|\{) /m;
const COMMENTS = /^ *\/\*\*.*?\*\/\n/gms;
const PROTECTED = /^( {4}\/\/ .*\n)? {4}protected .*\n/gm;

await main(async () => {
  const folders = readdirSync(inRepository("packages")).map((name) =>
    inRepository("packages", name),
  );
  const entries = folders.flatMap(entryPoints);
  // One program for all, so that the compiler reads its libraries once.
  const additionalEntryPoints = entries.map(({ types }) => types);
  const compilerState = CompilerState.create(configure(entries[0]!), { additionalEntryPoints });
  const changed: string[] = [];
  for (const entry of entries) {
    const { report } = entry;
    const text = reportApi(entry, compilerState);
    if (existsSync(report) && readFileSync(report, "utf8") === text) continue;
    changed.push(relative(root, report));
    if (!writes) continue;
    mkdirSync(dirname(report), { recursive: true });
    writeFileSync(report, text);
  }
  rmSync(temporary, { recursive: true, force: true });
  if (writes || changed.length === 0) return 0;
  throw new Failure(
    `The public API has changed. If this is intended, run "pnpm records" and commit:\n${changed.join("\n")}`,
  );
});
