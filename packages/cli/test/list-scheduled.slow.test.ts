import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { ReadWriteLock, runScheduled, Semaphore } from "@redlatch/core";
import { type RealServer, serverConnection, startCluster } from "@redlatch/test-servers";
import { Cluster } from "ioredis";
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import * as scanning from "../src/lock-status/scan-keys.ts";
import { cli } from "./bundle.ts";
import { callRedlatch } from "./call-redlatch.ts";
import { type LockServers, startLockServers } from "./lock-servers.ts";
import { runRedlatch } from "./start-redlatch.ts";

const VALUE = `${"t".repeat(22)}:worker`;
const LONG = { ttlMs: 600_000 };
const MAY_BE_MORE = "redlatch: there may be more locks: give a pattern, or raise --limit\n";
const RAISE_LIMIT = "redlatch: there may be more locks: raise --limit\n";

let locks: LockServers;
let nodes: string;
beforeAll(async () => {
  locks = await startLockServers();
  nodes = locks.environment["REDLATCH_NODES"]!;
});
beforeEach(async () => {
  for (const server of locks.servers) await server.command("FLUSHALL", "ASYNC");
});
afterAll(() => locks?.stop());

const list = (...args: string[]) => runRedlatch(nodes, "list", ...args);

const numbered = (start: string, count: number) =>
  Array.from({ length: count }, (_, index) => `${start}${index}`).sort();

/** The first column of a table. */
const readNames = (table: string) =>
  table
    .split("\n")
    .slice(1, -1)
    .map((line) => line.split(" ")[0]);

const ADD_PATTERN = 'add the pattern "scheduled:*"';
const ADD_PATTERN_AND_LIMIT = `${ADD_PATTERN} and set --limit to 100000`;

const notice = (amount: string, advice = ADD_PATTERN) =>
  `redlatch: left out ${amount} with "scheduled:". To list them, ${advice}\n`;

/** Sets the locks `numbered(start, count)`, much faster than a client could acquire them. */
async function fill(start: string, count: number, servers: readonly RealServer[] = locks.servers) {
  const script =
    "for i = 0, ARGV[2] - 1 do redis.call('SET', ARGV[1] .. i, ARGV[3], 'PX', 600000) end";
  for (const server of servers) {
    // On a busy machine, this can take longer than `command` waits.
    const connection = await serverConnection(server, 60_000);
    onTestFinished(connection.end);
    const command = ["EVAL", script, "0", `lock:${start}`, `${count}`, VALUE];
    expect(await connection.send([command])).toEqual([null]);
  }
}

it("list shows the other locks first, then five runs of a scheduled job, and counts the rest", async () => {
  for (const run of numbered("run", 8)) await runScheduled(locks.redlock, "job", run, () => {});
  for (const name of ["mail", "user"]) await locks.redlock.acquire(name, LONG);
  const { code, stdout, stderr } = await list();
  expect(readNames(stdout)).toEqual(["mail", "user", ...numbered("scheduled:job:run", 5)]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: notice("3 locks that begin") });
});

it("list shows a user's own lock that begins with scheduled:, or says that it left one out", async () => {
  await fill("user:", 1);
  await fill("scheduled:job:", 4);
  await locks.redlock.acquire("scheduled:own", LONG);
  const all = await list();
  expect(readNames(all.stdout).at(-1)).toBe("scheduled:own");
  expect(all.stderr).toBe("");
  await fill("scheduled:job:", 5);
  expect((await list()).stderr).toBe(notice("1 lock that begins"));
});

it("list with a pattern or --json shows all runs within the limit, after the other locks", async () => {
  await fill("scheduled:job:", 30);
  await fill("user:", 2);
  const names = [...numbered("user:", 2), ...numbered("scheduled:job:", 30)];
  const { stdout, stderr } = await list("*");
  expect({ names: readNames(stdout), stderr }).toEqual({ names, stderr: "" });
  for (const limit of [32, 31, 2]) {
    expect(JSON.parse((await list("--json", `--limit=${limit}`)).stdout)).toEqual({
      keyPrefix: "lock:",
      locks: names.slice(0, limit).map((resource) => expect.objectContaining({ resource })),
      truncated: limit < names.length,
      failures: [],
    });
  }
  expect((await list("*", "--limit=30")).stderr).toBe(
    notice("2 locks that begin", "raise --limit"),
  );
});

it("list warns that other locks may be missing only if they exceed the limit by themselves", async () => {
  await fill("scheduled:job:", 2);
  await fill("user:", 3);
  const full = await list("--limit=3");
  expect(readNames(full.stdout)).toEqual(numbered("user:", 3));
  expect(full.stderr).toBe(notice("2 locks that begin", ADD_PATTERN_AND_LIMIT));
  expect((await list("--limit=2")).stderr).toBe(
    notice("at least 2 locks that begin", ADD_PATTERN_AND_LIMIT) + MAY_BE_MORE,
  );
});

it("list finds every other lock among 100,000 runs, and does not keep all their names", async () => {
  await fill("scheduled:job:", 100_000);
  await fill("user:", 20);
  await fill("weak:", 1, locks.servers.slice(2));
  const { stdout, stderr } = await list("--limit=22");
  expect(readNames(stdout)).toEqual([
    ...numbered("user:", 20),
    "weak:0",
    expect.stringMatching(/^scheduled:job:/),
  ]);
  const count = Number(/\d+/.exec(stderr)?.[0]);
  expect(stderr).toBe(notice(`at least ${count} locks that begin`, ADD_PATTERN_AND_LIMIT));
  expect(count).toBeLessThan(20_000);
});

it("list does not claim to have counted all runs if its search ran out of time", async () => {
  await fill("scheduled:job:", 8);
  // The clock jumps past the time limit when the server has answered the first SCAN.
  const now = performance.now.bind(performance);
  const { scanKeys } = scanning;
  vi.spyOn(scanning, "scanKeys").mockImplementation(async function* (...args) {
    for await (const keys of scanKeys(...args)) {
      vi.spyOn(performance, "now").mockImplementation(() => now() + 31_000);
      yield keys;
    }
  });
  onTestFinished(() => void vi.restoreAllMocks());
  const { text } = await callRedlatch("list", { REDLATCH_NODES: locks.servers[0]!.url }).ended;
  expect(text).toContain(
    `${notice("at least 3 locks that begin", ADD_PATTERN_AND_LIMIT)}redlatch: there may be more locks: the search stopped after 30 seconds\n`,
  );
});

it("list says that it is truncated if one step of its search fills the limit with runs, and the next finds more", async () => {
  await fill("scheduled:job:", 4);
  // A server decides how many keys a step of SCAN returns. Here each step has one.
  const { scanKeys } = scanning;
  vi.spyOn(scanning, "scanKeys").mockImplementation(async function* (...args) {
    for await (const keys of scanKeys(...args)) yield* keys.map((key) => [key]);
  });
  onTestFinished(() => void vi.restoreAllMocks());
  const environment = { REDLATCH_NODES: locks.servers[0]!.url };
  const { ended, stdout } = callRedlatch("list --json --limit=3", environment);
  await ended;
  expect(JSON.parse(stdout())).toMatchObject({ locks: { length: 3 }, truncated: true });
});

it("list does not claim to have counted all runs if a server fails", async () => {
  await fill("scheduled:job:", 8);
  const server = locks.servers[2]!;
  await server.command("ACL", "SETUSER", "default", "-scan");
  onTestFinished(async () => void (await server.command("ACL", "SETUSER", "default", "+scan")));
  const { code, stderr } = await list();
  expect(code).toBe(0);
  expect(stderr).toContain("NOPERM");
  expect(stderr).toContain(notice("at least 3 locks that begin", ADD_PATTERN_AND_LIMIT));
});

it("list counts permits and read locks by the names in its table, and not by their holders", async () => {
  await fill("scheduled:job:", 5);
  for (const name of ["scheduled:api", "scheduled:{api}"])
    await new Semaphore(locks.redlock, name, 1).acquire(LONG);
  for (const name of ["scheduled:data", "scheduled:data", "scheduled:text", "scheduled:text"])
    await new ReadWriteLock(locks.redlock, name).read.acquire(LONG);
  const { stdout, stderr } = await list();
  expect(readNames(stdout)).toEqual([
    "{scheduled:api}#0",
    "scheduled:data",
    "scheduled:data",
    ...numbered("scheduled:job:", 4),
  ]);
  expect(stderr).toBe(notice("3 locks that begin"));
});

/** Runs a line in a shell in which `redlatch` is a command, and `$NODES` has the servers. */
function runInShell(line: string) {
  const script = `redlatch() { "$NODE" "$CLI" "$@"; }\n${line}`;
  const env = { NODE: process.execPath, CLI: cli, NODES: nodes };
  return promisify(execFile)("/bin/sh", ["-c", script], { env });
}

/** Runs a line, and runs it again with the arguments that its notice names. */
async function followNotice(line: string) {
  const { stderr } = await runInShell(line);
  const [, pattern, limit] = /add the pattern (\S+)(?: and set --limit to (\d+))?$/m.exec(stderr)!;
  return runInShell(`${line} ${pattern} ${limit ? `--limit ${limit}` : ""}`);
}

it.each([
  ["an inline REDLATCH_NODES", "", 'REDLATCH_NODES="$NODES" redlatch list'],
  ["an inline key prefix", "app:", 'REDLATCH_KEY_PREFIX=lock:app: redlatch list --nodes "$NODES"'],
  ["servers from a pipe", "", 'echo "$NODES" | redlatch list --nodes-file /dev/stdin'],
])("the advice of list shows all runs after a command with %s", async (_, prefix, line) => {
  await fill(`${prefix}scheduled:job:`, 8);
  const { stdout, stderr } = await followNotice(line);
  expect(readNames(stdout)).toEqual(numbered("scheduled:job:", 8));
  expect(stderr).toBe("");
});

it("the advice of list shows all runs if there are more than the default limit", async () => {
  await fill("scheduled:job:", 1_200);
  const { stdout, stderr } = await followNotice('redlatch list --nodes "$NODES"');
  expect(readNames(stdout)).toEqual(numbered("scheduled:job:", 1_200));
  expect(stderr).toBe("");
});

it.each(["--limit 8", "--limit 8 --json"])(
  "the advice of list %s shows all runs if a permit that matches the pattern takes a part of the limit",
  async (options) => {
    await fill("scheduled:job:", 8);
    await fill("{scheduled:api}#", 1);
    const line = `redlatch list --nodes "$NODES" ${options}`;
    const { stdout, stderr } = await followNotice(line);
    expect(stdout.match(/scheduled:job:\d/g)).toEqual(numbered("scheduled:job:", 8));
    expect(stderr).toBe("");
  },
);

it("list does not print a password from a comment in --nodes", async () => {
  await fill("scheduled:job:", 8);
  const { code, stdout, stderr } = await list("--nodes", `# was redis://:s3cret@old\n${nodes}`);
  expect({ code, stderr }).toEqual({ code: 0, stderr: notice("3 locks that begin") });
  expect(stdout).not.toContain("s3cret");
});

it.each([
  ["*", `${notice("at least 2 locks that begin", "raise --limit")}${RAISE_LIMIT}`],
  ["user:*", RAISE_LIMIT],
  ["scheduled:*", notice("at least 1 lock that begins", "raise --limit")],
])("list advises only a higher limit to a user who gave the pattern %s", async (pattern, text) => {
  await fill("scheduled:job:", 2);
  await fill("user:", 2);
  expect((await list(pattern, "--limit=1")).stderr).toBe(text);
});

it("list searches every master of a Cluster, even if the runs on one of them exceed the limit", async () => {
  await using cluster = await startCluster(2);
  const client = new Cluster(cluster.servers.map(({ host, port }) => ({ host, port })));
  onTestFinished(() => client.disconnect());
  const users = numbered("user:", 10);
  for (const name of [...users, ...numbered("scheduled:job:", 100)])
    await client.set(`lock:${name}`, VALUE, "PX", LONG.ttlMs);
  const { stdout, stderr } = await runRedlatch(cluster.servers[0]!.url, "list", "--limit=10");
  expect(readNames(stdout)).toEqual(users);
  expect(stderr).toMatch(/^redlatch: left out at least \d\d locks/);
});
