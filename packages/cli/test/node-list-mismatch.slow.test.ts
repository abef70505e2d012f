import { type ServerPool, startServers, tcpProxy } from "@redlatch/test-servers";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { startRedlatch } from "./start-redlatch.ts";

const KEY = "node-list:lock:";
const MISMATCH = "list of Redis servers";
const VARIABLE = "REDLATCH_ON_NODE_LIST_MISMATCH";

let pool: ServerPool;
beforeAll(async () => {
  pool = await startServers(3);
});
afterAll(() => pool?.stop());

/** Other clients use all three servers. */
beforeEach(async () => {
  const list = pool.servers.map(({ host, port }) => `${host}:${port}`).sort();
  for (const server of pool.servers) {
    await server.flush();
    await server.command("SET", KEY, list.join("\n"));
  }
});

/** Starts a command that uses only the first server. */
const start = (line: string, environment = {}) =>
  startRedlatch(line.split(" "), { REDLATCH_NODES: pool.servers[0]!.url, ...environment });

async function call(line: string, environment = {}) {
  const { said, closed } = start(line, environment);
  const [code] = await closed;
  return { code, ...said, mismatches: (said.stdout + said.stderr).split(MISMATCH).length - 1 };
}

it.each([
  "run",
  "run --wait 1h --verbose",
  "run --held-exit-code 0",
  "run --shared",
  "run --permits 2 --wait 1h",
  "elect",
])("%s exits with 78 if other clients use other servers, and says so once", async (command) => {
  const result = await call(`${command} job -- echo ran`);
  expect(result).toMatchObject({ code: 78, stdout: "", mismatches: 1 });
  expect(result.stderr).toContain(`DEL "${KEY}"`);
  expect(result.stderr).toMatch(/\nerror: .* pass --on-node-list-mismatch warn\n$/);
  expect(await pool.servers[0]!.command("EXISTS", "lock:job")).toBe(0);
});

it.each(["run", "elect"])(
  "the option of %s, or else the variable, turns the refusal off",
  async (name) => {
    const ran = { code: 0, stdout: "ran\n" };
    const withOption = (action: string) =>
      `${name} --on-node-list-mismatch ${action} job -- echo ran`;
    expect(await call(withOption("warn"))).toMatchObject({ ...ran, mismatches: 1 });
    const ignoring = { [VARIABLE]: "ignore" };
    expect(await call(`${name} job -- echo ran`, ignoring)).toMatchObject({ ...ran, stderr: "" });
    expect(await call(withOption("refuse"), ignoring)).toMatchObject({ code: 78 });
  },
);

it("an unknown action for a mismatch is wrong usage, and an empty variable means the default", async () => {
  expect(await call("run --on-node-list-mismatch off job -- true")).toMatchObject({ code: 64 });
  expect(await call("run job -- true", { [VARIABLE]: "off" })).toMatchObject({
    code: 64,
    stderr: `error: ${VARIABLE} must be refuse, warn or ignore, got "off"\n`,
  });
  expect(await call("run job -- true", { [VARIABLE]: "" })).toMatchObject({ code: 78 });
});

it("commands that read or release a lock work if other clients use other servers", async () => {
  const hold = () => call("run --on-node-list-mismatch ignore --min-hold 1m job -- true");
  const works = { code: 0, mismatches: 0 };
  await hold();
  expect(await call("list")).toMatchObject({ ...works, stdout: expect.stringContaining("job") });
  const status = await call("status --expect held job");
  expect(status).toMatchObject(works);
  const [, token] = /token +(\S+)/.exec(status.stdout) ?? [];
  const released = { ...works, stdout: 'released "job"\n' };
  expect(await call(`release --token=${token} job`)).toMatchObject(released);
  await hold();
  expect(await call("release --force job")).toMatchObject(released);
  for (const line of ["watch job", "elect --observe job"]) {
    const { child, hears, closed, said } = start(line);
    await hears(/(.+)\n/);
    child.kill("SIGTERM");
    await closed;
    expect(said.stderr, line).not.toContain(MISMATCH);
  }
});

it("doctor says that a mismatch stops locks, and still checks the server", async () => {
  const { code, stdout } = await call("doctor --only node-list,locks");
  expect(stdout).toMatch(/^error +node-list .* get no locks by default.* 78\nok +locks\n/m);
  expect(code).toBe(1);
});

it("run does not take a server under another name for another server", async () => {
  await pool.servers[0]!.flush();
  await using proxy = await tcpProxy(pool.servers[0]!);
  for (const environment of [{}, { REDLATCH_NODES: proxy.url }])
    expect(await call("run job -- true", environment)).toMatchObject({ code: 0, stderr: "" });
});
