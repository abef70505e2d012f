import { beforeEach, describe, expect, it } from "vitest";
import { LINE, proposal, ScriptNode, scripts, waiter } from "./setup.ts";

const { LOCKS_AT_RISK, RESULTS_AT_RISK } = scripts;

let node: ScriptNode;
beforeEach(() => {
  node = new ScriptNode();
});

/** Gives scripts these fields of INFO, by section. The server refuses other sections. */
function setInfo(sections: Record<string, Record<string, string | number>>) {
  const branches = Object.entries(sections).map(([section, fields]) => {
    const lines = Object.entries(fields).map(([name, value]) => `${name}:${value}\r\n`);
    return `if key == '${section}' then return ${JSON.stringify(`# ${section}\r\n${lines.join("")}`)} end`;
  });
  node.intercept(`if command == 'INFO' then ${branches.join(" ")} return {err = 'NOPERM'} end`);
}

const memory = (policy: string, used: number, more = {}) => ({
  used_memory: used,
  maxmemory: 1_000,
  maxmemory_policy: policy,
  ...more,
});
const database = (keys: number, expires: number) => `keys=${keys},expires=${expires},avg_ttl=0`;
const readServer = () => `${node.run(scripts.NODES_READ_SERVER, [])}`;

const expectAbstention = (run: () => unknown) =>
  node.expectNoChange(() => expect(run).toThrow(/^ABSTAINS /));

describe.each([
  { kind: "a mutex", script: scripts.MUTEX_ACQUIRE, keys: ["lock"], options: [] },
  {
    kind: "a mutex with a line",
    script: scripts.MUTEX_ACQUIRE,
    keys: ["lock", "line"],
    options: LINE,
  },
  { kind: "a waiter", script: scripts.MUTEX_ACQUIRE, keys: ["lock", "line"], options: waiter(1) },
  {
    kind: "a fenced mutex",
    script: scripts.MUTEX_ACQUIRE,
    keys: ["lock", "fence"],
    options: proposal("42"),
  },
  { kind: "a permit", script: scripts.PERMIT_ACQUIRE, keys: ["lock"], options: [] },
  {
    kind: "a read lock",
    script: scripts.READER_ACQUIRE,
    keys: ["lock", "readers", "writers"],
    options: [],
  },
  {
    kind: "the lock of once",
    script: scripts.ONCE_ACQUIRE,
    keys: ["lock", "fence", "record"],
    options: [...proposal("42"), "grants", "without result"],
  },
])("$kind", ({ kind, script, keys, options }) => {
  const take =
    (...check: (string | number)[]) =>
    () =>
      node.run(script, keys, "mine", 1_000, ...options, ...check);

  it(`a node that is told to abstain sets no key for ${kind}`, () => {
    expectAbstention(take("abstains", 1));
  });

  it(`a node that abstains from ${kind} still names another holder`, () => {
    node.set("lock", "other", 500);
    expect(take("abstains", 1)()).toMatch(/held 500 other$/);
  });

  it(`only the expected server grants ${kind}`, () => {
    const expectingA = take("expects", "run_id:a");
    setInfo({});
    expectAbstention(expectingA);
    setInfo({ server: { run_id: "b" }, replication: { master_replid: "a" } });
    expectAbstention(expectingA);
    setInfo({ server: { run_id: "a" } });
    expectingA();
    expect(node.dump()["lock"]?.remainingMs).toBe(1_000);
  });

  it(`a server that has just started sets no key for ${kind}, but names another holder`, () => {
    setInfo({ server: { uptime_in_seconds: 0, server_time_usec: 0 } });
    expectAbstention(take("age", 500));
    node.set("lock", "other", 500);
    expect(take("age", 500)()).toMatch(/held 500 other$/);
  });

  it(`a full cache grants ${kind} only if the client accepts the risk for results`, () => {
    setInfo({ memory: memory("allkeys-lru", 1_000), keyspace: { db0: database(1_000, 0) } });
    expectAbstention(take("risk", RESULTS_AT_RISK));
    take("risk", LOCKS_AT_RISK)();
    expect(node.dump()["lock"]?.remainingMs).toBe(1_000);
  });
});

const takeWithAge = (...check: string[]) =>
  node.run(scripts.MUTEX_ACQUIRE, ["lock"], "mine", 1_000, "age", 500, ...check);

/** The time of a server at this millisecond of a second. */
const microsAt = (ms: number) => `1800000000${String(ms).padStart(3, "0")}999`;

it.each([
  [{}, 0, 0, 1_500],
  [{}, 0, 999, 501],
  [{}, 1, 0, 500],
  [{ redis_mode: "standalone" }, 1, 499, 1],
  [{ redis_mode: "cluster" }, 2, 100, 1_400],
  [{ server_mode: "cluster" }, 3, 499, 1],
])(
  "with %j and an uptime of %i s, a server at millisecond %i is too young for another %i ms",
  (mode, seconds, ms, leftMs) => {
    setInfo({ server: { ...mode, server_time_usec: microsAt(ms), uptime_in_seconds: seconds } });
    expect(takeWithAge).toThrow(`ABSTAINS for ${leftMs} ms after its start`);
  },
);

it.each([
  ["has accepted keys for half a second", { uptime_in_seconds: 1 }],
  ["has done so in a Cluster", { uptime_in_seconds: 3, redis_mode: "cluster" }],
  ["has a negative uptime", { uptime_in_seconds: -1 }],
  ["has an uptime that is no number", { uptime_in_seconds: "unknown" }],
  ["has no uptime", {}],
])("a server that %s is old enough", (_, fields) => {
  setInfo({ server: { server_time_usec: microsAt(500), ...fields } });
  expect(takeWithAge()).toBe(1);
});

it("a server that refuses INFO is old enough", () => {
  node.forbid("INFO");
  expect(takeWithAge()).toBe(1);
});

it.each([
  ["{'1800000000', '200000'}", 300],
  ["{err = 'NOPERM'}", 500],
])("if INFO has no time and TIME replies %s, a server is too young for %i ms", (time, leftMs) => {
  node.intercept(`if command == 'INFO' then return 'uptime_in_seconds:1\\r\\n' end
    if command == 'TIME' then return ${time} end`);
  expect(takeWithAge).toThrow(`ABSTAINS for ${leftMs} ms after its start`);
});

it("a server that has just started does not hide another reason to abstain", () => {
  setInfo({ server: { run_id: "b", uptime_in_seconds: 0, server_time_usec: 0 } });
  expect(() => takeWithAge("expects", "run_id:a")).toThrow("ABSTAINS from new locks");
});

it("a node finds its run anywhere in the list", () => {
  setInfo({ server: { run_id: "b" } });
  const options = ["expects", "run_id:a run_id:b run_id:c"];
  expect(node.run(scripts.MUTEX_ACQUIRE, ["lock"], "mine", 1_000, ...options)).toBe(1);
});

it("a node also finds the expected field in the section on replication", () => {
  setInfo({ server: {}, replication: { second_repl_offset: -1 } });
  const options = ["expects", "second_repl_offset:-1"];
  expect(node.run(scripts.MUTEX_ACQUIRE, ["lock"], "mine", 1_000, ...options)).toBe(1);
});

it("a node that abstains returns the result of once, but not an expired one", () => {
  const keys = ["lock", "fence", "record"];
  const options = [...proposal("42"), "grants", "without result", "abstains", 1];
  const ask = () => node.run(scripts.ONCE_ACQUIRE, keys, "mine", 1_000, ...options);
  node.set("record", "7 100 paid", 500);
  node.expectNoChange(() => expect(ask()).toBe("500 7 100 paid\n0"));
  node.advance(400);
  expectAbstention(ask);
});

it.each([
  ["volatile-ttl", 949, [database(0, 0)], 0],
  ["volatile-ttl", 950, [database(5_000, 5_000)], LOCKS_AT_RISK],
  ["allkeys-lfu", 950, [database(5_000, 5_000)], LOCKS_AT_RISK],
  ["allkeys-random", 950, [database(5_000, 5_000)], LOCKS_AT_RISK],
  ["allkeys-lru", 950, [], LOCKS_AT_RISK],
  ["allkeys-lru", 950, [database(999, 0)], LOCKS_AT_RISK],
  ["allkeys-lru", 950, [database(500, 0), database(500, 0)], RESULTS_AT_RISK],
  ["volatile-lru", 950, [database(5_000, 999)], LOCKS_AT_RISK],
  ["volatile-lru", 950, [database(5_000, 999), database(1, 1)], RESULTS_AT_RISK],
  ["allkeys-lrm", 950, [database(999, 0)], LOCKS_AT_RISK],
  ["allkeys-lrm", 950, [database(1_000, 0)], RESULTS_AT_RISK],
  ["volatile-lrm", 950, [database(5_000, 999)], LOCKS_AT_RISK],
  ["volatile-lrm", 950, [database(5_000, 1_000)], RESULTS_AT_RISK],
])("under %s, with %i of 1,000 bytes and %j, the risk is %i", (policy, used, databases, risk) => {
  const keyspace = Object.fromEntries(databases.map((text, index) => [`db${index}`, text]));
  setInfo({ server: {}, memory: memory(policy, used), keyspace });
  expect(readServer()).toContain(`\neviction_risk:${risk}\nmaxmemory_policy:${policy}`);
});

it.each([
  [759, 100, 100, 0],
  [760, 100, 100, LOCKS_AT_RISK],
  [760, 200, 0, LOCKS_AT_RISK],
  [760, 0, 200, LOCKS_AT_RISK],
  [1, 500, 500, LOCKS_AT_RISK],
  [1, 600, 600, LOCKS_AT_RISK],
])(
  "with %i of 1,000 bytes, and Azure's reserves of %i and %i, the risk is %i",
  (used, general, fragmentation, risk) => {
    const reserves = {
      maxmemory_desired_reservation: 400,
      maxmemory_reservation: general,
      maxfragmentationmemory_reservation: fragmentation,
    };
    setInfo({ server: {}, memory: memory("volatile-ttl", used, reserves) });
    expect(readServer()).toContain(`eviction_risk:${risk}`);
  },
);

it("the buffers of replicas do not make a server full", () => {
  setInfo({
    server: {},
    memory: memory("volatile-ttl", 1_200, { mem_not_counted_for_evict: 251 }),
  });
  expect(readServer()).toContain("eviction_risk:0");
});

it.each([
  ["has the policy noeviction", memory("noeviction", 1_000)],
  ["has no limit", memory("volatile-ttl", 1_000, { maxmemory: 0 })],
  ["lacks the fields", { used_memory: 1_000 }],
])("a server that %s reports its run, and nothing about eviction", (_, fields) => {
  setInfo({ server: { run_id: "a" }, replication: { master_replid: "b" }, memory: fields });
  expect(readServer()).toBe("# server\r\nrun_id:a\r\n# replication\r\nmaster_replid:b\r\n");
});

it("a server that refuses INFO reports nothing, and grants locks whatever the risk", () => {
  node.forbid("INFO");
  expect(readServer()).toBe("");
  expect(node.run(scripts.MUTEX_ACQUIRE, ["lock"], "mine", 1_000, "risk", RESULTS_AT_RISK)).toBe(1);
});

it.each([
  ["does not say whether it is read-only", {}, {}],
  ["is read-only", {}, { slave_read_only: 1 }],
  ["is writable, but in a Cluster of Redis", { redis_mode: "cluster" }, { slave_read_only: 0 }],
  ["is writable, but in a Cluster of Valkey", { server_mode: "cluster" }, { slave_read_only: 0 }],
])("a replica rejects the reading as it would a lock if it %s", (_, mode, setting) => {
  setInfo({ server: { run_id: "a", ...mode }, replication: { role: "slave", ...setting } });
  expect(readServer).toThrow(/^READONLY /);
});

it("a writable replica reports its run", () => {
  setInfo({
    server: { run_id: "a", redis_mode: "standalone" },
    replication: { role: "slave", slave_read_only: 0 },
  });
  expect(readServer()).toContain("run_id:a");
});
