import { readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { editText } from "@redlatch/test-servers";
import { expect, inject, it } from "vitest";
import { readBlocks, readDocument } from "../../src/documents.ts";
import { useProjects } from "../../src/projects.ts";
import { repository, version } from "../../src/repository.ts";
import { run, runLines } from "../../src/run.ts";
import { startRegistry } from "../../src/start-registry.ts";

// The manual's commands for installing and deploying. They depend on npm, pnpm and wrangler more than on our code.

const archive = inject("archive");
const { server, createClone, createFolder, createProject } = useProjects();

it("the global installation puts the command on the PATH", async () => {
  const [command] = readBlocks("docs/reference/installing.md", "The command");
  const prefix = createFolder();
  await runLines(dirname(archive), editText(command!, ["VERSION", version]), {
    npm_config_prefix: prefix,
  });
  expect(await run(prefix, join(prefix, "bin/redlatch"), ["--version"])).toBe(`${version}\n`);
});

it("a linked clone fails with the messages that the manual quotes", async () => {
  const clone = await createClone();
  const manual = readDocument("docs/reference/installing.md").replaceAll("\n", " ");
  const [ofNpm, ofPnpm] = ["redlatch cannot be built yet", "Cannot find module"];
  expect(manual).toContain(`"${ofNpm}"`);
  await expect(run(createProject(), "npm", ["install", clone])).rejects.toThrow(ofNpm);

  expect(manual).toContain(`"${ofPnpm}"`);
  const project = createProject();
  await run(project, "pnpm", ["add", "--prefer-offline", clone, "ioredis"]);
  await expect(run(project, process.execPath, ["lock.mjs"])).rejects.toThrow(ofPnpm);
});

it("the recipe for CI runs the installed command, and downloads nothing if that is missing", async () => {
  const [, command] = /run: (npx .*)/.exec(readDocument("docs/reference/command-line.md"))!;
  await using registry = await startRegistry(new Map([[repository, archive]]));
  const project = createProject();
  writeFileSync(join(project, "deploy.sh"), "#!/bin/sh\necho deployed\n", { mode: 0o755 });
  const env = { CI: "true", REDLATCH_NODES: server().url };

  // Without the settings and the cache of this machine's user, and with a registry that has the name.
  const newJob = { ...env, HOME: createFolder(), npm_config_registry: registry.url };
  await expect(runLines(project, command!, newJob)).rejects.toThrow("npx canceled");
  expect(registry.requests).not.toContain("/redlatch.tgz");

  await run(project, "npm", ["install", "--save-dev", archive]);
  expect(await runLines(project, command!, env)).toBe("deployed\n");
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
