import { cpSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Failure, main, output, run } from "./command.ts";
import { ensurePrograms } from "./programs.ts";
import { inRepository, readJson, root } from "./repository.mjs";
import { environmentWithTools } from "./tools.ts";

// `npm run test:drivers -- newest` (or `oldest`) runs the adapters' tests with the newest or oldest version of each
// major version that they support. The tests run in a copy of the repository, so that its own installation
// does not change.

const ADAPTERS = ["ioredis", "redis", "upstash"];
/** The peer ranges allow any version, because npm would refuse a project that has an older client for something else. */
const SUPPORTED: Readonly<Record<string, string>> = {
  ioredis: "^5.0.0 || ^6.0.0",
  redis: "^5.11.0 || ^6.0.0",
  "@upstash/redis": "^1.20.0",
};
/** The tests that all adapters share. They import the drivers from the adapters' folders. */
const SHARED_TESTS = "tests/core-tests/test/adapters";
const PICK = { newest: -1, oldest: 0 };

interface AdapterManifest {
  readonly peerDependencies: Record<string, string>;
  readonly devDependencies: Record<string, string>;
}

/**
 * Lists the drivers that an adapter is tested with, and the version to install: `[["ioredis5", "npm:ioredis@5.0.0"]]`.
 * There are none if the adapter's tests always include that version.
 */
function driversToInstall(
  manifest: AdapterManifest,
  pick: number,
): [name: string, alias: string][] {
  const driver = Object.keys(manifest.peerDependencies)[0]!;
  const range = SUPPORTED[driver];
  const published: string | string[] = JSON.parse(
    output("npm", ["view", `${driver}@${range}`, "version", "--json"]),
  );
  const versions = [published].flat().sort(compareVersions);
  const locked = Object.values(manifest.devDependencies);
  return Object.entries(manifest.devDependencies).flatMap(([name, wanted]) => {
    // `^6.2.0` or `npm:ioredis@^5.6.0`. Without a range, only that version is tested.
    const [, aliased = name, major] = wanted.match(/^(?:npm:(.+)@)?\^(\d+)\./) ?? [];
    if (aliased !== driver) return [];
    const version = versions.filter((each) => each.startsWith(`${major}.`)).at(pick);
    const alias = `npm:${driver}@${version}`;
    return locked.includes(alias) ? [] : [[name, alias]];
  });
}

function compareVersions(a: string, b: string): number {
  return a.localeCompare(b, "en", { numeric: true });
}

/** Copies the files that git tracks or would track, and links the server programs. */
function copyCheckout(copy: string): void {
  rmSync(copy, { recursive: true, force: true });
  const listed = ["ls-files", "--cached", "--others", "--exclude-standard", "-z"];
  for (const file of output("git", listed, { cwd: root }).split("\0").filter(Boolean)) {
    cpSync(inRepository(file), join(copy, file), { recursive: true });
  }
  mkdirSync(join(copy, ".cache"));
  symlinkSync(inRepository(".cache/programs"), join(copy, ".cache/programs"));
}

await main(async () => {
  const [which, ...vitestArguments] = process.argv.slice(2);
  if (which !== "newest" && which !== "oldest") {
    throw new Failure("usage: npm run test:drivers -- newest|oldest [arguments for vitest]");
  }
  const env = environmentWithTools();
  ensurePrograms(["redis-server", "twemproxy"]);

  const copy = inRepository(".cache", `${which}-drivers`);
  copyCheckout(copy);
  const tested = ADAPTERS.filter((adapter) => {
    const path = join(copy, "packages", adapter, "package.json");
    const manifest: AdapterManifest = readJson(path);
    const drivers = driversToInstall(manifest, PICK[which]);
    for (const [name, version] of drivers)
      console.log(`@redlatch/${adapter}: ${name} is ${version}`);
    Object.assign(manifest.devDependencies, Object.fromEntries(drivers));
    writeFileSync(path, JSON.stringify(manifest, null, 2));
    return drivers.length > 0;
  });
  const packages = [...tested, "core-tests"];
  const selection = packages.flatMap((name) => ["--filter", `@redlatch/${name}...`]);
  const install = [
    "install",
    "--no-frozen-lockfile",
    "--filter",
    "redlatch",
    "--filter",
    "@redlatch/scripts",
    ...selection,
  ];
  output("pnpm", install, { cwd: copy, env });

  // vitest runs the files that match any filter, so a filter of the caller has to replace these.
  const hasFilter = vitestArguments.length > 0 && !vitestArguments[0]!.startsWith("-");
  const folders = hasFilter ? [] : [...tested.map((name) => `packages/${name}/test`), SHARED_TESTS];
  return run("pnpm", ["exec", "vitest", "run", ...folders, ...vitestArguments], {
    cwd: copy,
    env: { ...env, REDLATCH_TIER: "library" },
  });
});
