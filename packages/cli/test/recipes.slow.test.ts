import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect } from "node:net";
import { delimiter, join } from "node:path";
import { createServer } from "node:tls";
import { editText, startServers } from "@redlatch/test-servers";
import { describe, it, type TestContext } from "vitest";
import { parseDuration } from "../src/arguments/duration.ts";
import { cli, folder } from "./bundle.ts";

const readPage = (page: string) =>
  readFileSync(new URL(`../../../docs/${page}`, import.meta.url), "utf8");

/** Returns the `redlatch run` of a recipe, up to its `--`, as a line for a shell. */
function readRecipe(heading: string): string {
  const [, section = ""] = readPage("reference/command-line.md").split(`### ${heading}\n`);
  const words = section.replace(/[[\]",]/g, "").replace(/\s+/g, " ");
  return /redlatch run .*? --(?= )/.exec(words)![0];
}

/** Starts a server, and creates a folder for the machines. They find `redlatch` and these scripts on their PATH. */
async function createSite(test: TestContext, scripts: Readonly<Record<string, string>> = {}) {
  const pool = await startServers(1);
  test.onTestFinished(() => pool.stop());
  const server = pool.servers[0]!;
  const cwd = mkdtempSync(join(folder, "site-"));
  writeFileSync(join(cwd, "nodes"), server.url);
  const redlatch = `exec "${process.execPath}" "${cli}" "$@"`;
  for (const [name, script] of Object.entries({ redlatch, ...scripts }))
    writeFileSync(join(cwd, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  const env = { PATH: cwd + delimiter + process.env["PATH"], REDIS_URL: server.url };
  return {
    server,
    /** Runs a line in a shell, and resolves with its exit code. */
    async run(line: string): Promise<number> {
      const [code] = await once(spawn("sh", ["-c", line], { cwd, env, stdio: "ignore" }), "exit");
      return code;
    },
    readLog: () => readFileSync(join(cwd, "log"), { encoding: "utf8", flag: "a+" }),
  };
}

const BACKUP = { backup: "echo done >>log" };

/** Kubernetes has to wait for its lock, so its recipe runs this many times faster. */
const SPEED = 30;
const speedUp = (recipe: string) =>
  editText(recipe, [/\b\d+[smh]\b/g, (time) => `${parseDuration(time) / SPEED}ms`]);

const CRON = editText(readRecipe("cron"), ["/etc/redlatch-nodes", "nodes"]);
const SYSTEMD = readRecipe("systemd timers");
const KUBERNETES = speedUp(readRecipe("Kubernetes CronJob"));

describe.concurrent.for([
  { name: "cron", recipe: CRON, key: "lock:nightly-backup", lateMs: 10_000, skipped: 0 },
  { name: "systemd", recipe: SYSTEMD, key: "lock:nightly-backup", lateMs: 60_000, skipped: 75 },
  {
    name: "Kubernetes",
    recipe: KUBERNETES,
    key: "lock:backup",
    lateMs: 60_000 / SPEED,
    skipped: 0,
  },
])("$name", ({ name, recipe, key, lateMs, skipped }) => {
  it(`the recipe for ${name} does not repeat a short job on a machine that starts late`, async (test) => {
    const { server, run, readLog } = await createSite(test, BACKUP);
    test.expect(await run(`${recipe} backup`)).toBe(0);
    // This lets the time pass for the lock.
    await server.command(
      "PEXPIRE",
      key,
      String(Number(await server.command("PTTL", key)) - lateMs),
    );
    test.expect(await run(`${recipe} backup`)).toBe(skipped);
    test.expect(readLog()).toBe("done\n");
  });

  it(`the recipe for ${name} reports a job that hangs, and lets the next one run`, async (test) => {
    const { run, readLog } = await createSite(test, BACKUP);
    const impatient = editText(recipe, [/--max-time \w+/, "--max-time 200ms"]);
    test.expect(await run(`${impatient} sleep 20`)).toBe(124);
    test.expect(await run(`${recipe} backup`)).toBe(0);
    test.expect(readLog()).toBe("done\n");
  });
});

it.concurrent("the recipe for Kubernetes runs the job in the replacement of a pod that was killed with its lock", async (test) => {
  const { server, run, readLog } = await createSite(test, BACKUP);
  // The old pod has had its grace period, and its last extension lasts for a TTL.
  await server.command("SET", "lock:backup", "old pod", "PX", String(60_000 / SPEED));
  test.expect(await run(`${KUBERNETES} backup`)).toBe(0);
  test.expect(readLog()).toBe("done\n");
});

it.concurrent("the recipe for systemd exits with 64 under a restart guard of 30 s, and runs under a prefix without a guard", async (test) => {
  const { run, readLog } = await createSite(test, BACKUP);
  const guarded = `REDLATCH_RESTART_GUARD=30s ${SYSTEMD} backup`;
  test.expect(await run(guarded)).toBe(64);
  // This begins the quarantine of the application's prefix.
  await run("REDLATCH_RESTART_GUARD=30s redlatch status any");
  test.expect(await run(`REDLATCH_KEY_PREFIX=jobs: ${SYSTEMD} backup`)).toBe(0);
  test.expect(readLog()).toBe("done\n");
});

const [MIGRATE = ""] = /^redlatch run .* migrations .*/m.exec(readPage("guides/recipes.md")) ?? [];
const SERVER = { node: "cat schema >>log" };

it.concurrent("with the recipe for migrations, one of three replicas migrates, and all start with the new schema", async (test) => {
  const knex = "[ -e schema ] || { echo migrates >>log; sleep 1; echo serves >schema; }";
  const { run, readLog } = await createSite(test, { knex, ...SERVER });
  test.expect(await Promise.all([1, 2, 3].map(() => run(MIGRATE)))).toEqual([0, 0, 0]);
  test.expect(readLog()).toBe("migrates\nserves\nserves\nserves\n");
});

it.concurrent("with the recipe for migrations, the server does not start after a failed migration", async (test) => {
  const { run, readLog } = await createSite(test, { knex: "echo half >schema; exit 3", ...SERVER });
  test.expect(await run(MIGRATE)).toBe(3);
  test.expect(readLog()).toBe("");
});

it("the steps for a self-signed certificate run the job, which still verifies certificates", async (test) => {
  const { server, run, readLog } = await createSite(test, {
    "backup.sh": 'echo "done$NODE_TLS_REJECT_UNAUTHORIZED" >>log',
  });
  const [key, cert] = [join(folder, "self-signed-key"), join(folder, "self-signed-cert")];
  const request = "req -x509 -newkey rsa:2048 -nodes -subj /CN=redis.test".split(" ");
  execFileSync("openssl", [...request, "-keyout", key, "-out", cert], { stdio: "ignore" });
  const proxy = createServer({ key: readFileSync(key), cert: readFileSync(cert) }, (socket) => {
    const redis = connect(server.port, server.host).on("error", () => socket.destroy());
    socket.on("error", () => redis.destroy());
    socket.pipe(redis).pipe(socket);
  }).listen(0, "127.0.0.1");
  test.onTestFinished(() => void proxy.close());
  await once(proxy, "listening");
  const { port } = proxy.address() as AddressInfo;
  const runOverTls = (line: string) => run(`REDIS_URL=rediss://127.0.0.1:${port} ${line}`);
  const [printed] = /^NODE_TLS_REJECT_UNAUTHORIZED=.*/m.exec(
    readPage("reference/command-line.md"),
  )!;

  test.expect(await runOverTls("redlatch status backup")).toBe(69);
  test
    .expect(await runOverTls(`redlatch run --cacert ${cert} --sni redis.test backup -- backup.sh`))
    .toBe(0);
  test.expect(await runOverTls(printed)).toBe(0);
  test.expect(readLog()).toBe("done\ndone\n");
});
