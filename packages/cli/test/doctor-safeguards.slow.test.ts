import {
  imitateService,
  type RealServer,
  type ServerOptions,
  type ServiceRules,
  startCluster,
  startServers,
} from "@redlatch/test-servers";
import { it, type TestContext } from "vitest";
import { PERMISSIONS } from "../src/connection/acl.ts";
import { callRedlatch } from "./call-redlatch.ts";
import { runRedlatch } from "./start-redlatch.ts";

const BOTH =
  "so locks go on without the pause after a restart or failover, and without the check for a nearly full server";

async function start(test: TestContext, options?: ServerOptions): Promise<RealServer> {
  const pool = await startServers(1, options);
  test.onTestFinished(() => pool.stop());
  return pool.servers[0] as RealServer;
}

/** Adds a user with the permissions for locks and a restart guard except `+info`, and returns its address. */
async function addUserWithoutInfo(server: RealServer): Promise<string> {
  const words = `${PERMISSIONS.locks} ${PERMISSIONS.restartGuard} -info`.split(" ");
  await server.command("ACL", "SETUSER", "blind", "on", ">s3cret", ...words);
  return server.url.replace("//", "//blind:s3cret@");
}

/** Starts a proxy that follows these rules, and returns its address. */
async function imitate(
  test: TestContext,
  server: RealServer,
  rules: ServiceRules,
): Promise<string> {
  const service = await imitateService(server, rules);
  test.onTestFinished(() => service[Symbol.asyncDispose]());
  return service.url;
}

/** The same before a Cluster of one master, which announces the proxy. */
async function imitateCluster(test: TestContext, rules: ServiceRules): Promise<string> {
  const cluster = await startCluster(1, { args: ["--cluster-announce-ip", "127.0.0.1"] });
  test.onTestFinished(() => cluster.stop());
  const server = cluster.servers[0] as RealServer;
  const url = await imitate(test, server, rules);
  const { port } = new URL(url);
  await server.command("CONFIG", "SET", "cluster-announce-port", port);
  await test.expect
    .poll(async () => String(await server.command("CLUSTER", "SLOTS")))
    .toContain(port);
  return url;
}

const hiding = (...fields: string[]): ServiceRules => ({
  info: fields.map((field) => [`\n${field}:[^\n]*`, ""]),
});

const hideField = (test: TestContext, server: RealServer, field: string) =>
  imitate(test, server, hiding(field));

const rejectingScriptsWithoutKeys = (error: string): ServiceRules => ({
  reject: ([name = "", , keys]) => (/^eval/i.test(name) && keys === "0" ? error : undefined),
});

/** Azure Cache for Redis names only the role in its section on replication. */
const AZURE: ServiceRules = { info: [["(role:%a+\r\n).-repl_backlog_histlen:%d+\r\n", "%1"]] };

const STRICT = "doctor --strict --only safeguards";

const call = (line: string, nodes: string, guard = "") =>
  callRedlatch(line, { REDLATCH_NODES: nodes, REDLATCH_RESTART_GUARD: guard }).ended;

it.concurrent("without +info, locks go on, and doctor warns and names that permission", async (test) => {
  const url = await addUserWithoutInfo(await start(test));
  const { code, text } = await call("doctor --only locks,safeguards", url);
  test.expect(code).toBe(0);
  test.expect(text).toMatch(/^ok +locks\nwarning +safeguards /m);
  test.expect(text).toContain(`refuses INFO in scripts, ${BOTH}. The ACL user needs +info\n`);
  const run = await runRedlatch(url, "run", "--no-fencing", "job", "--", "true");
  test.expect(run).toEqual({ code: 0, stdout: "", stderr: "" });
});

it.concurrent("without +info, doctor names only the safeguards that the settings ask for", async (test) => {
  const url = await addUserWithoutInfo(await start(test));
  const off = await call("doctor --only safeguards", url, "off");
  test.expect(off.text).toContain("so locks go on without the check for a nearly full server. ");
  const guarded = await call("doctor --only safeguards", url, "30s");
  test.expect(guarded.text).toContain("which the restart guard needs. The ACL user needs +info");
});

it.concurrent("with a restart guard, run names +info if only that permission is missing", async (test) => {
  const url = await addUserWithoutInfo(await start(test));
  test.expect(await call("run --no-fencing job -- true", url, "30s")).toEqual({
    code: 69,
    text: test.expect.stringContaining("+info"),
  });
});

it.concurrent("doctor does not blame an ACL if the server has no INFO", async (test) => {
  const { url } = await start(test, { args: ["--rename-command", "INFO", "HIDDEN"] });
  const { text } = await call("doctor --only safeguards", url);
  test.expect(text).toContain(`refuses INFO in scripts, ${BOTH}\n`);
});

it.concurrent.for([
  ["run_id", "the pause after a restart or failover"],
  ["used_memory", "the check for a nearly full server"],
] as const)("doctor warns if INFO lacks %s", async ([field, safeguard], test) => {
  const url = await hideField(test, await start(test), field);
  const { text } = await call("doctor --only safeguards", url);
  test.expect(text).toContain(`leaves ${field} out of INFO, so locks go on without ${safeguard}\n`);
});

it.concurrent("doctor mentions the default pause only where it works", async (test) => {
  const server = await start(test);
  const line = "doctor --only persistence";
  const pause = "despite the default pause";
  test.expect((await call(line, server.url)).text).toContain(pause);
  test
    .expect((await call(line, await hideField(test, server, "run_id"))).text)
    .not.toContain(pause);
});

it.concurrent.for([
  "ERR Lua scripts without any input keys are not supported.",
  "ERR for redis cluster, eval/evalsha number of keys can't be negative or zero",
  "EKEYS name a key",
])("doctor --strict fails if a Cluster answers a reading with %s", async (error, test) => {
  const url = await imitateCluster(test, rejectingScriptsWithoutKeys(error));
  test.expect(await call(STRICT, url)).toEqual({
    code: 1,
    text: test.expect.stringContaining(`refuses the script that checks it (${error}), ${BOTH}\n`),
  });
});

it.concurrent("doctor passes a single server that refuses scripts without keys, because its reading has one", async (test) => {
  const url = await imitate(test, await start(test), rejectingScriptsWithoutKeys("ERR no keys"));
  test.expect((await call(STRICT, url)).code).toBe(0);
});

it.concurrent("doctor does not take a temporary error for a refusal", async (test) => {
  const url = await imitateCluster(test, rejectingScriptsWithoutKeys("TRYAGAIN later"));
  test.expect((await call(STRICT, url)).text).toMatch(/^unknown +safeguards .*TRYAGAIN later/m);
});

it.concurrent("doctor --strict fails if a Cluster does not say which master a new one has replaced", async (test) => {
  const url = await imitateCluster(test, AZURE);
  test.expect(await call(STRICT, url)).toEqual({
    code: 1,
    text: test.expect.stringContaining(
      "leaves master_replid, master_replid2 out of INFO, so locks go on without the pause after a failover\n",
    ),
  });
  test.expect((await call(STRICT, url, "off")).code).toBe(0);
});

it.concurrent("doctor passes an ordinary Cluster, and a single server without replication IDs", async (test) => {
  test.expect((await call(STRICT, await imitateCluster(test, {}))).code).toBe(0);
  test.expect((await call(STRICT, await imitate(test, await start(test), AZURE))).code).toBe(0);
});

it.concurrent("doctor does not rely on a pause that a Cluster's failover would not start", async (test) => {
  const withReplica = ["connected_slaves:0", "connected_slaves:1"] as const;
  const url = await imitateCluster(test, { info: [withReplica, ["master_replid2:", "hidden:"]] });
  const { text } = await call("doctor --only persistence,failover", url);
  test.expect(text).toMatch(/^warning +persistence .*despite the default pause/m);
  test.expect(text).toMatch(/^warning +failover .*two holders\. /m);
});

it.concurrent.for(["server", "Cluster"])(
  "no check of doctor passes a restart guard on a %s without replication IDs",
  async (kind, test) => {
    const url =
      kind === "Cluster"
        ? await imitateCluster(test, AZURE)
        : await imitate(test, await start(test), AZURE);
    const { text } = await call("doctor --only restart-guard,safeguards,persistence", url, "30s");
    test.expect(text).toMatch(/^error +restart-guard /m);
    test.expect(text).toMatch(/^warning +safeguards .*grants no locks with the restart guard$/m);
    test.expect(text).toMatch(/^warning +persistence /m);
  },
);

it.concurrent("doctor --strict fails if a server that evicts hides its memory only from scripts", async (test) => {
  const server = await start(test);
  const url = await imitate(test, server, { hiddenSection: "memory" });
  test.expect((await call(STRICT, url)).code).toBe(0);
  await server.command("CONFIG", "SET", "maxmemory-policy", "volatile-lru");
  await server.command("CONFIG", "SET", "maxmemory", "1gb");
  test.expect(await call(STRICT, url)).toEqual({
    code: 1,
    text: test.expect.stringContaining("hides its memory from scripts, so locks go on without"),
  });
});

it.concurrent("doctor --strict fails for a missing pause also if INFO works only in scripts", async (test) => {
  const url = await imitate(test, await start(test), {
    ...hiding("run_id"),
    reject: ([name]) => (name === "INFO" ? "ERR unknown command" : undefined),
  });
  test.expect((await call(STRICT, url)).code).toBe(1);
});

it.concurrent("doctor names both safeguards if INFO lacks fields of each", async (test) => {
  const url = await imitate(test, await start(test), hiding("run_id", "used_memory"));
  const { text } = await call(STRICT, url);
  test
    .expect(text)
    .toMatch(/leaves run_id out of INFO, .*\. It also leaves used_memory out of INFO/);
});
