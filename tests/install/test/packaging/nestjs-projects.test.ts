import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  appendFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { editText, freePort, startServers } from "@redlatch/test-servers";
import { beforeAll, describe, expect, inject, it, onTestFinished } from "vitest";
import { readProgram } from "../../src/documents.ts";
import { WITHOUT_BUILDS } from "../../src/package-managers.ts";
import { useProjects } from "../../src/projects.ts";
import { repository } from "../../src/repository.ts";
import { execute, run } from "../../src/run.ts";

// Creates projects with `nest new`, and adds the packed file, the guide's examples and the files of nestjs/project.

const archive = inject("archive");
const { createFolder, createProject } = useProjects();

interface Setup {
  readonly nest: number;
  readonly schedule: number;
  readonly type: "cjs" | "esm";
  readonly manager: "npm" | "pnpm";
  readonly platform: "Express" | "Fastify";
  readonly client: "ioredis" | "redis";
}

const SETUPS: readonly Setup[] = [
  { nest: 10, schedule: 6, type: "cjs", manager: "pnpm", platform: "Fastify", client: "ioredis" },
  { nest: 11, schedule: 6, type: "cjs", manager: "npm", platform: "Express", client: "redis" },
  { nest: 12, schedule: 12, type: "cjs", manager: "pnpm", platform: "Express", client: "ioredis" },
  { nest: 12, schedule: 12, type: "esm", manager: "pnpm", platform: "Fastify", client: "redis" },
];

/** The version of `@swc/cli` that each version of Nest's command line accepts. */
const SWC_CLI: Readonly<Record<number, string>> = { 10: "0.5", 11: "0.7", 12: "0.8" };

/** The project's tests must create no client, and could not with this URL. */
const ENVIRONMENT = { REDIS_URL: "redis://[" };

/** Each package finds only what its manifest names. */
const PNPM_SETTINGS = `hoist: false\n${WITHOUT_BUILDS}`;

async function createNestProject(setup: Setup): Promise<string> {
  const { nest, manager } = setup;
  const folder = createFolder();
  const options = ["--skip-git", "--skip-install", "--strict", `--package-manager=${manager}`];
  if (nest >= 12) options.push(`--type=${setup.type}`, "--no-observe", "--skip-skills");
  await run(folder, "pnpm", ["dlx", `@nestjs/cli@${nest}`, "new", "app", ...options], ENVIRONMENT);

  const project = join(folder, "app");
  if (manager === "pnpm") appendFileSync(join(project, "pnpm-workspace.yaml"), PNPM_SETTINGS);
  const packages = [
    archive,
    setup.client,
    `@nestjs/schedule@${setup.schedule}`,
    `@nestjs/platform-${setup.platform.toLowerCase()}@${nest}`,
    `@swc/cli@${SWC_CLI[nest]}`,
    "@swc/core",
  ];
  await run(project, manager, ["add", ...packages], ENVIRONMENT);
  for (const [file, code] of Object.entries(listSources(setup))) {
    const adapted =
      setup.type === "cjs" && code.includes('.js";') ? editText(code, [/\.js";/g, '";']) : code;
    writeFileSync(join(project, "src", file), adapted);
  }
  return project;
}

function listSources({ platform, client }: Setup): Record<string, string> {
  const folder = join(repository, "tests/install/nestjs/project");
  const ours = readdirSync(folder).map((file) => [file, readFileSync(join(folder, file), "utf8")]);
  const readBlock = (file: string) => readProgram("docs/guides/nestjs.md", file);
  const unchanged = ["http-errors.ts", "http-shutdown.ts", "without-redis.ts"];
  return {
    ...Object.fromEntries([...ours, ...unchanged.map((file) => [file, readBlock(file)])]),
    "adapter.ts": `export { ${platform}Adapter as Adapter } from "@nestjs/platform-${platform.toLowerCase()}";`,
    // The test waits for a 409 and a 503, which would each take 15 seconds.
    "invoice.service.ts": editText(readBlock("invoice.service.ts"), [
      /(@Locked\(.*)\)/,
      "$1, { waitMs: 2_000 })",
    ]),
    "cleanup.service.ts": editText(
      readBlock("cleanup.service.ts"),
      ["EVERY_MINUTE", "EVERY_SECOND"],
      [/\/\/ Do your work.*/, 'console.log("Cleaning under", currentLease().resources[0]);'],
    ),
    "locks.ts":
      client === "redis"
        ? readBlock("with-node-redis.ts")
        : `${readBlock("app.module.ts")}export const locks = AppModule;`,
  };
}

/** Starts the built application on a Redis server of its own. */
async function startApplication(project: string) {
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  const redis = pool.servers[0]!;
  const port = await freePort();
  const child = spawn(process.execPath, ["dist/main.js"], {
    cwd: project,
    env: { NO_COLOR: "1", PORT: String(port), REDIS_URL: redis.url },
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += text));
  await expect.poll(() => output).toContain("successfully started");

  async function get(path: string) {
    const response = await fetch(`http://127.0.0.1:${port}/${path}`);
    return response.ok ? response.text() : response.status;
  }
  return { child, redis, get, readOutput: () => output };
}

describe.each(SETUPS)("Nest $nest, $type, $manager, $platform, $client", (setup) => {
  let project: string;
  const runScript = (...args: string[]) =>
    execute("npm", ["run", ...args], { cwd: project, env: ENVIRONMENT });

  beforeAll(async () => {
    project = await createNestProject(setup);
  });

  it.each(["tsc", "swc"])(
    "built with %s, the application locks, runs its job, answers 409 and 503, and shuts down in order",
    async (builder) => {
      rmSync(join(project, "dist"), { recursive: true, force: true });
      await runScript("build", "--", `--builder=${builder}`);
      const { child, redis, get, readOutput } = await startApplication(project);

      await expect.poll(() => get("invoices/1")).toBe("Invoice 1");
      expect(await get("above/a")).toBe("held");
      await expect.poll(readOutput).toContain("Cleaning under cleanup");
      await redis.command("SET", "lock:invoice:2", "another process", "PX", "600000");
      await expect.poll(() => get("invoices/2")).toBe(409);
      expect(readOutput()).not.toContain("ERROR");

      await redis.kill();
      expect(await get("invoices/1")).toBe(503);
      await redis.restart();
      await expect.poll(() => get("invoices/1")).toBe("Invoice 1");

      const slow = get("slow");
      await expect.poll(readOutput).toContain("The slow request has begun");
      child.kill("SIGTERM");
      const [answer] = await Promise.all([slow, once(child, "exit")]);
      expect(answer).toBe("finished");
      expect(await redis.command("EXISTS", "lock:slow")).toBe(0);
    },
  );

  it("the project's own test runner passes tests that need no Redis, and exits", async () => {
    const { stdout, stderr } = await runScript("test");
    // One of these comes from `nest new`.
    expect(stdout + stderr).toMatch(/Tests:? +5 passed/);
    expect(stdout + stderr).not.toMatch(/did not exit|failed to exit/);
  });
});

it("a project without Nest gets neither Nest nor RxJS, and no warning", async () => {
  const project = createProject();
  const { stderr } = await execute("npm", ["install", "--ignore-scripts", archive], {
    cwd: project,
  });
  // npm 11 warns of unknown settings in the contributor's .npmrc, whatever it installs.
  expect(stderr.replace(/^npm warn Unknown (user|global) config .*\n/gm, "")).toBe("");
  expect(readdirSync(join(project, "node_modules")).filter((name) => name[0] !== ".")).toEqual([
    "redlatch",
  ]);
});

it.each([
  ["npm", "--strict-peer-deps"],
  ["pnpm", "--strict-peer-dependencies"],
])(
  "%s installs the packed file beside versions of Nest and RxJS that it does not support",
  async (manager, strict) => {
    const project = createProject({ "@nestjs/common": "7", "reflect-metadata": "0.1", rxjs: "6" });
    const args = ["add", strict, "--ignore-scripts", archive];
    const { stdout, stderr } = await execute(manager, args, { cwd: project });
    expect(stdout + stderr).not.toMatch(/ERESOLVE|peer/i);
    expect(existsSync(join(project, "node_modules/redlatch/dist/index.js"))).toBe(true);
  },
);
