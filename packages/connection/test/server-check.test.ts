import { LOCKS_AT_RISK } from "@redlatch/core/internal";
import { describe, expect, it } from "vitest";
import { GRACE_MS } from "../src/time-limits.ts";
import { FakeServer, never } from "./fake-driver.ts";
import {
  connectTo,
  connectToCluster,
  countReadings,
  HOUR_MS,
  PAUSE_MS,
  type RunOptions,
  routeByKey,
  startRun,
} from "./fake-runs.ts";
import { pass, peek, useFakeTime } from "./fake-time.ts";
import { LOADING } from "./supervise.ts";

// The arithmetic of the pause, on fake time. The tests with real servers are in real-servers/server-check.

useFakeTime();

it.each([
  [0, PAUSE_MS],
  [4_000, 6_000],
  [PAUSE_MS, 2_000],
  [2 * HOUR_MS, 2_000],
])("after an outage of %i ms, a restarted server abstains for %i ms", async (outageMs, leftMs) => {
  const { lock, lose, reconnect } = await connectTo(startRun("old"));
  await lock();
  await pass(HOUR_MS);
  lose();
  await pass(outageMs);
  await reconnect(startRun("new"));
  expect(await lock()).toBe(leftMs);
  await pass(leftMs);
  expect(await lock()).toBe(0);
});

describe("a server with an append-only file", () => {
  const describeAof = (size: number, rewriteSeconds = -1) => [
    "aof_enabled:1",
    `aof_last_rewrite_time_sec:${rewriteSeconds}`,
    `aof_base_size:${size}`,
  ];
  const LOADED = { aof: describeAof(88) };

  async function restart(before: RunOptions, after: RunOptions) {
    const connected = await connectTo(startRun("old", before));
    await pass(HOUR_MS);
    await connected.lock();
    await pass(100);
    connected.lose();
    await connected.reconnect(startRun("new", after));
    return connected;
  }

  it("abstains only for the time of the holders after it has loaded the file", async () => {
    const { lock } = await restart({ aof: describeAof(0) }, LOADED);
    expect(await lock()).toBe(2_000);
    await pass(2_000);
    expect(await lock()).toBe(0);
  });

  it.each([
    { if: "the old run wrote no file", before: {}, after: LOADED },
    { if: "the new run has found no file", after: { aof: describeAof(0) } },
    { if: "the new run has rewritten the file", after: { aof: describeAof(88, 0) } },
    { if: "the new run does not describe its file", after: { aof: ["aof_enabled:1"] } },
    { if: "the new run was promoted", after: { ...LOADED, formerMaster: "old" } },
    { if: "the new run is a replica", after: { ...LOADED, role: "slave" } },
    {
      if: "the new run began before the old one's last answer",
      after: { ...LOADED, ageMs: 5_000 },
    },
  ])("keeps the whole pause if $if", async ({ before = LOADED, after }) => {
    const { lock } = await restart(before, after);
    expect(await lock()).toBeGreaterThanOrEqual(PAUSE_MS - 100);
  });

  it("does not shorten the pause of an earlier restart that has lost the file", async () => {
    const { lock, lose, reconnect } = await restart(LOADED, { aof: describeAof(0) });
    await lock();
    await pass(1_000);
    lose();
    await reconnect(startRun("third", LOADED));
    expect(await lock()).toBe(PAUSE_MS - 1_000);
  });
});

it("the time in which a server has hung counts towards the pause", async () => {
  const old = startRun("old");
  const { lock, send, lose, reconnect } = await connectTo(old);
  await lock();
  old.hang();
  void send();
  await pass(7_000);
  lose();
  await reconnect(startRun("new"));
  expect(await lock()).toBe(3_000);
});

it("a restart causes no pause later, even if the connection has only just noticed it", async () => {
  const { lock, lose, reconnect } = await connectTo(startRun("old"));
  await lock();
  await pass(HOUR_MS);
  lose();
  await reconnect(startRun("new", { ageMs: 12_000 }));
  expect(await lock()).toBe(0);
});

it("after a failover the pause counts from the last answer, also over a later connection", async () => {
  const { lock, send, lose, reconnect } = await connectTo(startRun("old"));
  await lock();
  lose();
  await reconnect();
  await pass(20_000);
  await peek(send());
  await pass(3_000);
  lose();
  await reconnect(startRun("replica", { ageMs: HOUR_MS }));
  expect(await lock()).toBe(7_000);
});

it("a call that has slept through a failover pauses from the loss of the connection, and a new call does not", async () => {
  const { attempt, lose, reconnect } = await connectTo(startRun("old"));
  const startMs = performance.now();
  const sleeper = { waitedMs: () => performance.now() - startMs };
  await attempt("a", sleeper);
  await pass(5_000);
  lose();
  await pass(1_000);
  await reconnect(startRun("replica", { ageMs: HOUR_MS }));
  expect(await attempt("a", sleeper)).toMatchObject({ quarantinedMs: 9_000 });
  expect(await attempt("a", { waitedMs: () => 0 })).toMatchObject({ quarantinedMs: 4_000 });
});

it("a process that has never locked notices a restart, even two connections later", async () => {
  const { lock, lose, reconnect } = await connectTo(startRun("old"));
  await pass(5_000);
  lose();
  await reconnect(startRun("new"));
  await pass(2_000);
  lose();
  await reconnect();
  expect(await lock()).toBe(8_000);
});

it("connections that a proxy has closed for lack of a server make a new server wait only for the holders", async () => {
  const { lock, lose, reconnect } = await connectTo(new FakeServer());
  for (let attempt = 0; attempt < 20; attempt++) {
    lose();
    await pass(200);
    await reconnect();
  }
  lose();
  await reconnect(startRun("first"));
  expect(await lock()).toBe(2_000);
});

it("the first lock after a mere reconnection is granted without being sent again", async () => {
  const server = startRun("same");
  const { lock, attempt, lose, reconnect } = await connectTo(server);
  await lock();
  lose();
  await reconnect();
  expect(await attempt("a")).toBe(1);
  await pass(5_000);
  expect(await attempt("a")).toBe(1);
  expect(countReadings(server)).toBe(2);
});

it("all readings have the key of the first, because a proxy chooses its server by the key", async () => {
  const { lock, lose, reconnect, connections } = await connectTo(startRun("same"));
  await lock("a");
  lose();
  await reconnect();
  await lock("b");
  expect(connections[1]!.log).toEqual(["EVAL a", "EVALSHA b"]);
});

it.each([LOADING, "ERR Connection refused", "OOM command not allowed", "the queue is disabled"])(
  "a server whose reading has failed with %s is read again, and abstains",
  async (message) => {
    const { lock, lose, reconnect } = await connectTo(startRun("old"));
    await lock();
    lose();
    const restarted = startRun("new");
    const { replies } = restarted;
    const failure = new Error(message);
    restarted.replies = { EVAL: failure, EVALSHA: failure };
    await reconnect(restarted);
    expect(await lock()).toMatchObject({ message });
    await pass(500);
    // The server comes back between a reading and its lock.
    const failOnce = () => {
      restarted.replies = replies;
      return failure;
    };
    restarted.replies = { ...replies, EVAL: failOnce };
    expect(await lock()).toBe(9_500);
  },
);

it("an abstention is recognised in the words of Valkey GLIDE", async () => {
  const { lock, lose, reconnect } = await connectTo(startRun("old"));
  await lock();
  lose();
  const restarted = startRun("new");
  restarted.replies["EVALSHA"] = new Error("ABSTAINS: from new locks");
  await reconnect(restarted);
  expect(await lock()).toBe(PAUSE_MS);
});

it.each([
  "NOPERM No permissions to access a key",
  "ERR EVAL is disabled",
  "ERR for redis cluster, eval/evalsha number of keys can't be negative or zero",
  "DENIED by the proxy",
  "invalid request",
])(
  "locks go on if the first reading gets %s, and it is repeated only once a second",
  async (message) => {
    const server = startRun("same");
    server.replies["EVAL"] = new Error(message);
    const { lock } = await connectTo(server);
    expect([await lock(), await lock(), countReadings(server)]).toEqual([0, 0, 1]);
    await pass(1_000);
    expect([await lock(), await lock(), countReadings(server)]).toEqual([0, 0, 2]);
  },
);

describe("on a node that has never given a reading", () => {
  /** After a reconnection, the scripts abstain until the server is read or has refused that. */
  async function reconnectTo(reply: unknown) {
    const server = startRun("same");
    server.replies["EVAL"] = reply;
    const connected = await connectTo(server);
    await pass(5_000);
    connected.lose();
    await connected.reconnect();
    return connected;
  }

  it("locks go on after a reconnection if the reading is refused in unknown words", async () => {
    const { lock } = await reconnectTo(new Error("ERR the number of keys can't be zero"));
    expect(await lock()).toBe(0);
  });

  it.each([
    LOADING,
    "BUSY Redis is busy running a script",
    "READONLY You can't write against a read only replica.",
    "MASTERDOWN Link with MASTER is down",
    "CLUSTERDOWN The cluster is down",
    "TRYAGAIN Multiple keys request during rehashing of slot",
    "An error was signalled by the server - ClusterDown: The cluster is down",
    "Too many Cluster redirections. Last error: ReplyError: CLUSTERDOWN The cluster is down",
    "Command timed out",
  ])("no lock is granted while the reading gets %s", async (message) => {
    const { lock } = await reconnectTo(new Error(message));
    expect(await lock()).not.toBe(0);
  });

  it("a reading that is lost with its connection is no refusal", async () => {
    const server = startRun("old");
    server.replies["EVAL"] = never;
    const { lock, lose, reconnect } = await connectTo(server);
    await lock();
    await pass(5_000);
    lose();
    await reconnect(startRun("new"));
    expect(await lock()).toBe(PAUSE_MS);
  });
});

describe.each([
  {
    state: "refuses connections",
    mode: "standalone",
    fail: () => new Error("ERR Connection refused"),
  },
  { state: "hangs in a Cluster", mode: "cluster", fail: never },
])("behind one connection, while the checked shard $state", ({ mode, fail }) => {
  /** The readings go to `a`, which fails before a reconnection. */
  async function loseCheckedShard(otherRun: RunOptions = { ageMs: HOUR_MS }, hasBacklog = true) {
    const shards: Record<string, FakeServer> = { a: startRun("a", { hasBacklog }) };
    const connected = await connectTo(routeByKey(shards));
    await connected.lock("a");
    await pass(500);
    shards["a"] = new FakeServer({ EVAL: fail, EVALSHA: fail });
    shards["b"] = startRun("b", { mode, ...otherRun });
    connected.lose();
    await connected.reconnect();
    /** Sends a command for `b`. Resolves with its outcome after the time that the checked shard gets to answer. */
    const sendAndWait = async (check: object) => {
      const serverCheck = { pauseMs: PAUSE_MS, ...check };
      const options = { key: "b", signal: new AbortController().signal, serverCheck };
      const reply = connected.supervisor.send(["EVALSHA", "sha", "1", "b"], options, "node");
      reply.catch(() => {});
      await pass(GRACE_MS);
      return peek(reply);
    };
    return { ...connected, shards, sendAndWait };
  }

  it("another shard waits only for its first lock, also after more reconnections", async () => {
    const { sendAndWait, attempt, lose, reconnect, shards } = await loseCheckedShard();
    expect(await sendAndWait({})).toMatchObject({ needsResend: true });
    expect(await attempt("b")).toBe(1);
    lose();
    await reconnect();
    expect(await attempt("b")).toBe(1);
    expect(countReadings(shards["b"]!)).toBe(1);
  });

  it("the locks of another shard do not each repeat the reading", async () => {
    const { sendAndWait, attempt, shards } = await loseCheckedShard();
    await sendAndWait({});
    const countBefore = countReadings(shards["a"]!);
    for (let count = 0; count < 20; count++) {
      expect(await attempt("b")).toBe(1);
      await pass(100);
    }
    expect(countReadings(shards["a"]!) - countBefore).toBeLessThanOrEqual(2);
  });

  it("the checked shard pauses when it is back, although other locks have gone on", async () => {
    const { sendAndWait, lock, shards } = await loseCheckedShard();
    await sendAndWait({});
    expect(await lock("b")).toBe(0);
    shards["a"] = startRun("restarted");
    expect(await lock("a")).toBe(PAUSE_MS - GRACE_MS);
  });

  it("a lock on another shard can be inspected", async () => {
    const { sendAndWait } = await loseCheckedShard();
    expect(await sendAndWait({ report() {} })).toBe(1);
  });

  it("another shard that is about to evict says so", async () => {
    const { sendAndWait, shards } = await loseCheckedShard();
    const { replies } = shards["b"]!;
    const readInfo = replies["EVAL"] as () => string;
    replies["EVAL"] = () => `${readInfo()}\neviction_risk:2\nmaxmemory_policy:volatile-ttl`;
    expect(await sendAndWait({ refusedRisk: LOCKS_AT_RISK })).toMatchObject({
      message: expect.stringMatching(/^the server is nearly full/),
    });
  });

  // In a pool, the readings can fail on old connections while a new one leads to the successor.
  it.each([
    { successor: "may have restarted", run: { ageMs: 0 } },
    { successor: "was its replica", run: { ageMs: HOUR_MS, formerMaster: "a" } },
    {
      successor: "may have become its replica after the reading",
      run: { ageMs: HOUR_MS, formerMaster: "unknown" },
      hasBacklog: false,
    },
  ])("a server that $successor does not count as another shard", async ({ run, hasBacklog }) => {
    const { sendAndWait } = await loseCheckedShard(run, hasBacklog);
    for (let count = 0; count < 2; count++) {
      const outcome = await sendAndWait({});
      expect(outcome).not.toBe(1);
      expect(Object(outcome).needsResend).toBeUndefined();
    }
  });
});

it("the locks of another shard are sent again only after the first reconnection", async () => {
  const proxy = routeByKey({ a: startRun("a"), b: startRun("b") });
  const { lock, attempt, lose } = await connectTo(proxy);
  await lock("a");
  await pass(5_000);
  lose();
  expect(await attempt("b")).toMatchObject({ needsResend: true });
  lose();
  expect(await attempt("b")).toBe(1);
});

it("a pool pauses after a switch to an unrelated server, although the connection of its reading is slow", async () => {
  const old = startRun("old");
  const routes = { a: old, b: old };
  const { lock, attempt, lose, reconnect } = await connectTo(routeByKey(routes));
  await lock("a");
  routes.a = startRun("new", { ageMs: HOUR_MS });
  routes.b = startRun("new", { ageMs: HOUR_MS });
  const resume = routes.a.hang();
  lose();
  await reconnect();
  for (let count = 0; count < 3; count++) {
    expect(await attempt("b")).not.toBe(1);
    await pass(1_000);
  }
  resume();
  await pass();
  expect(await lock("b")).toBe(7_000);
});

it("a server that was another shard gets no exemption once it has been the checked one", async () => {
  const [first, second] = [startRun("1", { ageMs: HOUR_MS }), startRun("2", { ageMs: HOUR_MS })];
  const routes = { a: first, b: second };
  const { lock, lose, reconnect } = await connectTo(routeByKey(routes));
  const switchTo = async (server: FakeServer) => {
    routes.a = server;
    lose();
    await reconnect();
  };
  await lock("a");
  await switchTo(first);
  await lock("b");
  for (const server of [second, first]) {
    await switchTo(server);
    await lock("a");
    await pass(PAUSE_MS);
  }
  await lock("a");
  await switchTo(second);
  expect(await lock("a")).toBe(PAUSE_MS);
});

it("a slow first reading does not make its shard look like a failover", async () => {
  const shards = { a: startRun("a", { ageMs: HOUR_MS }), b: startRun("b", { ageMs: HOUR_MS }) };
  const { attempt, lock, lose, reconnect } = await connectTo(routeByKey(shards));
  await pass(5_000);
  lose();
  await reconnect();
  const resume = shards.a.hang();
  await attempt("a");
  await pass(2 * GRACE_MS);
  expect(await lock("b")).toBe(0);
  resume();
  await pass();
  expect([await lock("a"), await lock("b")]).toEqual([0, 0]);
});

it.each([
  { to: "its replica", formerMaster: "first", leftMs: 9_000 },
  {
    to: "a replica that a dead master got after its reading",
    hasBacklog: false,
    isDead: true,
    leftMs: 9_000,
  },
  { to: "a new shard", formerMaster: "", leftMs: 0 },
  { to: "the former replica of another master", leftMs: 0 },
  { to: "a promoted server, from a master without replicas", hasBacklog: false, leftMs: 0 },
])(
  "a slot that goes to $to pauses for $leftMs ms, and other slots do not",
  async ({ hasBacklog = true, isDead, formerMaster = "unknown", leftMs }) => {
    const { lock, place } = await connectToCluster();
    const endFirst = place("a", "host:1", startRun("first", { hasBacklog }));
    place("b", "host:2", startRun("second"));
    expect([await lock("a"), await lock("b")]).toEqual([0, 0]);
    if (isDead) endFirst();
    await pass(1_000);
    place("a", "host:3", startRun("third", { ageMs: HOUR_MS, formerMaster }));
    expect([await lock("a"), await lock("b")]).toEqual([leftMs, 0]);
  },
);

it.each([
  [0, 4_000],
  [7_000, 2_000],
])(
  "a Cluster's master that runs a script %i ms after its start abstains for %i ms",
  async (ageMs, leftMs) => {
    const { lock, place } = await connectToCluster();
    const endFirst = place("a", "host:1", startRun("old"));
    await lock();
    await pass(1_000);
    endFirst();
    await pass(HOUR_MS);
    place("a", "host:1", startRun("new", { ageMs, loadedKeys: 1 }));
    expect(await lock()).toBe(leftMs);
  },
);

it("a master that refuses INFO does not turn off the check of the others", async () => {
  const { lock, place } = await connectToCluster();
  const endFirst = place("a", "host:1", startRun("old"));
  place("b", "host:2", new FakeServer({ EVAL: "", EVALSHA: 1 }));
  expect([await lock("a"), await lock("b")]).toEqual([0, 0]);
  endFirst();
  place("a", "host:1", startRun("new"));
  expect([await lock("a"), await lock("b")]).toEqual([PAUSE_MS, 0]);
});

it("a lock follows a slot through several outdated maps, and is checked where it arrives", async () => {
  const { lock, place, client } = await connectToCluster();
  const first = startRun("first");
  place("a", "host:1", first);
  await lock();
  first.replies["EVALSHA"] = new Error("MOVED 15495 host:3");
  let lookups = 0;
  client.server.replies["PTTL"] = () => {
    if (++lookups === 3)
      place("a", "host:3", startRun("third", { ageMs: HOUR_MS, formerMaster: "first" }));
  };
  expect(await lock()).toBe(PAUSE_MS);
});
