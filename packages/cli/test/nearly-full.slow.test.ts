import { type RealServer, restServer, startServers } from "@redlatch/test-servers";
import { it, type TestContext } from "vitest";
import { parseInfo } from "../src/doctor/server.ts";
import { callRedlatch } from "./call-redlatch.ts";
import { runRedlatch, startRedlatch } from "./start-redlatch.ts";

const TOKEN = "iKosj6I7h-vV21lHswUYJR";
const ADVICE = /: the server is nearly full.*pass --allow-eviction to run or elect/;

/** Starts a server with 2,000 keys without a TTL, whose memory is 96 % full. */
async function startNearlyFull(test: TestContext, policy = "volatile-ttl"): Promise<RealServer> {
  const pool = await startServers(1, { args: ["--maxmemory-policy", policy] });
  test.onTestFinished(() => pool.stop());
  const [server] = pool.servers as [RealServer];
  await server.command("EVAL", "for i = 1, 2000 do redis.call('SETRANGE', i, 30000, 'x') end", "0");
  const info = parseInfo(String(await server.command("INFO", "memory")));
  const limit = Math.round(Number(info.get("used_memory")) / 0.96);
  await server.command("CONFIG", "SET", "maxmemory", `${limit}`);
  return server;
}

const call = (line: string, nodes: string) => callRedlatch(line, { REDLATCH_NODES: nodes }).ended;

it.for(["", "--wait 1s", "--shared", "--permits 2"])(
  "on a nearly full server that evicts, run %s exits with 69 unless it has --allow-eviction",
  async (options, test) => {
    const { url } = await startNearlyFull(test);
    const args = `${options} job -- echo ran`.trim().split(" ");
    const { code, stdout, stderr } = await runRedlatch(url, "run", "--verbose", ...args);
    test.expect([code, stdout]).toEqual([69, ""]);
    test.expect(stderr.split("\n").at(-2)).toMatch(ADVICE);
    test.expect(stderr).not.toContain("allowEviction");
    const allowed = await runRedlatch(url, "run", "--allow-eviction", ...args);
    test.expect(allowed).toEqual({ code: 0, stdout: "ran\n", stderr: "" });
  },
);

it("on a nearly full server that evicts, elect says why it waits, and leads with --allow-eviction or free memory", async (test) => {
  const server = await startNearlyFull(test);
  const job = ["--ttl", "2s", "job", "--", "echo", "ran"];
  const allowed = await runRedlatch(server.url, "elect", "--allow-eviction", ...job);
  test.expect(allowed).toEqual({ code: 0, stdout: "ran\n", stderr: "" });
  const { said, closed } = startRedlatch(["elect", ...job], { REDLATCH_NODES: server.url });
  await test.expect.poll(() => said.stderr, { timeout: 20_000 }).toMatch(ADVICE);
  test.expect(said.stdout).toBe("");
  await server.command("CONFIG", "SET", "maxmemory", "1gb");
  test.expect(await closed).toEqual([0, null]);
  test.expect(said.stdout).toBe("ran\n");
});

it("on a nearly full server that evicts, an operator can list, inspect and release locks", async (test) => {
  const server = await startNearlyFull(test);
  for (const name of ["a", "b"]) await server.command("SET", `lock:${name}`, TOKEN, "EX", "600");
  const expectOutput = async (line: string, output: RegExp) =>
    test.expect(await call(line, server.url), line).toEqual({
      code: 0,
      text: test.expect.stringMatching(output),
    });
  await expectOutput("list", /^a +lock.*\nb +lock/m);
  await expectOutput("status a", /^"a" is held/);
  await expectOutput(`release a --token ${TOKEN}`, /^released "a"/m);
  await expectOutput("release b --force", /^released "b"/m);
  await expectOutput("status a", /^"a" is free/);
  test.expect(await server.command("KEYS", "lock:*")).toEqual([]);
});

it("the demo runs on a nearly full server that evicts", async (test) => {
  const { url } = await startNearlyFull(test);
  test.expect(await call(`demo --seconds 6 --nodes ${url}`, "")).toEqual({
    code: 0,
    text: test.expect.stringContaining("PROVED"),
  });
});

it("doctor says that a nearly full server refuses locks, and does not blame permissions", async (test) => {
  const { url } = await startNearlyFull(test);
  const { code, text } = await call("doctor", url);
  test.expect(code).toBe(1);
  test.expect(text).toMatch(/^error +locks .*grants no locks: the server is nearly full/m);
  test.expect(text).toMatch(/^error +eviction .*nearly full.*volatile-ttl.*grants no new ones/m);
  test.expect(text).not.toMatch(/ACL|permission/);
});

it("doctor says that a nearly full LRU cache refuses only once, and run goes on there", async (test) => {
  const { url } = await startNearlyFull(test, "allkeys-lru");
  const { text } = await call("doctor", url);
  test.expect(text).toMatch(/^ok +locks\nok +fencing$/m);
  test.expect(text).toMatch(/^error +eviction .*once starts no work.*Other locks go on/m);
  test.expect(await runRedlatch(url, "run", "job", "--", "true")).toMatchObject({ code: 0 });
});

it("over HTTP, doctor does not claim that a nearly full server refuses locks", async (test) => {
  const rest = await restServer(await startNearlyFull(test));
  test.onTestFinished(() => rest.stop());
  const { text } = await call("doctor", rest.url.replace("//", `//:${rest.token}@`));
  test.expect(text).toMatch(/^ok +locks$/m);
  test.expect(text).toMatch(/^warning +safeguards .*over HTTP, so locks go on without the pause/m);
  test.expect(text).toMatch(/^error +eviction .*second holder\. Locks need noeviction/m);
  test.expect(text).not.toContain("despite the default pause");
});
