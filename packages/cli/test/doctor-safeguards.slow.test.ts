import { connect, createServer } from "node:net";
import {
  freePort,
  type RealServer,
  type ServerOptions,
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

/** Starts a proxy that renames a field in the server's replies, and returns its address. */
async function hideField(test: TestContext, { port }: RealServer, field: string): Promise<string> {
  const proxy = createServer((client) => {
    const upstream = connect(port, "127.0.0.1");
    client.on("error", () => upstream.destroy()).pipe(upstream);
    upstream.on("error", () => {}).on("close", () => client.destroy());
    upstream.on("data", (bytes) => {
      const text = bytes.toString("latin1").replaceAll(`\n${field}:`, `\n${field.toUpperCase()}:`);
      client.write(text, "latin1");
    });
  });
  const proxyPort = await freePort();
  await new Promise<void>((resolve) => proxy.listen(proxyPort, "127.0.0.1", resolve));
  test.onTestFinished(() => void proxy.close());
  return `redis://127.0.0.1:${proxyPort}`;
}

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
