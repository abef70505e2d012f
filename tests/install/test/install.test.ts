import {
  cpSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { type ServerPool, startServers } from "@redlatch/test-servers";
import ts from "typescript";
import { afterAll, beforeAll, expect, inject, it } from "vitest";
import { installNpm } from "../src/npm-versions.ts";
import { packageManagers } from "../src/package-managers.ts";
import {
  commitBuild,
  copyRepository,
  published,
  readJson,
  repository,
  version,
} from "../src/repository.ts";
import { run } from "../src/run.ts";
import { findTypeErrors } from "../src/type-check.ts";

const programs = fileURLToPath(new URL("../programs", import.meta.url));

/** Outside this checkout, so that nothing of ours can be imported by accident. */
const folder = mkdtempSync(join(tmpdir(), "redlatch-install-"));
let pool: ServerPool;

const archive = inject("archive");
const clone = join(folder, "repository");
const readme = readFileSync(join(repository, "README.md"), "utf8");

beforeAll(async () => {
  pool = await startServers(1);
  await copyRepository(clone);
  await commitBuild(clone);
});

afterAll(async () => {
  await pool?.stop();
  rmSync(folder, { recursive: true, force: true });
});

function createProject(dependencies = {}): string {
  const project = mkdtempSync(join(folder, "project-"));
  writeFileSync(join(project, "package.json"), JSON.stringify({ name: "project", dependencies }));
  cpSync(programs, project, { recursive: true });
  return project;
}

const start = (project: string, program: string) =>
  run(project, process.execPath, [program], { REDIS_URL: pool.servers[0]!.url });

/** The names of chunks depend on where the package was built. The build's stamp is not packed. */
const builtFiles = (root: string) =>
  readdirSync(join(root, "dist")).filter((file) => !/^(chunk-|\.built-from$)/.test(file));

async function expectInstalled(project: string): Promise<void> {
  expect(builtFiles(join(project, "node_modules/redlatch"))).toEqual(builtFiles(repository));
  expect(await start(project, "module.mjs")).toBe("locked\n");
  expect(await run(project, "node_modules/.bin/redlatch", ["--version"])).toBe(`${version}\n`);
}

// The oldest and the newest. Each of these installations takes most of a minute.
it.each([10, 12] as const)("the README's command installs from git with npm %i", async (major) => {
  const env = await installNpm(major);
  const project = createProject();
  expect(await run(project, "npm", ["--version"], env)).toMatch(new RegExp(`^${major}\\.`));
  const [command] = /(?<=^npm )install .*git\+file:.*/m.exec(readme)!;
  const args = command.split(" ").map((word) => word.replace("/path/to/redlatch", clone));
  await run(project, "npm", args, env);
  await expectInstalled(project);
  // Here the types were built without the workspace.
  if (major === 12) expect(findTypeErrors([join(project, "typescript.mts")])).toEqual([]);
});

it.each(["pnpm", "yarn"] as const)("%s installs from git", async (name) => {
  const project = createProject();
  await packageManagers[name](project, [`git+file://${clone}`, "ioredis"]);
  await expectInstalled(project);
});

it.each(Object.entries(packageManagers))(
  "%s installs the branch with built files",
  async (_, install) => {
    const project = createProject();
    await install(project, [`git+file://${clone}#built`, "ioredis"]);
    await expectInstalled(project);
  },
);

it.each(Object.entries(packageManagers))(
  "%s installs the packed file, and programs of all kinds take a lock",
  async (_, install) => {
    const project = createProject();
    await install(project, [archive, "ioredis"]);
    await expectInstalled(project);
    expect(await start(project, "commonjs.cjs")).toBe("locked\n");
    expect(findTypeErrors([join(project, "typescript.mts")])).toEqual([]);
    transpile(project);
    expect(await start(project, "typescript.mjs")).toBe("locked\n");
  },
);

it.each([
  { redis: "4.7.0", ioredis: "4.28.5" },
  { redis: "5.8.0", "@upstash/redis": "1.19.3", "@opentelemetry/api": "1.1.0" },
])("npm accepts the package beside %j", async (dependencies) => {
  const project = createProject(dependencies);
  await run(project, "npm", ["install", "--package-lock-only", "--strict-peer-deps", archive]);
  const { packages } = readJson(project, "package-lock.json");
  expect(packages["node_modules/redlatch"].version).toBe(version);
  expect(packages["node_modules/redis"].version).toBe(dependencies.redis);
});

it("no package limits the version of an optional peer, which npm would enforce even if it is unused", () => {
  const ranges = published.flatMap((path) => {
    const { peerDependencies, peerDependenciesMeta = {} } = readJson(
      repository,
      path,
      "package.json",
    );
    return Object.keys(peerDependenciesMeta).map((name) => peerDependencies[name]);
  });
  expect(new Set(ranges)).toEqual(new Set(["*"]));
});

it("the packed README links only to packed files", async () => {
  await run(folder, "tar", ["-xzf", archive]);
  const targets = [...readme.matchAll(/\]\((?!https?:|#)([^)#]+)/g)].map(([, target]) => target!);
  expect(targets).toContain("docs/reference.md");
  expect(targets.filter((target) => !existsSync(join(folder, "package", target)))).toEqual([]);
});

/** Writes the TypeScript program as JavaScript. */
function transpile(project: string): void {
  const program = readFileSync(join(project, "typescript.mts"), "utf8");
  const compilerOptions = { module: ts.ModuleKind.ESNext, target: ts.ScriptTarget.ES2022 };
  const { outputText } = ts.transpileModule(program, { compilerOptions });
  writeFileSync(join(project, "typescript.mjs"), outputText);
}
