import { readFileSync } from "node:fs";
import { type RealServer, startServers } from "@redlatch/test-servers";
import { it, type TestContext } from "vitest";
import { Interruption } from "../src/terminal/terminal.ts";
import { callRedlatch } from "./call-redlatch.ts";
import { startRedlatch } from "./start-redlatch.ts";

const MARKER = "restart-guard:lock:";
const BEGIN_PAUSE = "doctor --only restart-guard";
const SLEEPS = /^redlatch: servers are in quarantine, .*: trying "job" again in [\w. ]+s\n$/;

/** Starts three servers, which have no marker yet. */
async function start(test: TestContext, guard: string) {
  const pool = await startServers(3);
  test.onTestFinished(() => pool.stop());
  const { servers } = pool;
  const nodes = servers.map(({ url }) => url).join();
  const environment = { REDLATCH_NODES: nodes, REDLATCH_RESTART_GUARD: guard };
  const call = (line: string) => callRedlatch(line, environment).ended;
  return { servers, environment, call };
}

/** Lets time pass for the quarantines that have begun, by moving their beginning back. */
async function passTime(servers: readonly RealServer[], ms: number): Promise<void> {
  for (const server of servers) {
    const [setup, beganMs] = String(await server.command("GET", MARKER)).split(" ");
    if (beganMs) await server.command("SET", MARKER, `${setup} ${Number(beganMs) - ms}`);
  }
}

it.concurrent("run sleeps through the quarantine that its own request has begun, and then runs the job", async (test) => {
  const { servers, environment, call } = await start(test, "6s");
  await call(BEGIN_PAUSE);
  await passTime(servers, 60_000);
  await Promise.all(servers.map((server) => server.restart()));
  const args = "run --no-fencing --ttl 6s --held-exit-code 0 job -- echo ran".split(" ");
  const { said, closed } = startRedlatch(args, environment);
  test.expect(await closed).toEqual([0, null]);
  test.expect(said).toEqual({ stdout: "ran\n", stderr: test.expect.stringMatching(SLEEPS) });
});

it.concurrent("run sleeps for the longer quarantine of fencing, and skips the job if the lock is held then", async (test) => {
  const { servers, environment, call } = await start(test, "6s");
  await call(BEGIN_PAUSE);
  await passTime(servers, 22_000);
  const { text, ended } = callRedlatch("run --ttl 6s job -- true", environment);
  await test.expect.poll(text).toMatch(SLEEPS);
  for (const server of servers) await server.command("SET", "lock:job", "other", "PX", "600000");
  test.expect(await ended).toMatchObject({ code: 75 });
  // Servers in quarantine also name a holder, so the exit code alone does not show that it has slept long enough.
  test.expect(await call("doctor --strict --only restart-guard")).toMatchObject({ code: 0 });
});

it.concurrent("--min-hold may exceed the guard, and status still says since when the lock is held", async (test) => {
  const { servers, environment, call } = await start(test, "30s");
  const run = () => startRedlatch("run --min-hold 10m job -- true".split(" "), environment).closed;
  await call("doctor --only restart-guard");
  await passTime(servers, 60_000);
  const beforeMs = Date.now();
  test.expect(await run()).toEqual([0, null]);
  const { holder } = JSON.parse((await call("status --json job")).text);
  test.expect(holder.remainingMs).toBeGreaterThan(500_000);
  test.expect(Date.parse(holder.since)).toBeGreaterThanOrEqual(beforeMs - 1);
  test.expect(await run()).toEqual([75, null]);
});

it.concurrent("run sleeps only until a majority can vote, and a signal ends the sleep", async (test) => {
  const { servers, environment, call } = await start(test, "5m");
  await call(BEGIN_PAUSE);
  await passTime(servers.slice(0, 1), 270_000);
  await passTime(servers.slice(2), 190_000);
  const controller = new AbortController();
  const { text, ended } = callRedlatch("run job -- true", environment, controller.signal);
  await test.expect.poll(text).toMatch(/again in 1m \d+s\n$/);
  controller.abort(new Interruption("SIGTERM"));
  test.expect(await ended).toMatchObject({ code: 143 });
});

it.concurrent.for([
  ["the quarantine lasts more than two minutes", "3m", "run job -- true"],
  ["--wait 0s forbids it", "30s", "run --wait 0s job -- true"],
] as const)("run exits with 69 instead of sleeping if %s", async ([, guard, line], test) => {
  const { call } = await start(test, guard);
  const { code, text } = await call(line);
  test.expect(code).toBe(69);
  test.expect(text).toMatch(/^error: .*quarantined for another .*Wait, or in a program/);
});

it.concurrent("elect says only once that the guard cannot work on the servers", async (test) => {
  const { servers, environment } = await start(test, "5m");
  const [first] = servers as [RealServer];
  await first.command("CONFIG", "SET", "maxmemory-policy", "allkeys-lru", "maxmemory", "1gb");
  const countScripts = async () =>
    Number(
      /cmdstat_eval:calls=(\d+)/.exec(String(await first.command("INFO", "commandstats")))?.[1],
    );
  const controller = new AbortController();
  const oneNode = { ...environment, REDLATCH_NODES: first.url };
  const { text, ended } = callRedlatch(
    "elect job --ttl 3s --grace 500ms -- true",
    oneNode,
    controller.signal,
  );
  await test.expect.poll(text).toContain("noeviction");
  const scripts = await countScripts();
  await test.expect.poll(countScripts, { timeout: 30_000 }).toBeGreaterThan(scripts + 2);
  controller.abort(new Interruption("SIGTERM"));
  await ended;
  test.expect(text().match(/no quorum/g)).toHaveLength(1);
});

it.concurrent("run does not sleep if a majority would be missing after the quarantine, too", async (test) => {
  const { servers, call } = await start(test, "30s");
  for (const server of servers.slice(1)) await server.command("HSET", "lock:job", "field", "value");
  test.expect(await call("run job -- true")).toEqual({
    code: 69,
    text: test.expect.stringMatching(/^error: no quorum/),
  });
});

it.concurrent("after the manual's steps for a rolling restart, no server of an idle application abstains", async (test) => {
  const page = readFileSync(new URL("../../../docs/operations.md", import.meta.url), "utf8");
  const [, check = ""] = /^ *until npx --no -- redlatch (.+); do sleep/m.exec(page) ?? [];
  const { servers, call } = await start(test, "30s");
  await call(check);
  await passTime(servers, 30_000);
  for (const server of servers) {
    await server.restart();
    test.expect(await call(check)).toMatchObject({ code: 1 });
    await passTime(servers, 30_000);
    test.expect(await call(check)).toMatchObject({ code: 0 });
  }
  const { nodes } = JSON.parse((await call("status --json job")).text);
  test.expect(nodes).toMatchObject(servers.map(() => ({ state: "free" })));
});

it.concurrent("after a change of the guard, the error names a key whose deletion lets the job run again", async (test) => {
  const { servers, environment, call } = await start(test, "1m");
  await callRedlatch(BEGIN_PAUSE, { ...environment, REDLATCH_RESTART_GUARD: "30s,durable" }).ended;
  const { code, text } = await call("run job -- true");
  test.expect(code).toBe(69);
  test.expect(text).toMatch(/the restart guard differs .* \(30000 ms, durable\)/);
  test.expect(text).not.toContain("trustNodes");

  const [, key = ""] = /delete the key "(.+?)"/.exec(text) ?? [];
  for (const server of servers) await server.command("DEL", key);
  test.expect((await call(BEGIN_PAUSE)).text).toContain("no locks for another");
  await passTime(servers, 60_000);
  const { said, closed } = startRedlatch(["run", "job", "--", "echo", "ran"], environment);
  await closed;
  test.expect(said).toEqual({ stdout: "ran\n", stderr: "" });
});
