import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ReadWriteLock, Semaphore } from "@redlatch/core";
import { freePort, pollUntil, processState } from "@redlatch/test-servers";
import { afterAll, beforeAll, expect, it } from "vitest";
import { callRedlatch } from "./call-redlatch.ts";
import { DEAF_COMMAND } from "./deaf-jobs.ts";
import { type LockServers, startLockServers } from "./lock-servers.ts";
import { startRedlatch } from "./start-redlatch.ts";

let locks: LockServers;
beforeAll(async () => {
  locks = await startLockServers({ password: "s3cret" });
});
afterAll(() => locks?.stop());

const folder = mkdtempSync(join(tmpdir(), "redlatch-run-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** A shell command that waits until a file is there, for a minute at most. */
const waitFor = (file: string) =>
  `turns=0; until [ -e '${file}' ] || [ $((turns += 1)) -gt 600 ]; do sleep 0.1; done`;

const run = (...args: string[]) => startRedlatch(["run", ...args], locks.environment);

it("run passes the arguments, the fencing token and the exit code, is silent, and releases the lock", async () => {
  // The permissions that docs/operations.md lists for locks and fencing.
  const commands = "+evalsha +eval +get +set +del +pttl +pexpire +select +time".split(" ");
  const permissions = [...commands, "~lock:*", "~fence-4b6a:*"];
  for (const server of locks.servers) {
    await server.command("ACL", "SETUSER", "app", "on", ">s3cret", ...permissions);
  }
  const nodes = locks.environment["REDLATCH_NODES"]!.replaceAll("//:", "//app:");
  // A failure shows this output, so it must not contain other variables: they may hold secrets of the machine.
  const print = `
    const { REDLATCH_RESOURCE: resource, REDLATCH_FENCING_TOKEN: token } = process.env;
    const withPassword = Object.entries(process.env)
      .filter((variable) => variable.join("=").includes("s3cret"))
      .map(([name]) => name);
    console.log(JSON.stringify({ args: process.argv.slice(1), resource, token, withPassword }));
    process.exitCode = 3;`;
  const { said, closed } = startRedlatch(
    ["run", "job", "--ttl", "20s", "--", "node", "-e", print, "a b", "-v", "--"],
    { REDLATCH_NODES: nodes },
  );
  expect(await closed).toEqual([3, null]);
  expect(said.stderr).toBe("");
  expect(JSON.parse(said.stdout)).toEqual({
    args: ["a b", "-v", "--"],
    resource: "job",
    token: expect.stringMatching(/^\d+$/),
    withPassword: [],
  });
  expect((await locks.redlock.inspect("job")).verdict).toBe("free");
});

/** Calls `run` for a lock that it will not get. */
const refuse = (options: string) => callRedlatch(`run ${options} -- true`, locks.environment).ended;

it("run says who holds the lock after it has waited, but with --held-exit-code 0 only if it is verbose", async () => {
  await locks.redlock.using("job", { owner: "somebody" }, async () => {
    const options = ["-w 1s", "-w 1s --held-exit-code 0", "-v --held-exit-code 0"];
    const results = await Promise.all(options.map((each) => refuse(`${each} job`)));
    expect(results).toEqual([
      {
        code: 75,
        text: expect.stringMatching(
          /^redlatch: skipped after 1s \(--wait\): "job" is held by somebody .*\n$/,
        ),
      },
      { code: 0, text: "" },
      {
        code: 0,
        text: expect.stringMatching(/^redlatch: skipped: "job" is held by somebody .*\n$/),
      },
    ]);
  });
});

it("run names the holders of permits and read locks, and a key that never expires", async () => {
  const semaphore = new Semaphore(locks.redlock, "api", 4);
  for (const owner of ["a", "b", "c", "d"]) await semaphore.acquire({ owner, ttlMs: 60_000 });
  await new ReadWriteLock(locks.redlock, "data").read.acquire({ owner: "reader", ttlMs: 60_000 });
  for (const server of locks.servers) await server.command("SET", "lock:endless", "data");
  const results = await Promise.all(["-v --permits 4 api", "-v data", "-v endless"].map(refuse));
  expect(results.map(({ text }) => text)).toEqual([
    expect.stringMatching(/: the permits of "api" are held by \w, \w, \w and 1 more\n$/),
    'redlatch: skipped: "data" is held for reading by reader\n',
    expect.stringMatching(
      /: "endless" is taken by a key that never expires: .*redlatch release\n$/,
    ),
  ]);
});

it("run waits for the lock as long as it is told to, reports each step with -v, and stops waiting on SIGTERM", async () => {
  const lease = await locks.redlock.acquire("job", { autoExtend: true });
  const patient = run("-v", "job", "--wait", "1m", "--", "echo", "started");
  const stopped = run("job", "--wait", "1m", "--", "echo", "started");
  await pollUntil("both wait", async () => (await locks.redlock.inspect("job")).waiters === 2, {
    timeoutMs: 30_000,
  });
  stopped.child.kill("SIGTERM");
  expect(await stopped.closed).toEqual([143, null]);
  expect(stopped.said).toEqual({ stdout: "", stderr: "stopped by SIGTERM\n" });
  expect(patient.said.stdout).toBe("");
  await lease.release();
  expect(await patient.closed).toEqual([0, null]);
  expect(patient.said.stdout).toBe("started\n");
  expect(patient.said.stderr.split("\n")).toEqual([
    'redlatch: waiting for "job"',
    expect.stringMatching(/^redlatch: acquired "job" after [\d.]+s$/),
    'redlatch: released "job"',
    "",
  ]);
});

it("run kills the command at its next extension after a forced release", async () => {
  const { said, hears, closed } = run("--ttl", "6s", "job", "--", ...DEAF_COMMAND);
  await hears(/pid (\d+)/);
  await locks.redlock.forceRelease("job");
  expect(await closed).toEqual([70, null]);
  expect(said.stderr).toMatch(/^error: the lease on "job" was lost: .*: stopped the command\n$/);
  expect(said.stdout).not.toContain("SIGTERM came first");
});

it("run exits with 70 if the lock was lost although the command has succeeded", async () => {
  const released = join(folder, "released");
  const { said, hears, closed } = run("job", "--", "sh", "-c", `echo pid $$; ${waitFor(released)}`);
  await hears(/pid (\d+)/);
  await locks.redlock.forceRelease("job");
  writeFileSync(released, "");
  expect(await closed).toEqual([70, null]);
  expect(said.stderr).toBe(
    'error: the lock on "job" was lost during the command, which ended with 0\n',
  );
});

it("run passes SIGTERM on to the command and its children, and then releases the lock", async () => {
  const { child, hears, closed } = run("job", "--", "sh", "-c", "sleep 60 & echo pid $!; wait");
  const grandchild = Number(await hears(/pid (\d+)/));
  child.kill("SIGTERM");
  expect(await closed).toEqual([143, null]);
  expect(processState(grandchild)).toBe("gone");
  expect((await locks.redlock.inspect("job")).verdict).toBe("free");
});

it("run ends what the command has left in the background before it releases the lock", async () => {
  const ready = join(folder, "ready");
  const background = `trap '' TERM; echo pid \\$\\$; touch ${ready}; while :; do sleep 0.1; done`;
  const script = `sh -c "${background}" & ${waitFor(ready)}`;
  const args = ["--grace", "500ms", "job", "--", "sh", "-c", script];
  const { hears, closed } = run(...args);
  const left = Number(await hears(/pid (\d+)/));
  expect(await closed).toEqual([0, null]);
  expect(processState(left)).toBe("gone");
});

it("run keeps the lock for --min-hold after a success, but not after a failure", async () => {
  const [good, bad] = [
    run("-v", "--min-hold", "30s", "a", "--", "true"),
    run("-v", "--min-hold", "30s", "b", "--", "false"),
  ];
  expect(await Promise.all([good.closed, bad.closed])).toEqual([
    [0, null],
    [1, null],
  ]);
  expect((await locks.redlock.inspect("a")).verdict).toBe("held");
  expect((await locks.redlock.inspect("b")).verdict).toBe("free");
  expect(good.said.stderr).toMatch(
    /released "a", but --min-hold keeps it taken for another \d+s\n$/,
  );
  expect(bad.said.stderr).toMatch(/released "b"\n$/);
});

it("run says in one line why a command was not started", async () => {
  const ports = [await freePort(), await freePort()];
  const down = {
    REDLATCH_NODES: ports.map((port) => `redis://:s3cret@127.0.0.1:${port}`).join(),
  };
  const [unreachable, missing, forbidden] = [
    startRedlatch(["run", "job", "--", "echo", "started"], down),
    run("missing", "--", "no-such-command"),
    run("forbidden", "--", "/dev/null"),
  ];
  expect(await unreachable.closed).toEqual([69, null]);
  expect(unreachable.said.stdout).toBe("");
  expect(unreachable.said.stderr).toMatch(
    /^error: no quorum for "job": 0 of 2 .* ECONNREFUSED.*\n$/,
  );
  expect(unreachable.said.stderr).not.toContain("s3cret");
  expect(await missing.closed).toEqual([127, null]);
  expect(missing.said.stderr).toBe("error: no-such-command: command not found\n");
  expect(await forbidden.closed).toEqual([126, null]);
  expect(forbidden.said.stderr).toMatch(/^error: \/dev\/null cannot be executed: .*EACCES\n$/);
});
