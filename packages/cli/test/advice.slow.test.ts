import {
  type RealServer,
  type ServerOptions,
  startServers,
  tcpProxy,
} from "@redlatch/test-servers";
import { it, type TestContext } from "vitest";
import { PERMISSIONS } from "../src/connection/acl.ts";
import { callRedlatch } from "./call-redlatch.ts";
import { runRedlatch, startRedlatch } from "./start-redlatch.ts";

async function start(test: TestContext, count: number, options?: ServerOptions) {
  const pool = await startServers(count, options);
  test.onTestFinished(() => pool.stop());
  return pool.servers as [RealServer, ...RealServer[]];
}

/** Adds a user with the permissions for plain locks, and returns its address. */
async function addPlainUser(server: RealServer): Promise<string> {
  await server.command("ACL", "SETUSER", "plain", "on", ">s3cret", ...PERMISSIONS.locks.split(" "));
  return server.url.replace("//", "//plain:s3cret@");
}

const call = (line: string, nodes: string) => callRedlatch(line, { REDLATCH_NODES: nodes }).ended;

it.concurrent("with the ACL of plain locks, each command names the permissions that it lacks", async (test) => {
  const [server] = await start(test, 1);
  const url = await addPlainUser(server);
  const fencing = `${PERMISSIONS.fencing}. To run without a fencing token, add --no-fencing\n`;
  const cases = [
    ["run job -- true", 1, fencing],
    ["run --wait 1m --permits 2 job -- true", 1, fencing],
    ["run --shared job -- true", 1, `${PERMISSIONS.readLocks}\n`],
    ["elect job -- true", 69, `${PERMISSIONS.elections}\n`],
    ["elect job --observe", 69, `${PERMISSIONS.elections}\n`],
  ] as const;
  for (const [line, exitCode, advice] of cases) {
    const { code, text } = await call(line, url);
    test.expect(code, line).toBe(exitCode);
    test
      .expect(text, line)
      .toMatch(/^error: the servers deny [\w ]+ \(.*127\.0\.0\.1:\d+: NOPERM /);
    test.expect(text, line).toContain(`the user also needs ${advice}`);
  }
  const guarded = { REDLATCH_NODES: url, REDLATCH_RESTART_GUARD: "30s" };
  const { text } = await callRedlatch("run --no-fencing job -- true", guarded).ended;
  test.expect(text).toContain(`${PERMISSIONS.restartGuard} for the restart guard`);
});

it.concurrent("with the ACL of plain locks, run --no-fencing runs the command without a token, and doctor says so", async (test) => {
  const [server] = await start(test, 1);
  const url = await addPlainUser(server);
  const job = ["sh", "-c", 'echo "token: $REDLATCH_FENCING_TOKEN"'];
  test.expect(await runRedlatch(url, "run", "--no-fencing", "job", "--", ...job)).toEqual({
    code: 0,
    stdout: "token: \n",
    stderr: "",
  });
  const { text } = await call("doctor --only locks,fencing", url);
  test.expect(text).toMatch(/^ok +locks\nwarning +fencing .*--no-fencing/m);
});

it.concurrent("run and elect name TIME if a server refuses it in scripts", async (test) => {
  const [{ url }] = await start(test, 1, { args: ["--rename-command", "TIME", "HIDDEN"] });
  test.expect(await call("run job -- true", url)).toEqual({
    code: 1,
    text: test.expect.stringMatching(/TIME is not allowed in scripts.*--no-fencing\n$/),
  });
  test.expect(await call("elect job -- true", url)).toEqual({
    code: 1,
    text: test.expect.stringMatching(/deny elections .*TIME is not allowed in scripts/),
  });
});

it.concurrent("run does not blame the permissions if only a minority denies fencing", async (test) => {
  const [strict, wrong, good] = await start(test, 3);
  await wrong!.command("HSET", "lock:job", "field", "value");
  const nodes = [await addPlainUser(strict), wrong!.url, good!.url].join();
  const { code, text } = await call("run job -- true", nodes);
  test.expect(code).toBe(69);
  test.expect(text).toMatch(/^error: no quorum .*NOPERM.*WRONGTYPE/);
  test.expect(text).toContain("choose another name or key prefix");
});

it.concurrent("after a move from one server to three, the refusal names a Redis command that ends it", async (test) => {
  const servers = await start(test, 3);
  const [first] = servers;
  const toAddress = ({ url }: RealServer) => `${url}?keyPrefix=app:`;
  await runRedlatch(toAddress(first), "run", "job", "--", "true");
  const nodes = servers.map(toAddress).join();
  const { stderr } = await runRedlatch(nodes, "run", "job", "--", "true");
  const [, key = "", port] = /Redis command DEL "(.+)" on 127\.0\.0\.1:(\d+)/.exec(stderr) ?? [];
  test.expect(port).toBe(`${first.port}`);
  test.expect(await first.command("DEL", key)).toBe(1);
  test.expect(await call("doctor --only node-list", nodes)).toMatchObject({ code: 0 });
  test.expect(await runRedlatch(nodes, "run", "job", "--", "true")).toMatchObject({ code: 0 });
});

it.concurrent("run does not recommend nodeTimeoutMs, for which it has no option", async (test) => {
  const [server] = await start(test, 1);
  await using proxy = await tcpProxy(server);
  proxy.halfOpen();
  const { code, text } = await call("run job -- true", proxy.url);
  test.expect(code).toBe(69);
  test.expect(text).toContain("still connecting");
  test.expect(text).not.toContain("nodeTimeoutMs");
});

it.concurrent.for(["run", "elect"])("the help of %s lists exit code 1", async (name, test) => {
  test.expect((await call(`${name} --help`, "")).text).toMatch(/^ {2}1 +any other error/m);
});

it.concurrent.for(["run job -- true", "run --no-fencing job -- true", "elect job -- true"])(
  "if an ACL denies scripts, %s says to allow them, and does not blame a feature",
  async (line, test) => {
    const [server] = await start(test, 1);
    await server.command("ACL", "SETUSER", "default", "-@scripting");
    const { text } = await call(line, server.url);
    test.expect(text).toMatch(/^error: the servers deny scripts: 127.*add \+evalsha \+eval /);
    test.expect(text).not.toContain("fencing");
  },
);

it.concurrent("run exits with 69 and names --wait if it meets a holder after it has lost most of its wait to an outage", async (test) => {
  const [server] = await start(test, 1);
  await server.command("SET", "lock:job", "somebody", "PX", "60000");
  const args = ["run", "--verbose", "--wait", "10s", "job", "--", "true"];
  const { said, closed } = startRedlatch(args, { REDLATCH_NODES: server.url });
  await test.expect.poll(() => said.stderr, { timeout: 20_000 }).toContain("waiting for");
  await server.command("CLIENT", "PAUSE", "7500");
  test.expect(await closed).toEqual([69, null]);
  test.expect(said.stderr).toMatch(/waited \d+ ms \(--wait\), \d+ ms of that in an outage/);
});
