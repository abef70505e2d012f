import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { editText, freePort, restServer } from "@redlatch/test-servers";
import { expect, inject, it } from "vitest";
import { Target } from "../../../../apps/cloudflare-worker/test/target.ts";
import { Endpoint } from "../../../../apps/node-cron/test/endpoint.ts";
import { readBlocks, readDocument, readProgram } from "../../src/documents.ts";
import { useProjects } from "../../src/projects.ts";
import { repository } from "../../src/repository.ts";
import { run, runLines, startCommand } from "../../src/run.ts";

// Installs the example programs outside the repository, as their READMEs say. Their own tests check what they do.

const archive = inject("archive");
const { server, createFolder } = useProjects();

/**
 * Copies an example as its README says, and returns the new project and the command that starts it. The packed file
 * saves the build that install.test.ts covers.
 */
async function copyExample(name: string): Promise<{ project: string; start: string }> {
  const [install, start] = readBlocks(`apps/${name}/README.md`, "Start your own");
  const project = createFolder();
  const lines = editText(
    install!,
    ["git+file:///path/to/redlatch", archive],
    [/\/path\/to\/redlatch/g, '"$CLONE"'],
  );
  await runLines(project, lines, { CLONE: repository });
  return { project, start: start!.trim() };
}

function startWrangler(project: string, command: string, port: number): Disposable {
  return startCommand(project, `${command} --ip 127.0.0.1 --port ${port} --inspector-port 0`, {
    // Without these, wrangler contacts Cloudflare and looks for updates.
    WRANGLER_SEND_METRICS: "false",
    CLOUDFLARE_CF_FETCH_ENABLED: "false",
    WRANGLER_HIDE_BANNER: "true",
    XDG_CONFIG_HOME: createFolder(),
  });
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
  using _worker = startWrangler(project, start, port);

  const deliver = async () => {
    const request = { method: "POST", headers: { "webhook-id": "order-1" } };
    return (await fetch(`http://127.0.0.1:${port}/webhooks/shop`, request)).json();
  };
  await expect.poll(deliver, { timeout: 120_000 }).toEqual({ outcome: "duplicate" });
  expect(target.processed).toEqual(["order-1"]);
});

it("the manual's first Worker runs in a new project, with the printed command", async () => {
  const page = "docs/serverless/README.md";
  const project = createFolder();
  await runLines(project, `npm init --yes\nnpm install ${archive} @upstash/redis wrangler`);
  writeFileSync(join(project, "worker.js"), readProgram(page, "worker.js"));
  await using database = await restServer(server());
  const variables = [
    `UPSTASH_REDIS_REST_URL=${database.url}`,
    `UPSTASH_REDIS_REST_TOKEN=${database.token}`,
  ];
  writeFileSync(join(project, ".dev.vars"), variables.join("\n"));
  const [config] = /\{ "name": [^`]*/.exec(readDocument(page))!;
  writeFileSync(join(project, "wrangler.jsonc"), config);
  const [start] = /npx wrangler dev[^`]*/.exec(readDocument(page))!;
  const port = await freePort();
  using _worker = startWrangler(project, start, port);

  const request = async () => (await fetch(`http://127.0.0.1:${port}/`)).json();
  await expect.poll(request, { timeout: 120_000 }).toEqual({ report: "the report" });
});

it("the service for Deno reserves seats outside the repository", async () => {
  const { project, start } = await copyExample("deno-http");
  const program = await run(repository, process.execPath, [
    "apps/deno-http/scripts/deno-program.ts",
  ]);
  const bin = join(createFolder(), "bin");
  mkdirSync(bin);
  symlinkSync(program.trim(), join(bin, "deno"));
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
  const response = await fetch(`${show}/reservations`, {
    method: "POST",
    headers: { "idempotency-key": crypto.randomUUID() },
    body: '{ "seats": 2 }',
  });
  expect(await response.json()).toMatchObject({ show: "hamlet", seats: 2, left: 98 });
});
