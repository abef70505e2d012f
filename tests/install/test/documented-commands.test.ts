import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { freePort, restServer, type ServerPool, startServers } from "@redlatch/test-servers";
import { afterAll, beforeAll, expect, inject, it } from "vitest";
import { Target } from "../../../apps/cloudflare-worker/test/target.ts";
import { Endpoint } from "../../../apps/node-cron/test/endpoint.ts";
import { bun } from "../../runtimes/src/runtimes.ts";
import { readBlocks, readDocument, readPackageBlocks } from "../src/documents.ts";
import { copyRepository, repository, version } from "../src/repository.ts";
import { execute, readRegistry, run, runLines, startCommand } from "../src/run.ts";
import { startRegistry } from "../src/start-registry.ts";

// Takes commands and programs from the documents, and runs them in the state that the text assumes.

const folder = mkdtempSync(join(tmpdir(), "redlatch-documented-"));
const archive = inject("archive");
let pool: ServerPool;

beforeAll(async () => {
  pool = await startServers(1);
});

afterAll(async () => {
  await pool?.stop();
  rmSync(folder, { recursive: true, force: true });
});

const createFolder = () => mkdtempSync(join(folder, "folder-"));

/** Creates a project that contains the README's first program. */
function createProject(): string {
  const project = createFolder();
  writeFileSync(join(project, "package.json"), '{ "name": "project" }');
  writeFileSync(join(project, "lock.mjs"), readBlocks("README.md", "First lock")[0]!);
  return project;
}

async function createClone(): Promise<string> {
  const clone = createFolder();
  await copyRepository(clone);
  return clone;
}

const FIRST_LOCK = "No other process can hold report:daily now.\n";

it("the README's first program prints its line and ends, with the packed package", async () => {
  const cwd = await installAsReadmeSays("ioredis");
  const env = { REDIS_URL: pool.servers[0]!.url };
  const printed = await execute(process.execPath, ["lock.mjs"], { cwd, env });
  expect(printed).toEqual({ stdout: FIRST_LOCK, stderr: "" });
});

/** The projects that the commands of package READMEs have created. Several READMEs have the same command. */
const projectsByCommand = new Map<string, string>();

/** Runs the first command of a package's README. The packed file saves the build that install.test.ts covers. */
async function installAsReadmeSays(name: string): Promise<string> {
  const command = readPackageBlocks(name)[0]!;
  expect(command).toMatch(/^npm install --allow-git=root git\+file:\/\/\/path\/to\/redlatch\s/);
  if (!projectsByCommand.has(command)) {
    const project = createProject();
    await runLines(project, command.replace("git+file:///path/to/redlatch", archive));
    projectsByCommand.set(command, project);
  }
  return projectsByCommand.get(command)!;
}

const INVOICE_LOCK = "No other process can hold invoice:42 now.\n";

it.each([
  ["core", "lock.mjs", INVOICE_LOCK],
  ["ioredis", "lock.mjs", INVOICE_LOCK],
  ["redis", "lock.mjs", INVOICE_LOCK],
  ["upstash", "lock.mjs", INVOICE_LOCK],
  ["bun", "lock.mjs", INVOICE_LOCK],
  ["driver", "lock.mjs", INVOICE_LOCK],
  ["opentelemetry", "lock.mjs", INVOICE_LOCK],
  ["reentrant", "nested.mjs", "The nested call has the lock, too.\n"],
  ["testing", "lock.mjs", "held\n"],
  ["testing", "simulate.mjs", ""],
])(
  "after the installation in the README of %s, its %s runs and ends",
  async (name, file, stdout) => {
    const cwd = await installAsReadmeSays(name);
    const code = readPackageBlocks(name).find((block) => block.startsWith(`// ${file}\n`));
    // All seeds of the simulation would take ten seconds.
    writeFileSync(join(cwd, file), code!.replace("seed < 20", "seed < 1"));
    const server = pool.servers[0]!;
    await using rest = await restServer(server);
    const env = {
      REDIS_URL: server.url,
      REDIS_URLS: server.url,
      UPSTASH_REDIS_REST_URL: rest.url,
      UPSTASH_REDIS_REST_TOKEN: rest.token,
    };
    const { program, args } = name === "bun" ? bun : { program: process.execPath, args: [] };
    expect((await execute(program, [...args, file], { cwd, env })).stdout).toBe(stdout);
  },
);

it("after the installation in the README of cli, its command runs a program under a lock", async () => {
  const project = await installAsReadmeSays("cli");
  const [setNodes, command] = readPackageBlocks("cli")[1]!.split("\n");
  const lines = `${setNodes!.replace(/=.*/, `=${pool.servers[0]!.url}`)}\n${command}`;
  expect(await runLines(project, lines)).toBe("No other machine runs the backup now.\n");
});

it("Yarn 4 installs the packed file, and runs the README's first program and the command", async () => {
  const project = createProject();
  const program = createRequire(import.meta.url).resolve("@yarnpkg/cli-dist/bin/yarn.js");
  const env = {
    REDIS_URL: pool.servers[0]!.url,
    YARN_ENABLE_TELEMETRY: "0",
    YARN_GLOBAL_FOLDER: createFolder(),
    YARN_NPM_REGISTRY_SERVER: await readRegistry(),
  };
  const yarn = (...args: string[]) => run(project, process.execPath, [program, ...args], env);
  await yarn("add", archive, "ioredis");
  expect(await yarn("node", "lock.mjs")).toBe(FIRST_LOCK);
  const job = ["run", "--nodes", env.REDIS_URL, "job", "--", "echo", "locked"];
  expect(await yarn("redlatch", ...job)).toBe("locked\n");
});

it("the global installation puts the command on the PATH", async () => {
  const [command] = readBlocks("docs/installing.md", "The command");
  const prefix = createFolder();
  await runLines(dirname(archive), command!.replace("VERSION", version), {
    npm_config_prefix: prefix,
  });
  expect(await run(folder, join(prefix, "bin/redlatch"), ["--version"])).toBe(`${version}\n`);
});

it("a linked clone fails with the messages that the manual quotes", async () => {
  const clone = await createClone();
  const manual = readDocument("docs/installing.md").replaceAll("\n", " ");
  const [ofNpm, ofPnpm] = ["redlatch cannot be built yet", "Cannot find module"];
  expect(manual).toContain(`"${ofNpm}"`);
  await expect(run(createProject(), "npm", ["install", clone])).rejects.toThrow(ofNpm);

  expect(manual).toContain(`"${ofPnpm}"`);
  const project = createProject();
  await run(project, "pnpm", ["add", "--prefer-offline", clone, "ioredis"]);
  await expect(run(project, process.execPath, ["lock.mjs"])).rejects.toThrow(ofPnpm);
});

it("the recipe for CI runs the installed command, and downloads nothing if that is missing", async () => {
  const [, command] = /run: (npx .*)/.exec(readDocument("docs/command-line.md"))!;
  await using registry = await startRegistry(new Map([[repository, archive]]));
  const project = createProject();
  writeFileSync(join(project, "deploy.sh"), "#!/bin/sh\necho deployed\n", { mode: 0o755 });
  const env = { CI: "true", REDLATCH_NODES: pool.servers[0]!.url };

  // Without the settings and the cache of this machine's user, and with a registry that has the name.
  const newJob = { ...env, HOME: createFolder(), npm_config_registry: registry.url };
  await expect(runLines(project, command!, newJob)).rejects.toThrow("npx canceled");
  expect(registry.requests).not.toContain("/redlatch.tgz");

  await run(project, "npm", ["install", "--save-dev", archive]);
  expect(await runLines(project, command!, env)).toBe("deployed\n");
});

it("no document or help text runs the command in a form that could download it", async () => {
  const mentions = await run(repository, "git", [
    ...["grep", "--extended-regexp", "(npx|bunx|dlx|npm exec)( -[a-z=-]*)*[ =]@?redlatch"],
    ...["--", "*.md", "*.yml", "packages/*/src/*", "apps/*/src/*"],
  ]);
  const lines = mentions.trim().split("\n");
  expect(lines.length).toBeGreaterThan(3);
  expect(lines.filter((line) => !line.includes("npx --no -- redlatch"))).toEqual([]);
});

/**
 * Copies an example as its README says, and returns the new project and the command that starts it. The packed file
 * saves the build that install.test.ts covers.
 */
async function copyExample(name: string): Promise<{ project: string; start: string }> {
  const [install, start] = readBlocks(`apps/${name}/README.md`, "Start your own");
  const project = createFolder();
  const lines = install!
    .replace("git+file:///path/to/redlatch", archive)
    .replaceAll("/path/to/redlatch", '"$CLONE"');
  await runLines(project, lines, { CLONE: repository });
  return { project, start: start!.trim() };
}

it("the scheduled job calls its URL outside the repository", async () => {
  const { project, start } = await copyExample("node-cron");
  await using endpoint = await Endpoint.start();
  using _replica = startCommand(project, start, {
    REDIS_URLS: pool.servers[0]!.url,
    SCHEDULE: "* * * * * *",
    JOB_URL: endpoint.url,
  });
  await expect.poll(() => endpoint.calls.map(({ state }) => state)).toContain("finished");
});

it("the Worker forwards a webhook once outside the repository", async () => {
  const { project, start } = await copyExample("cloudflare-worker");
  await using database = await restServer(pool.servers[0]!);
  await using target = await Target.start();
  const variables = [
    `UPSTASH_URLS=${database.url}`,
    `UPSTASH_TOKENS=${database.token}`,
    `TARGET_URL=${target.url}`,
  ];
  writeFileSync(join(project, ".dev.vars"), variables.join("\n"));
  const port = await freePort();
  using _worker = startCommand(
    project,
    `${start} --ip 127.0.0.1 --port ${port} --inspector-port 0`,
    {
      // Without these, wrangler contacts Cloudflare and looks for updates.
      WRANGLER_SEND_METRICS: "false",
      CLOUDFLARE_CF_FETCH_ENABLED: "false",
      WRANGLER_HIDE_BANNER: "true",
      XDG_CONFIG_HOME: createFolder(),
    },
  );

  const deliver = async () => {
    const request = { method: "POST", headers: { "webhook-id": "order-1" } };
    return (await fetch(`http://127.0.0.1:${port}/webhooks/shop`, request)).json();
  };
  await expect.poll(deliver, { timeout: 120_000 }).toEqual({ outcome: "duplicate" });
  expect(target.processed).toEqual(["order-1"]);
});

it("the service for Deno reserves seats outside the repository", async () => {
  const { project, start } = await copyExample("deno-http");
  const deno = await run(repository, process.execPath, ["apps/deno-http/scripts/deno-program.mjs"]);
  const bin = join(createFolder(), "bin");
  mkdirSync(bin);
  symlinkSync(deno.trim(), join(bin, "deno"));
  const { url } = pool.servers[0]!;
  const port = await freePort();
  using _service = startCommand(project, start, {
    PATH: bin + delimiter + process.env["PATH"],
    DENO_DIR: createFolder(),
    DENO_NO_UPDATE_CHECK: "1",
    PORT: String(port),
    REDIS_URLS: url,
    STORE_URL: url,
  });

  const show = `http://127.0.0.1:${port}/shows/hamlet`;
  await expect.poll(async () => (await fetch(show)).status).toBe(200);
  const response = await fetch(`${show}/reservations`, { method: "POST", body: '{ "seats": 2 }' });
  expect(await response.json()).toMatchObject({ show: "hamlet", seats: 2, left: 98 });
});

it("the commands that deploy the Worker run in a clone that was installed but not built", async () => {
  const clone = await createClone();
  const needed = ["redlatch", "@redlatch/scripts", "@redlatch/app-cloudflare-worker..."];
  const filters = needed.map((name) => `--filter=${name}`);
  await run(clone, "pnpm", ["install", "--frozen-lockfile", "--prefer-offline", ...filters]);

  const [commands] = readBlocks("apps/cloudflare-worker/README.md", "Deploy it");
  const [putSecret, deploy] = commands!.trim().split("\n");
  const app = join(clone, "apps/cloudflare-worker");
  const env = { WRANGLER_SEND_METRICS: "false", TURBO_TELEMETRY_DISABLED: "1" };
  // Without the added options, both commands need an account.
  expect(await runLines(app, `${putSecret} --help`, env)).toContain("wrangler secret put <key>");
  await runLines(app, `${deploy} --dry-run --outdir=upload`, env);
  expect(readdirSync(join(app, "upload"))).toContain("worker.js");
});
