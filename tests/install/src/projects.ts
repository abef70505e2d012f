import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { editText, type RealServer, type ServerPool, startServers } from "@redlatch/test-servers";
import ts from "typescript";
import { afterAll, beforeAll, expect } from "vitest";
import { TARGET } from "../../language.ts";
import { readDocument, readProgram } from "./documents.ts";
import { installNpm } from "./npm-versions.ts";
import { expectPinnedVersions, pinnedVersions, pinVersion } from "./pinned-versions.ts";
import { copyRepository, repository, version } from "./repository.ts";
import { run } from "./run.ts";
import { findTypeErrors } from "./type-check.ts";

/** What the README's first program prints. */
export const FIRST_LOCK = "No other process can hold report:daily now.\n";

const programs = fileURLToPath(new URL("../programs", import.meta.url));

/** Creates users' projects outside this checkout, so that nothing of ours can be imported by accident. */
export interface Projects {
  server(): RealServer;
  createFolder(): string;
  /** Creates a git repository with the files of this checkout. */
  createClone(): Promise<string>;
  /** Creates a project with the files of the folder `programs`, and the README's first program as `lock.mjs`. */
  createProject(dependencies?: object): string;
  /** Creates a project, and runs the README's command in it with a private copy of npm. */
  installFromGit(npmMajor: 10 | 12, clone: string): Promise<string>;
  /** Checks that the project has the pinned versions and all built files, and that a lock and the command work. */
  expectInstalled(project: string): Promise<void>;
  /** Checks that programs in CommonJS and TypeScript take a lock, too. */
  expectAllProgramsWork(project: string): Promise<void>;
}

/** Gives a test file a server and a temporary folder, and removes both afterwards. */
export function useProjects(): Projects {
  const root = mkdtempSync(join(tmpdir(), "redlatch-install-"));
  let pool: ServerPool;
  beforeAll(async () => {
    pool = await startServers(1);
  });
  afterAll(async () => {
    await pool?.stop();
    rmSync(root, { recursive: true, force: true });
  });

  const server = () => pool.servers[0]!;
  const createFolder = () => mkdtempSync(join(root, "folder-"));
  const start = (project: string, program: string) =>
    run(project, process.execPath, [program], { REDIS_URL: server().url });

  async function createClone(): Promise<string> {
    const clone = createFolder();
    await copyRepository(clone);
    return clone;
  }

  function createProject(dependencies = {}): string {
    const project = createFolder();
    const manifest = { name: "project", dependencies, overrides: pinnedVersions };
    writeFileSync(join(project, "package.json"), JSON.stringify(manifest));
    writeFileSync(join(project, "lock.mjs"), readProgram("README.md", "lock.mjs"));
    cpSync(programs, project, { recursive: true });
    return project;
  }

  async function installFromGit(npmMajor: 10 | 12, clone: string): Promise<string> {
    const env = await installNpm(npmMajor);
    const project = createProject();
    expect(await run(project, "npm", ["--version"], env)).toMatch(new RegExp(`^${npmMajor}\\.`));
    const [command] = /(?<=^npm )install .*git\+file:.*/m.exec(readDocument("README.md"))!;
    // The path is inserted after the split, because it may contain spaces.
    const args = command
      .split(" ")
      .map((word) =>
        word.startsWith("git+file:") ? editText(word, ["/path/to/redlatch", clone]) : word,
      );
    await run(project, "npm", args.map(pinVersion), env);
    return project;
  }

  async function expectInstalled(project: string): Promise<void> {
    expectPinnedVersions(project);
    expect(builtFiles(join(project, "node_modules/redlatch"))).toEqual(builtFiles(repository));
    expect(await start(project, "module.mjs")).toBe("locked\n");
    expect(await run(project, "node_modules/.bin/redlatch", ["--version"])).toBe(`${version}\n`);
  }

  async function expectAllProgramsWork(project: string): Promise<void> {
    expect(await start(project, "commonjs.cjs")).toBe("locked\n");
    expect(findTypeErrors([join(project, "typescript.mts")])).toEqual([]);
    transpile(project);
    expect(await start(project, "typescript.mjs")).toBe("locked\n");
  }

  return {
    server,
    createFolder,
    createClone,
    createProject,
    installFromGit,
    expectInstalled,
    expectAllProgramsWork,
  };
}

/** The names of chunks depend on where the package was built. The build's stamp is not packed. */
const builtFiles = (root: string) =>
  readdirSync(join(root, "dist")).filter((file) => !/^(chunk-|\.built-from$)/.test(file));

/** Writes the TypeScript program as JavaScript. */
function transpile(project: string): void {
  const program = readFileSync(join(project, "typescript.mts"), "utf8");
  const compilerOptions = { module: ts.ModuleKind.ESNext, target: ts.ScriptTarget[TARGET] };
  const { outputText } = ts.transpileModule(program, { compilerOptions });
  writeFileSync(join(project, "typescript.mjs"), outputText);
}
