import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { freePort, restServer } from "@redlatch/test-servers";
import { expect, inject, it } from "vitest";
import { Target } from "../../../apps/cloudflare-worker/test/target.ts";
import { Endpoint } from "../../../apps/node-cron/test/endpoint.ts";
import { bun } from "../../runtimes/src/runtimes.ts";
import { readBlocks, readPackageBlocks } from "../src/documents.ts";
import { FIRST_LOCK, useProjects } from "../src/projects.ts";
import { repository } from "../src/repository.ts";
import { execute, run, runLines, startCommand } from "../src/run.ts";

// Takes commands and programs from the documents, and runs them in the state that the text assumes.

const archive = inject("archive");
const { server, createFolder, createProject } = useProjects();

it("the README's first program prints its line and ends, with the packed package", async () => {
  const cwd = await installAsReadmeSays("ioredis");
  const env = { REDIS_URL: server().url };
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
    await using rest = await restServer(server());
    const env = {
      REDIS_URL: server().url,
      REDIS_URLS: server().url,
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
  const lines = `${setNodes!.replace(/=.*/, `=${server().url}`)}\n${command}`;
  expect(await runLines(project, lines)).toBe("No other machine runs the backup now.\n");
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
    REDIS_URLS: server().url,
    SCHEDULE: "* * * * * *",
    JOB_URL: endpoint.url,
  });
  await expect.poll(() => endpoint.calls.map(({ state }) => state)).toContain("finished");
});

it("the Worker forwards a webhook once outside the repository", async () => {
  const { project, start } = await copyExample("cloudflare-worker");
  await using database = await restServer(server());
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
  const { url } = server();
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
