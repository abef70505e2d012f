import { ReadWriteLock, Redlock, type RedlockOptions, Semaphore } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import {
  type RealServer,
  restServer,
  startCluster,
  startSentinel,
  startServers,
} from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { it, type TestContext } from "vitest";
import { PERMISSIONS } from "../src/connection/acl.ts";
import type { Finding } from "../src/doctor/finding.ts";
import { type Environment, Interruption } from "../src/terminal/terminal.ts";
import { callRedlatch } from "./call-redlatch.ts";

const MARKER = "restart-guard:lock:";
const TOKEN = "t".repeat(22);
const LONG = { ttlMs: 600_000, autoExtend: false };

async function start(test: TestContext, count: number) {
  const pool = await startServers(count);
  test.onTestFinished(() => pool.stop());
  const { servers } = pool;
  const REDLATCH_NODES = servers.map(({ url }) => url).join();
  const call = (line: string, guard = "", variables = {}) =>
    callRedlatch(line, { REDLATCH_NODES, REDLATCH_RESTART_GUARD: guard, ...variables }).ended;
  return { servers, first: servers[0] as RealServer, REDLATCH_NODES, call };
}

function createApplication(
  test: TestContext,
  servers: readonly RealServer[],
  options: RedlockOptions = {},
): Redlock {
  const clients = servers.map(({ url }) => new Redis(url).on("error", () => {}));
  const redlock = new Redlock(
    clients.map((client) => ioredisNode(client)),
    { nodeTimeoutMs: 2_000, onNodeListMismatch: "ignore", ...options },
  );
  redlock.on("error", () => {});
  test.onTestFinished(async () => {
    await redlock.close({ graceMs: 0 });
    for (const client of clients) client.disconnect();
  });
  return redlock;
}

/** The keys of each server with their values, except those that expire within a minute. */
const readLastingKeys = (servers: readonly RealServer[]) =>
  Promise.all(
    servers.map(async (server) => {
      const found: Record<string, unknown> = {};
      for (const key of (await server.command("KEYS", "*")) as string[]) {
        const leftMs = Number(await server.command("PTTL", key));
        if (leftMs === -1 || leftMs > 60_000) found[key] = await server.command("DUMP", key);
      }
      return found;
    }),
  );

/** Runs each command that only looks, and returns the exit codes. */
async function look(test: TestContext, environment: Environment, names = ["job"]) {
  const codes: Record<string, number> = {};
  const lines = [
    ...names.flatMap((name) => [`status ${name}`, `release ${name} --token wrong`]),
    "list",
    "doctor --skip latency,clock",
    "doctor --json --only locks,fencing,node-list",
  ];
  for (const line of lines) codes[line] = (await callRedlatch(line, environment).ended).code;
  const controller = new AbortController();
  const watch = callRedlatch(`watch --json ${names.join(" ")}`, environment, controller.signal);
  const countLines = () => watch.stdout().split("\n").length - 1;
  await test.expect.poll(countLines, { timeout: 30_000 }).toBeGreaterThanOrEqual(names.length);
  controller.abort(new Interruption("SIGTERM"));
  await watch.ended;
  return codes;
}

it.concurrent.for([
  [1, "36s", "lock:"],
  [3, "36s,durable", "app:"],
] as const)(
  "looking at locks, permits and readers on %i servers with the guard %s and the prefix %s changes no key",
  async ([count, guard, keyPrefix], test) => {
    const { servers, REDLATCH_NODES } = await start(test, count);
    const redlock = createApplication(test, servers, { keyPrefix });
    await redlock.acquire("job", LONG);
    await new Semaphore(redlock, "api", 2).acquire(LONG);
    await new ReadWriteLock(redlock, "file").read.acquire(LONG);
    const countKeys = async () =>
      (await readLastingKeys(servers)).map((keys) => Object.keys(keys).length);
    await test.expect.poll(countKeys).toEqual(servers.map(() => 4));
    const before = await readLastingKeys(servers);
    const environment = {
      REDLATCH_NODES,
      REDLATCH_RESTART_GUARD: guard,
      REDLATCH_KEY_PREFIX: keyPrefix,
    };
    const codes = await look(test, environment, ["job", "free", "api", "{api}#0", "file"]);
    test.expect(codes).toMatchObject({
      "status job": 0,
      "status file": 0,
      "status free": 69,
      "release job --token wrong": 1,
      "release free --token wrong": 69,
      list: 0,
      "doctor --skip latency,clock": 0,
    });
    test.expect(await readLastingKeys(servers)).toEqual(before);
  },
);

it.concurrent.for([
  ["the same guard", "60s"],
  ["another guard", "36s"],
] as const)(
  "looking with %s leaves the marker of a server's earlier run",
  async ([, guard], test) => {
    const { first, REDLATCH_NODES } = await start(test, 1);
    const marker = `60000:${"0".repeat(40)}`;
    await first.command("SET", MARKER, marker);
    await look(test, { REDLATCH_NODES, REDLATCH_RESTART_GUARD: guard });
    test.expect(await first.command("GET", MARKER)).toBe(marker);
  },
);

it.concurrent("looking through Sentinel stores nothing on the master or its replica", async (test) => {
  await using pool = await startSentinel();
  await look(test, {
    REDLATCH_NODES: `redis+sentinel://127.0.0.1:${pool.sentinel.port}/main`,
    REDLATCH_RESTART_GUARD: "36s",
    REDLATCH_MIN_REPLICAS: "1",
  });
  test.expect(await readLastingKeys(pool.servers)).toEqual([{}, {}]);
});

it.concurrent("looking over HTTP stores nothing, and doctor finds a stored guard there", async (test) => {
  const { servers, first } = await start(test, 1);
  const rest = await restServer(first);
  test.onTestFinished(() => rest.stop());
  const REDLATCH_NODES = rest.url.replace("//", `//:${rest.token}@`);
  await look(test, { REDLATCH_NODES, REDLATCH_RESTART_GUARD: "36s" });
  test.expect(await readLastingKeys(servers)).toEqual([{}]);
  await createApplication(test, servers, { restartGuard: { maxTtlMs: 36_000 } }).trustNodes();
  const { text } = await callRedlatch("doctor --skip latency", { REDLATCH_NODES }).ended;
  test.expect(text).toContain("stores the restart guard 36s");
});

it.concurrent("on a Cluster, doctor stores no guard even if it is told to, and finds none", async (test) => {
  await using cluster = await startCluster(3);
  const REDLATCH_NODES = (cluster.servers[0] as RealServer).url;
  const guarded = { REDLATCH_NODES, REDLATCH_RESTART_GUARD: "36s" };
  await look(test, guarded);
  test.expect(await callRedlatch("doctor --only restart-guard", guarded).ended).toEqual({
    code: 1,
    text: test.expect.stringMatching(/does not work on a Redis Cluster.*single masters\n/),
  });
  test.expect(await readLastingKeys(cluster.servers)).toEqual([{}, {}, {}]);
  const { text } = await callRedlatch("doctor --skip latency", { REDLATCH_NODES }).ended;
  test.expect(text).not.toContain("restart-guard");
});

it.concurrent.for([`--token ${TOKEN}`, "--force"])(
  "release %s frees a lock without storing the guard",
  async (option, test) => {
    const { servers, call } = await start(test, 3);
    for (const server of servers) await server.command("SET", "lock:job", TOKEN, "EX", "600");
    test.expect(await call(`release job ${option}`, "36s")).toMatchObject({ code: 0 });
    await test.expect.poll(() => readLastingKeys(servers)).toEqual([{}, {}, {}]);
  },
);

it.concurrent("status and doctor report the pause that a lock would begin, and then what remains of it", async (test) => {
  const { servers, first, call } = await start(test, 1);
  test.expect(await call("status job", "10m")).toEqual({
    code: 69,
    text: test.expect.stringMatching(
      /counts only from the next attempt to lock\n.*abstains until 10m after the next attempt/,
    ),
  });
  const { nodes } = JSON.parse((await call("status --json job", "10m")).text);
  const node = `127.0.0.1:${first.port}`;
  test
    .expect(nodes)
    .toEqual([{ node, state: "quarantined", quarantinedMs: 600_000, isPending: true }]);
  test.expect(await call("doctor --strict --skip latency,clock", "10m")).toEqual({
    code: 1,
    text: test.expect.stringMatching(
      /^warning +restart-guard .*until 10m after the next attempt .*--only restart-guard/m,
    ),
  });

  const redlock = createApplication(test, servers, { restartGuard: { maxTtlMs: 600_000 } });
  await test.expect(redlock.tryAcquire("job")).rejects.toMatchObject({ reason: "pause" });
  const { text } = await call("status job", "10m");
  test.expect(text).toContain("abstains for another");
  test.expect(text).not.toContain("next attempt");
  test.expect((await call("status job", "36s")).text).toContain("the restart guard differs");
  await redlock.trustNodes();
  test.expect(await call("status --expect free job", "10m")).toMatchObject({ code: 0 });
});

it.concurrent("a user who may not write sees the pause that a lock would begin", async (test) => {
  const { first, call } = await start(test, 1);
  const rules = `${PERMISSIONS.locks} ${PERMISSIONS.restartGuard} -@write`.split(" ");
  await first.command("ACL", "SETUSER", "viewer", "on", ">s3cret", ...rules);
  const variables = { REDLATCH_NODES: first.url.replace("//", "//viewer:s3cret@") };
  test.expect((await call("status job", "36s", variables)).text).toContain("abstains until 36s");
  const { code, text } = await call("doctor --only restart-guard", "36s", variables);
  test.expect(code).toBe(1);
  test.expect(text).toMatch(/^error +restart-guard /m);
  test.expect(text).not.toContain("storing");
});

it.concurrent.for([
  ["a lock", (redlock: Redlock) => redlock.inspect("job")],
  ["a semaphore", (redlock: Redlock) => new Semaphore(redlock, "api", 2).inspect()],
  ["a read-write lock", (redlock: Redlock) => new ReadWriteLock(redlock, "file").inspect()],
] as const)(
  "the library's inspect of %s begins the pause that status leaves alone",
  async ([, inspect], test) => {
    const { servers, call } = await start(test, 1);
    test.expect((await call("status job", "10m")).text).toContain("abstains until");
    await inspect(createApplication(test, servers, { restartGuard: { maxTtlMs: 600_000 } }));
    test.expect((await call("status job", "10m")).text).toContain("abstains for another");
  },
);

const listGuardFindings = ({ text }: { text: string }): readonly Finding[] =>
  JSON.parse(text).findings.filter(({ check }: Finding) => check === "restart-guard");

it.concurrent("doctor --only restart-guard begins the pause, and says on which servers it has stored what", async (test) => {
  const { servers, first, call } = await start(test, 3);
  const restartGuard = { maxTtlMs: 600_000, durable: true };
  await createApplication(test, [first], { restartGuard }).trustNodes();
  const check = async () =>
    listGuardFindings(await call("doctor --json --only version,restart-guard", "10m,durable"));
  const stored = {
    level: "warning",
    message: test.expect.stringContaining(`storing the guard 600s,durable in the key "${MARKER}"`),
  };
  test.expect(await check()).toMatchObject([{ level: "ok" }, stored, stored]);
  for (const server of servers)
    test.expect(await server.command("GET", MARKER)).toMatch(/^600000-durable:/);
  const waiting = { message: test.expect.stringMatching(/^grants no locks for another .*ones$/) };
  test.expect(await check()).toMatchObject([{ level: "ok" }, waiting, waiting]);
});

it.concurrent.for([
  ["", { maxTtlMs: 36_000 }, "36s"],
  ["off", { maxTtlMs: 90_500, durable: true }, "90500ms,durable"],
] as const)(
  "with the guard %j, doctor names a stored guard in a form that it accepts, and the key to delete",
  async ([given, restartGuard, expected], test) => {
    const { servers, first, call } = await start(test, 3);
    const keyPrefix = "app:";
    await createApplication(test, servers.slice(1), { restartGuard, keyPrefix }).trustNodes();
    const others = "latency,clock,persistence";
    const doctor = (guard: string, skipped = others) =>
      call(`doctor --strict --json --skip ${skipped}`, guard, { REDLATCH_KEY_PREFIX: keyPrefix });

    const result = await doctor(given);
    test.expect(result.code).toBe(1);
    const findings = listGuardFindings(result);
    test.expect(findings.map(({ level }) => level)).toEqual(["warning", "warning"]);
    const [, guard = "", key = ""] =
      /second holder.*REDLATCH_RESTART_GUARD=(\S+)\. .*delete the key "(.+)"$/.exec(
        findings[0]?.message ?? "",
      ) ?? [];
    test.expect(guard).toBe(expected);
    test.expect(await doctor(given, `${others},restart-guard`)).toMatchObject({ code: 0 });

    await createApplication(test, [first], { restartGuard, keyPrefix }).trustNodes();
    test.expect(await doctor(guard)).toMatchObject({ code: 0 });
    for (const server of servers) await server.command("DEL", key);
    const cleared = await doctor(given);
    test.expect([cleared.code, listGuardFindings(cleared)]).toEqual([0, []]);
  },
);

it.concurrent("doctor names a stored guard only for its own prefixes, and says if it may not read the key", async (test) => {
  const { first, call } = await start(test, 1);
  await first.command("SET", `client:${MARKER}`, "36000-durable:");
  const check = async (REDLATCH_NODES: string) =>
    listGuardFindings(await call("doctor --json --skip latency", "", { REDLATCH_NODES }));
  test.expect(await check(first.url)).toEqual([]);
  test
    .expect(await check(`${first.url}?keyPrefix=client:`))
    .toMatchObject([{ message: test.expect.stringContaining(`key "client:${MARKER}"`) }]);
  await first.command("ACL", "SETUSER", "plain", "on", ">s3cret", ...PERMISSIONS.locks.split(" "));
  test
    .expect(await check(first.url.replace("//", "//plain:s3cret@")))
    .toMatchObject([{ level: "unknown" }]);
});
