import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect } from "node:net";
import { delimiter, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { createServer } from "node:tls";
import { editText, startServers } from "@redlatch/test-servers";
import { describe, it, type TestContext } from "vitest";
import { parseDuration } from "../src/arguments/duration.ts";
import { cli, folder } from "./bundle.ts";

const MARKER = "restart-guard:lock:";

const readPage = (page: string) =>
  readFileSync(new URL(`../../../docs/${page}`, import.meta.url), "utf8");

/** Returns what the first group of `pattern` matches in the section of a recipe. */
function readRecipe(heading: string, pattern: RegExp): string {
  const [, rest = ""] = readPage("reference/command-line.md").split(`### ${heading}\n`);
  const [section = ""] = rest.split("\n##");
  const [, text] = pattern.exec(section) ?? [];
  if (text === undefined) throw new Error(`The recipe "${heading}" does not match ${pattern}`);
  return text;
}

/** Returns a list in the YAML of the recipe for Kubernetes as words for a shell. */
const readList = (name: string) =>
  readRecipe("Kubernetes CronJob", new RegExp(`${name}:\\s+\\[(.*)\\]`)).replaceAll(",", "");

/** Starts a server, and creates a folder for the machines. They find `redlatch` and these scripts on their PATH. */
async function createSite(
  test: TestContext,
  scripts: Readonly<Record<string, string>>,
  guard = "",
) {
  const pool = await startServers(1);
  test.onTestFinished(() => pool.stop());
  const server = pool.servers[0]!;
  const cwd = mkdtempSync(join(folder, "site-"));
  writeFileSync(join(cwd, "nodes"), server.url);
  const redlatch = `exec "${process.execPath}" "${cli}" "$@"`;
  for (const [name, script] of Object.entries({ redlatch, ...scripts }))
    writeFileSync(join(cwd, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  const env = {
    PATH: cwd + delimiter + process.env["PATH"],
    REDIS_URL: server.url,
    REDLATCH_RESTART_GUARD: guard,
  };
  /** Runs a line in a shell, and resolves with its exit code. */
  async function run(line: string): Promise<number> {
    const [code] = await once(spawn("sh", ["-c", line], { cwd, env, stdio: "ignore" }), "exit");
    return code;
  }
  return {
    server,
    run,
    /** Begins the pause of the restart guard, and ends it by moving its beginning back. */
    async skipPause(): Promise<void> {
      if (!guard) return;
      await run("redlatch doctor --only restart-guard");
      const [setup, beganMs] = String(await server.command("GET", MARKER)).split(" ");
      await server.command("SET", MARKER, `${setup} ${Number(beganMs) - 60_000}`);
    },
    readLog: () => readFileSync(join(cwd, "log"), { encoding: "utf8", flag: "a+" }),
  };
}

const CRON = editText(readRecipe("cron", /^0 3 \* \* \* (.*)/m), ["/etc/redlatch-nodes", "nodes"]);
const SYSTEMD = editText(readRecipe("systemd timers", /^ExecStart=(.*)/m), [
  /\/usr\/local\/bin\//g,
  "",
]);
const KUBERNETES = `${readList("command")} ${readList("args")}`;
const CI = readRecipe("CI", /run: npx --no -- (.*)/);

/** The job of all recipes. The variable JOB can replace what it does. */
const JOB = 'if [ -n "$JOB" ]; then eval "$JOB"; else echo done >>log; fi';
const JOBS = { "backup.sh": JOB, "deploy.sh": JOB };

/** Where Kubernetes has to wait for its lock, its recipe runs this many times faster. */
const SPEED = 30;
const KUBERNETES_WAIT_MS = parseDuration(readRecipe("Kubernetes CronJob", /--wait, (\w+)/));
const FAST_KUBERNETES = editText(KUBERNETES, [
  /(?<=--wait )\w+/,
  `${KUBERNETES_WAIT_MS / SPEED}ms`,
]);

/** How far apart the manual allows the clocks of the machines to be. */
const CLOCK_DIFFERENCE_MS = 10_000;
/** The default of systemd's `AccuracySec`. */
const TIMER_ACCURACY_MS = 60_000;

const TIMERS = [
  { name: "cron", recipe: CRON, lateMs: CLOCK_DIFFERENCE_MS, skipped: 0 },
  {
    name: "systemd",
    recipe: SYSTEMD,
    lateMs: CLOCK_DIFFERENCE_MS + TIMER_ACCURACY_MS,
    skipped: 75,
  },
];
const SCHEDULERS = [...TIMERS, { name: "Kubernetes", recipe: KUBERNETES }];

describe.concurrent.for([
  { guard: "", mode: "without a restart guard" },
  { guard: "30s", mode: "with a restart guard of 30 s" },
])("$mode", ({ guard, mode }) => {
  async function createReadySite(test: TestContext) {
    const site = await createSite(test, JOBS, guard);
    await site.skipPause();
    return site;
  }

  it.for(TIMERS)(
    `${mode}, the recipe for $name does not repeat a short job on a machine that starts late`,
    async ({ recipe, lateMs, skipped }, test) => {
      const { server, run, readLog } = await createReadySite(test);
      test.expect(await run(recipe)).toBe(0);
      // This lets the time pass for the lock.
      const leftMs = Number(await server.command("PTTL", "lock:nightly-backup"));
      await server.command("PEXPIRE", "lock:nightly-backup", String(leftMs - lateMs));
      test.expect(await run(recipe)).toBe(skipped);
      test.expect(readLog()).toBe("done\n");
    },
  );

  it(`${mode}, the recipe for Kubernetes does not repeat a short job in a pod that starts almost eight minutes late`, async (test) => {
    const { server, run, readLog } = await createReadySite(test);
    test.expect(await run(KUBERNETES)).toBe(0);
    const leftMs = Number(await server.command("PTTL", "lock:backup"));
    // The late pod's wait is shortened, so the rest of it passes here.
    const passedMs = 7.5 * 60_000 + KUBERNETES_WAIT_MS * (1 - 1 / SPEED);
    await server.command("PEXPIRE", "lock:backup", String(Math.round(leftMs - passedMs)));
    test.expect(await run(FAST_KUBERNETES)).toBe(0);
    test.expect(readLog()).toBe("done\n");
  });

  it(`${mode}, the recipe for Kubernetes runs the job in the replacement of a pod that was killed with its lock`, async (test) => {
    const { server, run, readLog } = await createReadySite(test);
    // The old pod has had its grace period, and its last extension lasts for a TTL.
    await server.command("SET", "lock:backup", "old pod", "PX", String(60_000 / SPEED));
    test.expect(await run(FAST_KUBERNETES)).toBe(0);
    test.expect(readLog()).toBe("done\n");
  });

  it.for(SCHEDULERS)(
    `${mode}, the recipe for $name reports a job that fails or hangs, and lets the next one run`,
    async ({ recipe }, test) => {
      const { run, readLog } = await createReadySite(test);
      test.expect(await run(`JOB="exit 3" ${recipe}`)).toBe(3);
      const impatient = editText(recipe, [/--max-time \w+/, "--max-time 200ms"]);
      test.expect(await run(`JOB="/bin/sleep 20" ${impatient}`)).toBe(124);
      test.expect(await run(recipe)).toBe(0);
      test.expect(readLog()).toBe("done\n");
    },
  );

  it(`${mode}, the recipe for CI lets two deployments take turns`, async (test) => {
    const { run, readLog } = await createReadySite(test);
    const deploy = () => run(`JOB="echo begin >>log; /bin/sleep 1; echo end >>log" ${CI}`);
    test.expect(await Promise.all([deploy(), deploy()])).toEqual([0, 0]);
    test.expect(readLog()).toBe("begin\nend\nbegin\nend\n");
  });
});

it.concurrent.for(TIMERS)(
  "with the recipe for $name, one of two machines runs the job after the guard's pause on a new server",
  async ({ recipe, skipped }, test) => {
    const { run, readLog } = await createSite(test, JOBS, "30s");
    const late = sleep(CLOCK_DIFFERENCE_MS).then(() => run(recipe));
    const codes = await Promise.all([run(recipe), late]);
    test.expect(codes.toSorted()).toEqual([0, skipped]);
    test.expect(readLog()).toBe("done\n");
  },
);

it.concurrent("the recipe for Kubernetes runs the job after the guard's pause on a new server", async (test) => {
  const { run, readLog } = await createSite(test, JOBS, "30s");
  test.expect(await run(KUBERNETES)).toBe(0);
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
