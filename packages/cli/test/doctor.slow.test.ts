import { readFileSync } from "node:fs";
import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import {
  editText,
  follow,
  pollUntil,
  type RealServer,
  restServer,
  type ServerOptions,
  type ServerPool,
  startServers,
  tcpProxy,
} from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { PERMISSIONS } from "../src/connection/acl.ts";
import { CHECK_NAMES } from "../src/doctor/examine.ts";
import type { Finding } from "../src/doctor/finding.ts";
import { reportText } from "../src/doctor/report.ts";
import { parseInfo } from "../src/doctor/server.ts";
import { versionProblem } from "../src/doctor/settings.ts";
import { run } from "../src/program.ts";
import { callRedlatch } from "./call-redlatch.ts";
import { captureTerminal } from "./capture.ts";
import { startBrokenServer } from "./start-broken-server.ts";
import { runRedlatch, startRedlatch } from "./start-redlatch.ts";

const SAFE: ServerOptions = { persistence: "aof-always" };
const pools: ServerPool[] = [];
afterAll(async () => {
  for (const pool of pools) await pool.stop();
});

async function startServer(options: ServerOptions): Promise<RealServer> {
  const pool = await startServers(1, options);
  pools.push(pool);
  return pool.servers[0] as RealServer;
}

let [good, evicting, forgetful, lazy, replica]: RealServer[] = [];
beforeAll(async () => {
  [good, evicting, forgetful, lazy, replica] = await Promise.all([
    startServer(SAFE),
    startServer({ ...SAFE, args: ["--maxmemory", "100mb", "--maxmemory-policy", "allkeys-lru"] }),
    startServer({ persistence: "none" }),
    // Its policy does not matter, because its memory has no limit.
    startServer({ persistence: "aof-everysec", args: ["--maxmemory-policy", "allkeys-lru"] }),
    startServer(SAFE),
  ]);
  await follow(replica!, lazy!);
});

/** Runs `redlatch doctor`, and returns its exit code and what it found. */
async function doctor(
  urls: readonly string[],
  args: readonly string[] = [],
  environment: Readonly<Record<string, string>> = {},
) {
  const env = { REDLATCH_NODES: urls.join(","), ...environment };
  const { said, closed } = startRedlatch(["doctor", "--json", ...args], env);
  const [exitCode] = await closed;
  expect(said.stderr).toBe("");
  const { findings } = JSON.parse(said.stdout) as { findings: readonly Finding[] };
  /** What the check says of each server. */
  const levels = (check: string) =>
    findings.filter((finding) => finding.check === check).map(({ level }) => level);
  const message = (check: string) =>
    findings.find((finding) => finding.check === check && finding.message)?.message;
  return { exitCode, findings, levels, message };
}

it("doctor finds nothing wrong with servers that are fit for locks", async () => {
  const environment = { REDLATCH_NODES: good!.url };
  // A busy machine may be slow.
  const { said, closed } = startRedlatch(["doctor", "--strict", "--skip", "latency"], environment);
  expect(await closed).toEqual([0, null]);
  const checks =
    "reachable replica same-server node-list locks fencing wake-ups safeguards eviction persistence failover version clock";
  const lines = checks.split(" ").map((check) => `ok       ${check}\n`);
  expect(said.stdout).toBe(`${lines.join("")}0 errors, 0 warnings\n`);
  expect(await good!.command("DBSIZE")).toBe(0);
});

it("doctor finds each fault on the server that has it", async () => {
  const servers = [good, evicting, forgetful, lazy, replica];
  await using proxy = await tcpProxy(good!);
  proxy.halfOpen();
  await using broken = await startBrokenServer();
  const urls = [...servers.map((server) => server!.url), broken.url, proxy.url];
  const { exitCode, levels, message } = await doctor(urls);
  expect(exitCode).toBe(1);
  const ok = "ok";
  expect(levels("reachable")).toEqual([ok, ok, ok, ok, ok, "error", "error"]);
  expect(message("reachable")).toContain("does not answer: not connected");
  expect(levels("replica")).toEqual([ok, ok, ok, ok, "error"]);
  expect(levels("eviction")).toEqual([ok, "error", ok, ok]);
  expect(message("eviction")).toMatch(
    /allkeys-lru.*second holder.*sudden fill.*noeviction.*operations.md#servers$/,
  );
  expect(levels("persistence")).toEqual([ok, ok, "warning", "warning"]);
  expect(message("persistence")).toMatch(/second holder.*#turning-on-persistence$/);
  expect(message("persistence")).not.toMatch(/guard|appendonly/i);
  expect(levels("locks")).toEqual([ok, ok, ok, ok]);
});

it("doctor does not warn of missing persistence if there is a restart guard", async () => {
  const args = ["--only", "Persistence; version\r", "--only", "restart-guard"];
  const environment = { REDLATCH_RESTART_GUARD: "30s" };
  onTestFinished(async () => void (await forgetful!.command("DEL", "restart-guard:lock:")));
  const { levels } = await doctor([forgetful!.url], args, environment);
  expect(levels("persistence")).toEqual(["ok"]);
  // It has just been given the guard.
  expect(levels("restart-guard")).toEqual(["warning"]);
});

it.each([
  ["30s", "ok"],
  ["30s,durable", "warning"],
  ["off", "warning"],
])(
  "with the guard %s, doctor names the results of once for each server that may lose them",
  async (guard, level) => {
    const urls = [good!.url, forgetful!.url, lazy!.url];
    const environment = { REDLATCH_RESTART_GUARD: guard };
    const { findings } = await doctor(urls, ["--only", "persistence"], environment);
    const loses = (event: string) => [
      level,
      expect.stringMatching(`${event}.* the results of once`),
    ];
    const ofCheck = findings.filter(({ check }) => check === "persistence");
    expect(ofCheck.map(({ level, message }) => [level, message])).toEqual([
      ["ok", undefined],
      loses("restarts"),
      loses("power failure"),
    ]);
  },
);

it("doctor refuses to check the restart guard if there is none", async () => {
  const environment = { REDLATCH_NODES: good!.url };
  expect(await callRedlatch("doctor --only clock,restart-guard", environment).ended).toEqual({
    code: 64,
    text: expect.stringMatching(/^error: .*needs REDLATCH_RESTART_GUARD/),
  });
});

it("doctor finds servers on which the restart guard cannot work", async () => {
  const client = new Redis(lazy!.url);
  onTestFinished(() => client.disconnect());
  const redlock = new Redlock([ioredisNode(client)], { restartGuard: { maxTtlMs: 30_000 } });
  await redlock.trustNodes();
  await redlock.close();
  const { exitCode, levels, message } = await doctor(
    [lazy!.url, evicting!.url],
    ["--only", "restart-guard"],
    { REDLATCH_RESTART_GUARD: "30s" },
  );
  expect(levels("restart-guard")).toEqual(["ok", "error"]);
  expect(message("restart-guard")).toContain("the restart guard needs maxmemory-policy noeviction");
  expect(exitCode).toBe(1);
});

it("doctor finds one server under two names, also with different databases", async () => {
  await using otherName = await tcpProxy(good!);
  const names = [good!.url, evicting!.url, `${otherName.url}/1`];
  const { exitCode, levels, message } = await doctor(names, ["--only", "same-server"]);
  expect(exitCode).toBe(1);
  expect(levels("same-server").toSorted()).toEqual(["error", "ok", "ok"]);
  expect(message("same-server")).toContain("is the same server as");
});

it("doctor finds clients that use other servers, and changes nothing", async () => {
  const clients = [good, forgetful, lazy].map((server) => new Redis(server!.url));
  const redlock = new Redlock(clients.map((client) => ioredisNode(client)));
  const key = "node-list:lock:";
  try {
    await redlock.using("a", () => {});
    await pollUntil("each server has the list", async () => {
      const lists = await Promise.all(clients.map((client) => client.get(key)));
      return lists.every((list) => list !== null);
    });
    const only = ["--only", "node-list"];
    const same = await doctor([good!.url, forgetful!.url, lazy!.url], only);
    expect([same.exitCode, same.levels("node-list")]).toEqual([0, ["ok", "ok", "ok"]]);
    const other = await doctor([good!.url, evicting!.url], only);
    expect([other.exitCode, other.levels("node-list")]).toEqual([1, ["error", "error"]]);
    for (const { port } of [good!, forgetful!, lazy!])
      expect(other.message("node-list")).toMatch(new RegExp(`^other clients use .*:${port}\\b`));
    expect(await evicting!.command("GET", key)).toBeNull();
  } finally {
    await redlock.close();
    for (const client of clients) {
      await client.del(key);
      client.disconnect();
    }
  }
});

it("doctor finds other clients' servers although the answer is slow, and names the key to delete", async () => {
  const key = "app:node-list:lock:";
  await good!.command("SET", key, "a:1\nb:1\nc:1");
  onTestFinished(async () => void (await good!.command("DEL", key)));
  await using proxy = await tcpProxy(good!);
  proxy.delay(600);
  const { levels, message } = await doctor(
    [`${proxy.url}?keyPrefix=app:`],
    ["--only", "node-list"],
  );
  expect(levels("node-list")).toEqual(["error"]);
  expect(message("node-list")).toContain(`DEL "${key}"`);
});

it("doctor does not take a server for a master if the user may neither send INFO nor write", async () => {
  await replica!.command("ACL", "SETUSER", "blind", "on", ">s3cret", "+pttl", "~lock:*");
  const url = replica!.url.replace("//", "//blind:s3cret@");
  const { findings, levels } = await doctor([url], ["--only", "clock"]);
  expect(levels("replica")).toEqual(["unknown"]);
  expect(reportText(findings)).toMatch(/#permissions-acl\n0 errors, 0 warnings, 2 unknown\n$/);
});

it("doctor says which permissions an ACL user lacks, and needs no others itself", async () => {
  const { locks, fencing, wakeUps } = PERMISSIONS;
  const users = {
    complete: [locks, fencing, wakeUps],
    plain: [locks],
    reader: [editText(locks, ["+pexpire", ""])],
    subscriber: [locks, fencing, editText(wakeUps, ["+unsubscribe", ""])],
  };
  const url = good!.url;
  const results = Object.entries(users).map(async ([user, permissions]) => {
    const words = permissions.join(" ").split(/ +/);
    await good!.command("ACL", "SETUSER", user, "on", ">s3cret", "resetchannels", ...words);
    return doctor([url.replace("//", `//${user}:s3cret@`)]);
  });
  const [complete, plain, reader, subscriber] = await Promise.all(results);
  const rows = ["same-server", "locks", "fencing", "wake-ups"];
  const levels = (result: typeof complete) => rows.flatMap((row) => result!.levels(row));
  expect(levels(complete)).toEqual(["ok", "ok", "ok", "ok"]);
  expect(complete!.levels("safeguards")).toEqual(["ok"]);
  expect(complete!.levels("eviction")).toEqual(["ok"]);
  expect(complete!.levels("node-list")).toEqual(["unknown"]);
  expect(complete!.exitCode).toBe(0);
  expect(levels(plain)).toEqual(["ok", "ok", "warning", "warning"]);
  expect(plain!.message("fencing")).toContain(`The ACL user needs ${fencing}`);
  expect(reader!.levels("locks")).toEqual(["error"]);
  expect(reader!.levels("fencing")).toEqual(["unknown"]);
  expect(reader!.message("locks")).toContain(`The ACL user needs ${locks}`);
  expect(reader!.exitCode).toBe(1);
  expect(subscriber!.message("wake-ups")).toMatch(
    /^does not end subscriptions.*needs.*\+unsubscribe/,
  );
});

it("doctor also asks for +wait if the application has minReplicas", async () => {
  await lazy!.command(
    "ACL",
    "SETUSER",
    "no-scripts",
    "on",
    ">s3cret",
    "~*",
    "+@all",
    "-@scripting",
  );
  const url = lazy!.url.replace("//", "//no-scripts:s3cret@");
  const { message } = await doctor([url], ["--only", "locks", "--min-replicas", "1"]);
  expect(message("locks")).toContain(`The ACL user needs ${PERMISSIONS.locks} +wait`);
});

it("doctor warns of a clock that is off, and fails because of that only if it is told to", async () => {
  const run = (offsetMs: number, ...args: string[]) => {
    const script = `const now=Date.now;Date.now=()=>now()+${offsetMs}`;
    const preload = `--import=data:text/javascript,${encodeURIComponent(script)}`;
    return doctor([good!.url], ["--only", "clock", ...args], { NODE_OPTIONS: preload });
  };
  // With 30 s to spare, because the time that the answer takes does not count.
  const [fast, slow] = await Promise.all([run(5_430_000), run(-5_430_000, "--strict")]);
  expect(fast.message("clock")).toMatch(/1h 30m behind this machine's/);
  expect(slow.message("clock")).toMatch(/1h 30m ahead of this machine's/);
  expect([fast.exitCode, slow.exitCode]).toEqual([0, 1]);
});

it("doctor warns of a server that answers slowly", async () => {
  await using proxy = await tcpProxy(good!);
  proxy.delay(300);
  const { levels } = await doctor([proxy.url], ["--only", "latency"]);
  expect(levels("latency")).toEqual(["warning"]);
});

it("doctor can be interrupted", async () => {
  await using proxy = await tcpProxy(good!);
  proxy.delay(200);
  const { child, said, closed } = startRedlatch(["doctor"], { REDLATCH_NODES: proxy.url });
  // Its own connection to compare the servers.
  await pollUntil("it examines", () => proxy.connections > 2, { timeoutMs: 30_000 });
  child.kill("SIGINT");
  expect(await closed).toEqual([130, null]);
  expect(said).toEqual({ stdout: "", stderr: "stopped by SIGINT\n" });
});

it("doctor prints one line for the same problem of several servers", () => {
  const finding = (check: string, node: string, level: Finding["level"]): Finding => ({
    check,
    node,
    level,
    ...(level !== "ok" && { message: "is wrong" }),
  });
  const text = reportText([
    finding("reachable", "a", "ok"),
    finding("reachable", "b", "ok"),
    finding("reachable", "c", "error"),
    finding("locks", "a", "error"),
    finding("locks", "b", "error"),
    ...["a", "b", "c"].map((node) => finding("clock", node, "warning")),
    finding("version", "a", "unknown"),
  ]);
  expect(text).toBe(`error    reachable      c: is wrong
error    locks          a, b: is wrong
warning  clock          all servers: is wrong
unknown  version        a: is wrong
2 errors, 1 warning, 1 unknown
`);
});

it("doctor fits its findings into a terminal, and keeps each on one line in a pipe", async () => {
  const print = async (size?: { columns: number; rows: number }) => {
    const terminal = captureTerminal(size, undefined, { REDLATCH_NODES: lazy!.url });
    await run(["doctor", "--only", "persistence,failover"], terminal);
    return terminal.out.text;
  };
  const [wrapped, piped] = [await print({ columns: 80, rows: 24 }), await print()];
  expect(wrapped).not.toMatch(/.{81}/);
  expect(piped).toMatch(/^warning +persistence .{81,}\nwarning +failover .{81,}\n0 errors/m);
  expect(wrapped.split(/\s+/)).toEqual(piped.split(/\s+/));
});

it.each([80, 40, 20])("in %i columns, doctor breaks lines only between words", (columns) => {
  const message = "is wrong, see docs/operations.md#no-second-holder-after-a-failover now";
  const findings: Finding[] = [{ check: "clock", node: "10.0.0.1:7000", level: "error", message }];
  const text = reportText(findings, columns);
  expect(text.split(/\s+/)).toEqual(reportText(findings).split(/\s+/));
  const linesOfSeveralWords = text.match(/^ +\S+ .*/gm) ?? [];
  expect(linesOfSeveralWords.filter(({ length }) => length > columns)).toEqual([]);
});

it("doctor can run all its checks with the permissions that the documentation lists", async () => {
  const [, row = ""] =
    /^\| and for `redlatch doctor`(.*)/m.exec(documentation("operations.md")) ?? [];
  const { locks, fencing, wakeUps } = PERMISSIONS;
  const words = [locks, fencing, wakeUps, row].join(" ").match(/[+~&][^\s`]+/g) ?? [];
  await good!.command("ACL", "SETUSER", "doctor", "on", ">s3cret", "+config|get", ...words);
  const { findings } = await doctor([good!.url.replace("//", "//doctor:s3cret@")]);
  expect(findings.filter(({ level }) => level === "unknown")).toEqual([]);
});

it("the help of doctor fits into 80 columns", async () => {
  const { text } = await callRedlatch("doctor --help", {}).ended;
  expect(text).not.toMatch(/.{81}/);
});

it("a version is too old if it is below the supported ones", () => {
  const problem = (...lines: string[]) => versionProblem(parseInfo(lines.join("\r\n")))?.message;
  expect(problem("redis_version:5.0.14")).toContain("Redis 5.0.14");
  expect(problem("redis_version:7.2.4", "valkey_version:8.0.1")).toContain("Valkey 8.0.1");
  for (const version of ["6.0.16", "7.0.15", "10.0.0"])
    expect(problem(`redis_version:${version}`)).toBeUndefined();
  expect(problem("redis_version:7.2.4", "valkey_version:8.1.1")).toBeUndefined();
});

const documentation = (name: string): string =>
  readFileSync(new URL(`../../../docs/${name}`, import.meta.url), "utf8").replace(/ +/g, " ");

it("doctor asks for the permissions that the documentation lists", () => {
  const page = documentation("operations.md");
  for (const permissions of Object.values(PERMISSIONS)) {
    expect(page).toContain(`\`${permissions.replace(/ (?=[~&])/, "` | `")}\``);
  }
});

it("the documentation lists all checks", () => {
  const [, rest = ""] = documentation("reference/command-line.md").split("## Check the servers");
  const [section = ""] = rest.split("\n## ");
  const names = [...section.matchAll(/^\| `(.+?)` /gm)].map(([, name]) => name);
  expect(names).toEqual(["reachable", "replica", ...CHECK_NAMES]);
});

it("doctor warns of a server with replicas, says that minReplicas has a price, and finds a number that does not fit", async () => {
  const check = async (server: RealServer, args: readonly string[], environment = {}) => {
    const { levels, message } = await doctor(
      [server.url],
      ["--only", "failover", ...args],
      environment,
    );
    return [...levels("failover"), message("failover")];
  };
  expect(
    await Promise.all([
      check(lazy!, []),
      check(lazy!, ["--min-replicas", "1"]),
      check(lazy!, [], { REDLATCH_RESTART_GUARD: "30s" }),
      check(lazy!, [], { REDLATCH_RESTART_GUARD: "30s,durable" }),
      check(good!, [], { REDLATCH_MIN_REPLICAS: "1" }),
    ]),
  ).toEqual([
    [
      "warning",
      expect.stringMatching(/minReplicas is 0.*two holders despite the default pause.*has a price/),
    ],
    [
      "ok",
      expect.stringMatching(
        /held locks expire.*only under the conditions in .*operations\.md#no-second-holder/,
      ),
    ],
    [
      "warning",
      expect.stringMatching(/two holders.*guard cannot stop an old master.*minReplicas to 1/),
    ],
    ["warning", expect.stringMatching(/two holders.*has a price/)],
    ["error", expect.stringContaining("has 0 replicas, but minReplicas is 1")],
  ]);
});

it("with a restart guard, doctor --strict fails only for replicas that minReplicas does not cover", async () => {
  const check = async (server: RealServer, ...args: string[]) => {
    const guard = { REDLATCH_RESTART_GUARD: "30s" };
    return (await doctor([server.url], ["--only", "persistence,failover", ...args], guard))
      .exitCode;
  };
  expect(await check(lazy!, "--strict")).toBe(1);
  expect(await check(lazy!)).toBe(0);
  expect(await check(lazy!, "--strict", "--min-replicas", "1")).toBe(0);
  expect(await check(lazy!, "--strict", "--skip", "failover")).toBe(0);
  expect(await check(forgetful!, "--strict")).toBe(0);
});

it("doctor --strict passes only if minReplicas also covers a replica that is never promoted", async () => {
  await using pool = await startServers(3);
  const [master, replica, passive] = pool.servers as [RealServer, RealServer, RealServer];
  await passive.command("CONFIG", "SET", "replica-priority", "0");
  await Promise.all([follow(replica, master), follow(passive, master)]);
  const check = (number: string) =>
    runRedlatch(master.url, "doctor", "--strict", "--only", "failover", "--min-replicas", number);
  expect(await Promise.all([check("1"), check("2")])).toMatchObject([
    {
      code: 1,
      stdout: expect.stringMatching(/^warning +failover .*minReplicas is 1.*two holders/m),
    },
    { code: 0, stdout: expect.stringMatching(/^note +failover .*held locks expire/m) },
  ]);
});

/** Serves a server over HTTP until the test ends, and returns its address. */
async function serveOverHttp(server: RealServer, delayMs = 0): Promise<string> {
  const rest = await restServer(server);
  onTestFinished(() => rest.stop());
  rest.delay(delayMs);
  return rest.url.replace("//", `//:${rest.token}@`);
}

it("over HTTP, doctor notes that waiters poll, which does not fail --strict", async () => {
  const url = await serveOverHttp(good!);
  const { exitCode, findings, levels } = await doctor([url], ["--strict", "--only", "wake-ups"]);
  expect(reportText(findings)).toMatch(/^note +wake-ups .* over HTTP.* poll/m);
  expect(levels("wake-ups")).toEqual(["ok"]);
  expect(exitCode).toBe(0);
});

it("over HTTP, doctor recommends neither the restart guard nor minReplicas", async () => {
  const urls = [await serveOverHttp(forgetful!), await serveOverHttp(lazy!)];
  const { findings, levels } = await doctor(urls, ["--only", "persistence,failover"]);
  expect(levels("persistence")).toEqual(["warning", "warning"]);
  expect(levels("failover")).toEqual(["ok", "warning"]);
  expect(reportText(findings)).not.toMatch(/guard|minReplicas/i);
});

it("over HTTP, doctor says that locks wait a second for a slow server", async () => {
  const { message } = await doctor([await serveOverHttp(good!, 300)], ["--only", "latency"]);
  expect(message("latency")).toContain("Locks wait 1000 ms. ");
});
