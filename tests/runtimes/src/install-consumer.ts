import { execFileSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { dirname, extname, join } from "node:path";
import { editText } from "@redlatch/test-servers";
import { consumer, here, repository } from "./folders.ts";
import { writeOwnDrivers } from "./own-drivers.ts";

interface Manifest {
  readonly name: string;
  readonly private?: boolean;
  readonly dependencies?: Record<string, string>;
  readonly devDependencies?: Record<string, string>;
}

const modules = join(consumer, "node_modules");

/**
 * Vitest's global setup. Builds and packs the packages, and unpacks them into a test project, where the programs find
 * them as a user's programs do. The programs import `redlatch`, and their copies in `scoped` import `@redlatch/*`.
 */
export default function installConsumer(): void {
  rmSync(consumer, { recursive: true, force: true });
  mkdirSync(modules, { recursive: true });
  installPackages();
  linkAll([...DRIVERS, ...FRAMEWORKS], here);
  writeFileSync(
    join(consumer, "package.json"),
    JSON.stringify({ name: "consumer", type: "module" }),
  );
  const scoped = join(consumer, "scoped");
  for (const folder of [consumer, scoped]) {
    cpSync(join(here, "programs"), folder, { recursive: true });
    writeOwnDrivers(join(folder, "own-driver"));
  }
  scopeImports(scoped);
}

function installPackages(): void {
  const only = listScopedPackages().flatMap(({ name }) => ["--filter", name]);
  run(join(repository, "node_modules/.bin/turbo"), ["run", "build", ...only, ...QUIET]);
  // Packing builds `redlatch` if it is stale. Other global setups do so too, but vitest runs one at a time.
  run("pnpm", ["--filter", "redlatch", ...only, "pack", "--pack-destination", consumer]);
  for (const archive of readdirSync(consumer).filter((name) => name.endsWith(".tgz"))) {
    const name = archive.replace(/-\d+\.\d+\.\d+.*$/, "").replace("redlatch-", "@redlatch/");
    const target = join(modules, name);
    mkdirSync(target, { recursive: true });
    run("tar", ["-xzf", join(consumer, archive), "--strip-components=1", "-C", target]);
    const { dependencies = {} } = readManifest(target);
    const source = name === "redlatch" ? repository : join(here, "node_modules", name);
    linkAll(Object.keys(dependencies), source);
  }
}

const IMPORT_OF_REDLATCH = /["'`]redlatch["'`/]/;

const toScopedName = (_match: string, end: string) =>
  end === "/" ? '"@redlatch/' : '"@redlatch/core"';

/** Makes the programs in a folder import the scoped packages instead of `redlatch`. */
function scopeImports(folder: string): void {
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" });
  for (const file of paths.filter((path) => extname(path) !== "")) {
    const code = readFileSync(join(folder, file), "utf8");
    // Some programs import only other programs, or a client.
    if (!IMPORT_OF_REDLATCH.test(code)) continue;
    writeFileSync(join(folder, file), editText(code, [/"redlatch(\/|")/g, toScopedName]));
  }
}

const QUIET = ["--output-logs=errors-only", "--no-update-notifier"];

/** Packages that users install in addition to ours. */
const DRIVERS = ["@types/bun", "@upstash/redis", "@valkey/valkey-glide", "ioredis", "redis"];
const FRAMEWORKS = ["@opentelemetry/api", "express", "fastify"];

/** Lists the scoped packages that are tested: the dependencies of this package. */
function listScopedPackages(): Manifest[] {
  const names = Object.keys(readManifest(here).devDependencies ?? {});
  return names
    .filter((name) => name.startsWith("@redlatch/"))
    .map((name) => readManifest(join(here, "node_modules", name)))
    .filter((manifest) => !manifest.private);
}

function readManifest(folder: string): Manifest {
  return JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
}

/** Links other packages as they are installed for `from`. */
function linkAll(names: readonly string[], from: string): void {
  for (const name of names.filter((name) => !name.startsWith("@redlatch/"))) {
    const link = join(modules, name);
    if (existsSync(link)) continue;
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(realpathSync(join(from, "node_modules", name)), link, "dir");
  }
}

function run(program: string, args: readonly string[]): void {
  const env = { ...process.env, DO_NOT_TRACK: "1", TURBO_TELEMETRY_DISABLED: "1" };
  try {
    execFileSync(program, args, { cwd: repository, env, encoding: "utf8", stdio: "pipe" });
  } catch (error) {
    const { stdout = "", stderr = "" } = error as { stdout?: string; stderr?: string };
    throw new Error(`${program} ${args.join(" ")} failed:\n${stdout}${stderr}`, { cause: error });
  }
}
