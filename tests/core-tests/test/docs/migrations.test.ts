import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { processState, spawnScript, startServers } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { buildProgram } from "./run-block.ts";

const program = await buildProgram("docs/guides/recipes.md", "migrate.mjs", (code) =>
  code
    .replace("const url =", "process.chdir(process.argv[2]); $&")
    // A lease notices a loss after a third of its TTL.
    .replace("ttlMs: 30_000", "ttlMs: 6_000"),
);

/** Creates a project whose migration tool is this shell script, and a server for its lock. */
async function createProject(tool: string) {
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  const server = pool.servers[0]!;
  const folder = mkdtempSync(join(tmpdir(), "redlatch-migrations-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, "node_modules/.bin"), { recursive: true });
  writeFileSync(join(folder, "node_modules/.bin/knex"), `#!/bin/sh\n${tool}\n`, { mode: 0o755 });
  const start = () => {
    const child = spawnScript(program, [folder], { REDIS_URL: server.url });
    return { child, exitCode: once(child, "exit").then(([code]) => code) };
  };
  const readLog = () => readFileSync(join(folder, "log"), { encoding: "utf8", flag: "a+" });
  return { server, start, readLog };
}

it("migrate.mjs lets three replicas run the tool one after the other", async () => {
  const { start, readLog } = await createProject("echo begins >>log; sleep 0.3; echo ends >>log");
  expect(await Promise.all([1, 2, 3].map(() => start().exitCode))).toEqual([0, 0, 0]);
  expect(readLog()).toBe("begins\nends\n".repeat(3));
});

it("migrate.mjs fails if the tool fails, and releases its lock", async () => {
  const { server, start } = await createProject("exit 3");
  expect(await start().exitCode).toBe(1);
  expect(await server.command("EXISTS", "lock:migrations")).toBe(0);
});

it.each(["SIGTERM", "a lost lock"])(
  "migrate.mjs ends the tool and fails after %s",
  async (fault) => {
    const { server, start, readLog } = await createProject("echo $$ >>log; exec sleep 100");
    const { child, exitCode } = start();
    await expect.poll(readLog).not.toBe("");
    if (fault === "SIGTERM") child.kill("SIGTERM");
    else await server.flush();
    expect(await exitCode).toBe(1);
    await expect.poll(() => processState(Number(readLog()))).not.toBe("running");
  },
);
