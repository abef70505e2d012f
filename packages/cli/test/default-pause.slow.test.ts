import { type RealServer, startServers } from "@redlatch/test-servers";
import { it, type TestContext } from "vitest";
import { callRedlatch } from "./call-redlatch.ts";
import { runRedlatch, startRedlatch } from "./start-redlatch.ts";

const ADVICE = /restarted or failed over.*turn this pause off with REDLATCH_RESTART_GUARD=off/;
const TOKEN = "iKosj6I7h-vV21lHswUYJR";
const PATIENTLY = { timeout: 20_000 };

async function start(test: TestContext): Promise<RealServer> {
  const pool = await startServers(1);
  test.onTestFinished(() => pool.stop());
  return pool.servers[0] as RealServer;
}

/** Starts a command that waits for a held lock, and then restarts the server without that lock. */
async function restartWhileWaiting(test: TestContext, line: string, guard = "") {
  const server = await start(test);
  const environment = { REDLATCH_NODES: server.url, REDLATCH_RESTART_GUARD: guard };
  const [name = "", ...options] = line.split(" ");
  await server.command("SET", "lock:job", TOKEN, "EX", "600");
  const waiter = startRedlatch([name, "-v", ...options, "job", "--", "echo", "ran"], environment);
  test.onTestFinished(() => void waiter.child.kill());
  await test.expect.poll(() => waiter.said.stderr, PATIENTLY).toContain('waiting for "job"');
  await server.restart();
  return waiter;
}

it.concurrent.for(["run --wait 1m", "elect"])(
  "after a restart, %s explains the pause, and starts the command when that ends",
  async (line, test) => {
    const { said, closed } = await restartWhileWaiting(test, line);
    test.expect(await closed).toEqual([0, null]);
    test.expect(said).toEqual({ stdout: "ran\n", stderr: test.expect.stringMatching(ADVICE) });
    test.expect(said.stderr.match(/quarantined/g)).toHaveLength(1);
  },
);

it.concurrent.for([
  ["run --wait 1m", "off"],
  ["elect", "false"],
] as const)("%s does not pause if REDLATCH_RESTART_GUARD is %s", async ([line, guard], test) => {
  const { said, closed } = await restartWhileWaiting(test, line, guard);
  test.expect(await closed).toEqual([0, null]);
  test.expect(said.stderr).not.toContain("quarantine");
});

it.concurrent("run exits with 69 and explains the pause if --wait ends during it", async (test) => {
  const { said, closed } = await restartWhileWaiting(test, "run --wait 8s");
  test.expect(await closed).toEqual([69, null]);
  test.expect(/^error: .*/m.exec(said.stderr)?.[0]).toMatch(ADVICE);
});

it.concurrent("watch reports the pause after a restart, which commands that start later do not notice", async (test) => {
  const server = await start(test);
  const environment = { REDLATCH_NODES: server.url };
  const controller = new AbortController();
  const { text, ended } = callRedlatch("watch job", environment, controller.signal);
  test.onTestFinished(async () => {
    controller.abort();
    await ended;
  });
  // A process that has taken no lock notices a restart by the age of its connection.
  await test.expect.poll(() => server.command("CLIENT", "LIST"), PATIENTLY).toMatch(/age=[4-9] /);
  await server.restart();
  const status = await callRedlatch("status job", environment).ended;
  test.expect(status).toEqual({ code: 0, text: test.expect.stringMatching(/^"job" is free/) });
  const run = await runRedlatch(server.url, "run", "other", "--", "true");
  test.expect(run).toEqual({ code: 0, stdout: "", stderr: "" });
  await test.expect.poll(text, PATIENTLY).toMatch(/servers are in quarantine.*\n.*is free\n$/);
});

it.concurrent("with REDLATCH_RESTART_GUARD=off, release works and doctor stores no guard", async (test) => {
  const server = await start(test);
  const environment = { REDLATCH_NODES: server.url, REDLATCH_RESTART_GUARD: "off" };
  const call = (line: string) => callRedlatch(line, environment).ended;
  await server.command("SET", "lock:job", TOKEN, "EX", "600");
  test.expect(await call(`release job --token ${TOKEN}`)).toMatchObject({ code: 0 });
  const { code, text } = await call("doctor");
  test.expect(code).toBe(0);
  test.expect(text).not.toMatch(/guard\b|pause/);
  test.expect(await call("doctor --only restart-guard")).toMatchObject({ code: 64 });
  test.expect(await server.command("KEYS", "*")).toEqual([]);
});

it.concurrent("run waits for returning holders without --wait, and list does not show their notice", async (test) => {
  const server = await start(test);
  const notice = "lock:returning-holders:line%7Bnotice%7D";
  await server.command("SET", notice, "[holder]", "EX", "600");
  const list = await callRedlatch("list", { REDLATCH_NODES: server.url }).ended;
  test.expect(list).toEqual({ code: 0, text: test.expect.not.stringContaining("returning") });
  const running = runRedlatch(server.url, "run", "job", "--", "echo", "ran");
  const readRefusals = async () =>
    Number(/ABSTAINS:count=(\d+)/.exec(`${await server.command("INFO", "errorstats")}`)?.[1]);
  await test.expect.poll(readRefusals, PATIENTLY).toBeGreaterThan(3);
  await server.command("DEL", notice);
  test.expect(await running).toMatchObject({ code: 0, stdout: "ran\n" });
});
