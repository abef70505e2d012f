import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { editText, restServer } from "@redlatch/test-servers";
import { expect, inject, it } from "vitest";
import { bun, deno } from "../../runtimes/src/runtimes.ts";
import { readBlocks, readDocument, readProgram } from "../src/documents.ts";
import { expectPinnedVersions, pinVersion } from "../src/pinned-versions.ts";
import { FIRST_LOCK, useProjects } from "../src/projects.ts";
import { repository } from "../src/repository.ts";
import { execute, run, runLines } from "../src/run.ts";

// Takes commands and programs from the documents, and runs them in the state that the text assumes.

const archive = inject("archive");
const { server, createFolder, createProject } = useProjects();

const CLIENTS = "docs/start/clients.md";

it("the README's first program prints its line and ends, with the packed package", async () => {
  const cwd = await installWith("ioredis");
  const env = { REDIS_URL: server().url };
  const printed = await execute(process.execPath, ["lock.mjs"], { cwd, env });
  expect(printed).toEqual({ stdout: FIRST_LOCK, stderr: "" });
});

it.each([
  ["short", "1_000", "LeaseLostError"],
  ["long", "100_000", "AbortError"],
])(
  "the README's first program fails if it loses its lock during %s work",
  async (_, workMs, error) => {
    const cwd = await installWith("ioredis");
    const program = editText(readProgram("README.md", "lock.mjs"), [
      "await sleep(1_000",
      `await redis.del("lock:report:daily"); await sleep(${workMs}`,
    ]);
    writeFileSync(join(cwd, "lost.mjs"), program);
    await expect(
      run(cwd, process.execPath, ["lost.mjs"], { REDIS_URL: server().url }),
    ).rejects.toThrow(error);
  },
);

const projectsByClient = new Map<string, string>();

/** Runs the manual's command with a client, or none. The packed file saves the build that install.test.ts covers. */
async function installWith(client: string): Promise<string> {
  const command = readBlocks(CLIENTS, "Installing")[0]!;
  expect(command).toBe("npm install --allow-git=root git+file:///path/to/redlatch ioredis\n");
  if (!projectsByClient.has(client)) {
    const project = createProject();
    await runLines(
      project,
      editText(command, [/git\+file:.*/, `${archive} ${pinVersion(client)}`]),
    );
    expectPinnedVersions(project);
    projectsByClient.set(client, project);
  }
  return projectsByClient.get(client)!;
}

const INVOICE_LOCK = "No other process can hold invoice:42 now.\n";

/** Reads a program, and completes it if it shows only the lines that differ from the program for ioredis. */
function readWholeProgram(page: string, file: string): string {
  const code = readProgram(page, file);
  if (page !== CLIENTS || file === "ioredis.mjs") return code;
  const [rest] = /^\/\/ The rest is the same.*/ms.exec(readProgram(CLIENTS, "ioredis.mjs"))!;
  return `${code}\n${rest}`;
}

it.each([
  [CLIENTS, "ioredis.mjs", "ioredis", INVOICE_LOCK],
  [CLIENTS, "node-redis.mjs", "redis", INVOICE_LOCK],
  [CLIENTS, "upstash.mjs", "@upstash/redis", INVOICE_LOCK],
  [CLIENTS, "bun.mjs", "", INVOICE_LOCK],
  ["docs/guides/own-driver.md", "own-driver.mjs", "redis", INVOICE_LOCK],
  ["docs/guides/nested-locks.md", "nested.mjs", "ioredis", "The nested call has the lock, too.\n"],
  ["docs/guides/testing.md", "simulate.mjs", "", ""],
])(
  "after the installation, a program of %s runs and ends: %s",
  async (page, file, client, stdout) => {
    const cwd = await installWith(client);
    const printed = readWholeProgram(page, file);
    // All seeds of the simulation would take ten seconds.
    const code = file === "simulate.mjs" ? editText(printed, ["seed < 20", "seed < 1"]) : printed;
    writeFileSync(join(cwd, file), code);
    await using rest = await restServer(server());
    const env = {
      REDIS_URL: server().url,
      REDIS_URLS: server().url,
      UPSTASH_REDIS_REST_URL: rest.url,
      UPSTASH_REDIS_REST_TOKEN: rest.token,
    };
    const { program, args } = file === "bun.mjs" ? bun : { program: process.execPath, args: [] };
    expect((await execute(program, [...args, file], { cwd, env })).stdout).toBe(stdout);
  },
);

it("the manual's command for Deno runs the program for ioredis", async () => {
  const cwd = await installWith("ioredis");
  writeFileSync(join(cwd, "ioredis.mjs"), readProgram(CLIENTS, "ioredis.mjs"));
  const [, ...args] = readBlocks(CLIENTS, "Deno")[0]!.trim().split(" ");
  const env = { REDIS_URLS: server().url, DENO_DIR: createFolder(), DENO_NO_UPDATE_CHECK: "1" };
  expect((await execute(deno.program, args, { cwd, env })).stdout).toBe(INVOICE_LOCK);
});

it("after the installation, the first example of the command line runs a program under a lock", async () => {
  const project = await installWith("");
  writeFileSync(join(project, "backup.sh"), '#!/bin/sh\necho "$REDLATCH_RESOURCE" "$1"\n', {
    mode: 0o755,
  });
  const [, lines] = /```sh\n(.*?)```/s.exec(readDocument("docs/reference/command-line.md"))!;
  const printed = await runLines(project, editText(lines!, [/redis:\S+/, server().url]));
  expect(printed).toBe("nightly-backup --full\n");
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
