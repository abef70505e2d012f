import { getRedlockState } from "@redlatch/core/internal";
import { expect, it } from "vitest";
import { afterMicrotasks } from "../../microtasks.ts";
import {
  type Fault,
  first,
  late,
  lost,
  mute,
  notSent,
  only,
  unread,
} from "../../recording-node.ts";
import { heard } from "../../test-setup.ts";
import {
  acquireMany,
  block,
  createBeatingRedlock,
  createOrderedSetup,
  down,
  expectBacked,
  forgetCommands,
  INTERVAL_MS,
  onlyMget,
  readKeys,
  releaseAll,
  startBeating,
  untilBeat,
} from "./setup.ts";

const reject =
  (error: Error): Fault =>
  () =>
    Promise.reject(error);

const cutOff = reject(Object.assign(new Error("socket closed"), { isConnectionLost: true }));

it.each([
  ["deleted", ["DEL", "lock:1"]],
  ["taken by another client", ["SET", "lock:1", "other", "PX", "5000"]],
] as const)(
  "a lease whose key was %s is lost at the next beat, and no other",
  async (_, command) => {
    const { setup, redlock, leases } = await startBeating();
    const extended = heard(redlock, "extended");
    setup.node(0).memory.execute([...command]);
    await untilBeat(setup);
    await setup.clock.advance(0);
    expect(leases.map(({ signal }) => signal.reason?.code)).toEqual([
      undefined,
      "LEASE_LOST",
      undefined,
    ]);
    expect(extended.map(({ resources }) => resources)).toEqual([["0"], ["2"]]);
    expect(setup.sent("extend").map(readKeys)).toEqual([["lock:1"]]);
    await releaseAll(setup, leases);
  },
);

it.each([0, 2])("node %i of three gets a deleted key back at the next beat", async (index) => {
  const { setup, leases } = await startBeating(3);
  setup.node(2).fault = late(setup.clock, 10);
  setup.node(index).memory.execute(["DEL", "lock:1"]);
  await untilBeat(setup);
  await setup.clock.advance(100);
  expect(setup.values("lock:1")).toEqual(Array(3).fill(leases[1].token));
  await setup.clock.advance(INTERVAL_MS);
  expect(setup.sent("extend")).toEqual([]);
  setup.node(2).fault = undefined;
  await releaseAll(setup, leases);
});

it.each([
  ["is not sent", reject(notSent("cannot connect: NOPERM"))],
  ["meets a loading server", reject(new Error("LOADING Redis is loading the dataset"))],
  ["lacks its replicas", reject(new Error("cannot wait: OOM command not allowed"))],
])("a beat that %s is reported, and repeated after a tenth of the TTL", async (_, fault) => {
  const { setup, redlock, leases } = await startBeating();
  const failures = heard(redlock, "nodeFailed");
  setup.node(0).fault = only("beat", first(1, fault));
  await untilBeat(setup);
  await setup.clock.advance(1_000);
  expect([setup.sent("beat").length, setup.sent("extend").length]).toEqual([2, 0]);
  expect(failures).toHaveLength(1);
  expect(leases[0].remainingMs()).toBeGreaterThan(9_000);
  await releaseAll(setup, leases);
});

it("a beat that loses its connection is sent again immediately", async () => {
  const { setup, leases } = await startBeating();
  setup.node(0).fault = first(2, cutOff);
  await untilBeat(setup);
  expect([setup.sent("beat").length, setup.sent("extend").length]).toEqual([2, 0]);
  expect(leases[0].remainingMs()).toBe(9_898);
  await releaseAll(setup, leases);
});

it.each([1, 3])(
  "leases stay in their heartbeat if a server of %i hangs and is then killed",
  async (nodes) => {
    const { setup, redlock, leases } = await startBeating(nodes);
    heard(redlock, "nodeFailed");
    const hang = late(setup.clock, 800);
    setup.node(0).fault = (sent, execute) => hang(sent, async () => cutOff(sent, execute));
    await untilBeat(setup);
    setup.node(0).fault = undefined;
    await setup.clock.advance(INTERVAL_MS);
    expect(setup.sent("extend")).toEqual([]);
    expect(leases.map((lease) => lease.isHeld())).toEqual([true, true, true]);
    expectBacked(setup, leases);
    await releaseAll(setup, leases);
  },
);

it("leases outlast a proxy that closes the connection at every beat", async () => {
  const { setup, leases } = await startBeating();
  setup.node(0).fault = only("beat", cutOff);
  await setup.clock.advance(6 * INTERVAL_MS);
  expect(leases.map((lease) => lease.isHeld())).toEqual([true, true, true]);
  await releaseAll(setup, leases);
});

it.each([
  ["meets an unknown error", reject(new Error("WRONGTYPE Operation against a key"))],
  ["times out behind a proxy", reject(new Error("ERR Connection timed out"))],
  ["gets a meaningless answer", () => null],
])("after a beat that %s, leases extend themselves at once and join again", async (_, fault) => {
  const { setup, leases } = await startBeating();
  setup.node(0).fault = only("beat", first(1, fault));
  await untilBeat(setup);
  expectBacked(setup, leases);
  await setup.clock.advance(0);
  expect(setup.sent("extend")).toHaveLength(3);
  expect(leases[0].remainingMs()).toBeGreaterThan(9_000);
  await setup.clock.advance(2 * INTERVAL_MS);
  expect(setup.sent("extend")).toHaveLength(3);
  expect(setup.sent("beat")).toHaveLength(3);
  await releaseAll(setup, leases);
});

it("a silent beat is repeated a tenth of the TTL after its timeout", async () => {
  const { setup, redlock, leases } = await startBeating();
  heard(redlock, "nodeFailed");
  setup.node(0).fault = only("beat", first(1, lost));
  await untilBeat(setup);
  await setup.clock.advance(1_499);
  expect(setup.sent("beat")).toHaveLength(1);
  await setup.clock.advance(2);
  expect([setup.sent("beat").length, setup.sent("extend").length]).toEqual([2, 0]);
  await releaseAll(setup, leases);
});

it("leases that one node of three has lost outlast a block that begins just after their beat is sent", async () => {
  const { setup, leases } = await startBeating(3);
  const sockets = [unread(), unread(), unread()];
  for (const [index, { fault }] of sockets.entries()) setup.node(index).fault = fault;
  setup.node(0).memory.flush();
  await untilBeat(setup);
  block(setup, 7_000);
  // Only the answers to the beat are read.
  for (const { read } of sockets) {
    read(2);
    await new Promise<void>((resolve) => afterMicrotasks(50, resolve));
  }
  expect(leases.map((lease) => lease.isHeld())).toEqual([true, true, true]);
  for (const node of setup.nodes) node.fault = undefined;
  for (const { read } of sockets) read();
  await releaseAll(setup, leases);
  await setup.clock.advance(1_000);
});

it("leases outlast a block during their beat although one of the first two nodes may have got their keys late", async () => {
  const setup = createOrderedSetup(3);
  setup.node(0).fault = first(3, mute);
  const redlock = createBeatingRedlock(setup);
  heard(redlock, "nodeFailed");
  const leases = await acquireMany(setup, redlock, 3);
  await untilBeat(setup);
  const sockets = [unread(), unread(), unread()];
  for (const [index, { fault }] of sockets.entries()) setup.node(index).fault = fault;
  await untilBeat(setup);
  setup.clock.freeze(7_000);
  for (const { read } of sockets) {
    read();
    await new Promise<void>((resolve) => afterMicrotasks(500, resolve));
  }
  expect(leases.map((lease) => lease.isHeld())).toEqual([true, true, true]);
  for (const node of setup.nodes) node.fault = undefined;
  await releaseAll(setup, leases);
  await setup.clock.advance(20_000);
});

it("leases whose beats fail are lost at their deadline, with the node's error as the cause", async () => {
  const { setup, redlock, leases } = await startBeating();
  heard(redlock, "nodeFailed");
  const losses = heard(redlock, "lost");
  setup.node(0).fault = down;
  await setup.clock.advance(leases[0].remainingMs() - 1);
  expect([losses, setup.sent("extend")]).toEqual([[], []]);
  await setup.clock.advance(1);
  const votes = [{ outcome: "failed", cause: { message: "connect ECONNREFUSED" } }];
  expect(losses.map(({ error }) => error.cause)).toMatchObject(
    Array(3).fill({ code: "QUORUM_UNREACHABLE", votes }),
  );
  setup.node(0).fault = undefined;
  await setup.clock.advance(1_000);
});

it("a beat puts back no key that two nodes of three have lost", async () => {
  const { setup, redlock, leases } = await startBeating(3);
  const losses = heard(redlock, "lost");
  for (const index of [0, 1]) setup.node(index).memory.execute(["DEL", "lock:1"]);
  await untilBeat(setup);
  await setup.clock.advance(0);
  expect([losses.length, setup.sent("acquire")]).toEqual([1, []]);
  await releaseAll(setup, leases);
});

it.each([
  ["was down", down],
  ["has lost its connection", cutOff],
])(
  "a node that %s and now leads to another node's server gives beats no majority",
  async (_, fault) => {
    const { setup, redlock } = await startBeating(3);
    heard(redlock, "error");
    const extended = heard(redlock, "extended");
    const failing = first(2, fault);
    setup.node(1).fault = (sent) =>
      failing(sent, () => setup.node(0).memory.send(sent.command, sent.options));
    setup.node(2).fault = down;
    await setup.clock.advance(10_000);
    expect(extended).toEqual([]);
    for (const node of setup.nodes) node.fault = undefined;
    await setup.clock.advance(20_000);
  },
);

it("a new lease does not spare the older ones of its heartbeat the comparison of servers", async () => {
  const { setup, redlock, leases } = await startBeating(3);
  heard(redlock, "error");
  setup.node(1).fault = down;
  await untilBeat(setup);
  await setup.clock.advance(1_000);
  setup.node(1).fault = ({ command, options }) => setup.node(0).memory.send(command, options);
  setup.node(0).fault = first(1, down);
  const newest = await setup.run(redlock.acquire("new"));
  setup.node(2).fault = down;
  const extended = heard(redlock, "extended");
  await untilBeat(setup);
  expect(readKeys(setup.sent("beat").at(-1)!)).toContain("lock:new");
  expect(extended).toEqual([]);
  for (const node of setup.nodes) node.fault = undefined;
  await releaseAll(setup, [...leases, newest]);
  await setup.clock.advance(20_000);
});

it("a suspected node that a beat needs gets it without the leases that were released meanwhile", async () => {
  const { setup, redlock, leases } = await startBeating(3);
  heard(redlock, "nodeFailed");
  setup.node(0).fault = mute;
  await setup.clock.advance(4 * INTERVAL_MS);
  await untilBeat(setup);
  await setup.clock.advance(1_000);
  const { health } = getRedlockState(redlock).engine.nodeGroup;
  Object.assign(health[0]!, { takeRation: () => false });
  setup.node(0).fault = undefined;
  setup.node(1).fault = only("beat", mute);
  forgetCommands(setup);
  await untilBeat(setup);
  await setup.release(leases[0]);
  await setup.clock.advance(250);
  const beats = setup.node(0).sent.filter(({ kind }) => kind === "beat");
  expect(beats.map(readKeys)).toEqual([["lock:1", "lock:2"]]);
  expect(leases[1].remainingMs()).toBeGreaterThan(9_000);
  await releaseAll(setup, leases);
  await setup.clock.advance(1_000);
});

it("a silent node is reported at its timeout, and its leases are lost at their deadline", async () => {
  const { setup, redlock, leases } = await startBeating();
  const [failures, losses] = [heard(redlock, "nodeFailed"), heard(redlock, "lost")];
  const deadlineMs = setup.clock.now + leases[0].remainingMs();
  setup.node(0).fault = lost;
  await untilBeat(setup);
  await setup.clock.advance(500);
  expect(failures).toHaveLength(1);
  await setup.clock.advance(deadlineMs - 1 - setup.clock.now);
  expect(losses).toEqual([]);
  await setup.clock.advance(2);
  expect(losses.map(({ error }) => error.cause)).toMatchObject(
    Array(3).fill({ code: "QUORUM_UNREACHABLE" }),
  );
  setup.node(0).fault = undefined;
  await setup.clock.advance(1_000);
});

it.each([
  ["hangs", mute],
  ["is down", down],
])("beats go on and renew their leases at once although one node of three %s", async (_, fault) => {
  const { setup, redlock, leases } = await startBeating(3);
  heard(redlock, "nodeFailed");
  setup.node(0).fault = fault;
  await untilBeat(setup);
  expect(leases.map((lease) => lease.remainingMs())).toEqual([9_898, 9_898, 9_898]);
  await setup.clock.advance(4 * INTERVAL_MS);
  expect(setup.node(1).sent.filter(({ kind }) => kind === "beat")).toHaveLength(5);
  expect(setup.sent("extend")).toEqual([]);
  expectBacked(setup, leases);
  for (const node of setup.nodes) node.fault = undefined;
  await releaseAll(setup, leases);
});

it("with an endless nodeTimeoutMs, `extend` waits for a silent beat only until the deadline", async () => {
  const { setup, redlock, leases } = await startBeating(1, { nodeTimeoutMs: Infinity });
  heard(redlock, "error");
  setup.node(0).fault = only(["beat", "extend"], lost);
  await untilBeat(setup);
  const failure = setup.failure(leases[0].extend(), leases[0].remainingMs() + 10);
  expect(await failure).toMatchObject({ code: "LEASE_LOST" });
  await setup.clock.advance(1_000);
});

it("a beat that only one node of three answers renews no lease", async () => {
  const { setup, redlock, leases } = await startBeating(3);
  heard(redlock, "nodeFailed");
  const extended = heard(redlock, "extended");
  for (const index of [0, 1]) setup.node(index).fault = down;
  await untilBeat(setup);
  expect(extended).toEqual([]);
  for (const node of setup.nodes) node.fault = undefined;
  await releaseAll(setup, leases);
});

it("with a large driftFactor, leases whose beat gets no answer are still told at their deadline", async () => {
  const setup = createOrderedSetup();
  const redlock = createBeatingRedlock(setup, { driftFactor: 0.6, nodeTimeoutMs: 5_000 });
  heard(redlock, "nodeFailed");
  const leases = await acquireMany(setup, redlock, 3);
  const losses = heard(redlock, "lost");
  setup.node(0).fault = only(["beat", "extend"], lost);
  await setup.clock.advance(leases[0]!.remainingMs() + 1);
  expect(losses).toHaveLength(3);
});

it.each([
  ["an ACL forbids MGET", "NOPERM User app has no permissions to run the 'mget' command"],
  ["the server lacks MGET", "ERR unknown command 'MGET'"],
  ["the node is a Cluster", "CROSSSLOT Keys in request don't hash to the same slot"],
])("if %s, leases extend themselves for good, and no node has failed", async (_, message) => {
  const { setup, redlock, leases } = await startBeating();
  const errors = heard(redlock, "error");
  setup.node(0).fault = onlyMget(reject(new Error(message)));
  await setup.clock.advance(10 * INTERVAL_MS);
  expect([setup.sent("beat").length, setup.sent("extend").length]).toEqual([1, 30]);
  expect(errors).toEqual([]);
  await releaseAll(setup, leases);
});

it("a lease is lost if a proxy has moved its key, although the script still finds an outdated copy", async () => {
  const { setup, leases } = await startBeating();
  setup.node(0).fault = async (sent, execute) => {
    if (sent.command[0] === "MGET") return ((await execute()) as unknown[]).with(1, null);
    return sent.kind === "extend" && sent.options.key === "lock:1" ? 0 : execute();
  };
  await untilBeat(setup);
  await setup.clock.advance(0);
  expect(leases.map((lease) => lease.isHeld())).toEqual([true, false, true]);
  await releaseAll(setup, leases);
});

it.each([
  ["runs the script on another server than that of a key", () => "nnn"],
  ["refuses the script", reject(new Error("ERR several keys are not supported"))],
])("beats stop for five minutes if a proxy %s", async (_, fault) => {
  const { setup, leases } = await startBeating();
  setup.node(0).fault = only("beat", fault);
  await setup.clock.advance(10 * INTERVAL_MS);
  expect([setup.sent("beat").length, setup.sent("extend").length]).toEqual([1, 30]);
  expectBacked(setup, leases);
  setup.node(0).fault = undefined;
  await setup.clock.advance(300_000);
  expect(setup.sent("beat").length).toBeGreaterThan(1);
  await releaseAll(setup, leases);
});

it.each([300, 900, 2_000, 3_000, 4_000, 6_000, 9_000])(
  "leases outlast blocking steps of %i ms that begin just after a beat is sent",
  async (stepMs) => {
    const { setup, redlock, leases } = await startBeating();
    const losses = heard(redlock, "lost");
    const sockets = unread();
    setup.node(0).fault = sockets.fault;
    await untilBeat(setup);
    for (let blockedMs = 0; blockedMs < 40_000; blockedMs += stepMs) {
      block(setup, stepMs);
      sockets.read();
      await setup.clock.settle();
      expect(leases.map((lease) => lease.isHeld())).toEqual([true, true, true]);
    }
    expect(losses).toEqual([]);
    setup.node(0).fault = undefined;
    sockets.read();
    await releaseAll(setup, leases);
  },
);

it("a late beat is still sent, and then its leases extend themselves", async () => {
  const { setup, leases } = await startBeating();
  block(setup, 8_000);
  expect([setup.sent("beat").length, setup.sent("extend").length]).toEqual([1, 0]);
  await setup.clock.advance(0);
  expect(setup.sent("extend")).toHaveLength(3);
  await releaseAll(setup, leases);
});

it("leases whose late beat gets no answer are told at their deadline", async () => {
  const { setup, redlock, leases } = await startBeating(1, { nodeTimeoutMs: 5_000 });
  heard(redlock, "nodeFailed");
  const losses = heard(redlock, "lost");
  setup.node(0).fault = only(["beat", "extend"], lost);
  block(setup, 8_000);
  await setup.clock.advance(leases[0].remainingMs() + 1);
  expect(losses).toHaveLength(3);
  await setup.clock.advance(200);
});

it("after the process has blocked, a lease that gets no beat extends itself in the same turn of the event loop", async () => {
  const { setup, leases } = await startBeating();
  await releaseAll(setup, leases.slice(1));
  block(setup, 8_000);
  expect(setup.sent("extend")).toHaveLength(1);
  await releaseAll(setup, leases);
});

it("leases are lost within a second after the machine has slept past their deadline, without a beat", async () => {
  const { setup, redlock } = await startBeating();
  const losses = heard(redlock, "lost");
  setup.suspend(60_000);
  await setup.clock.advance(1_000);
  expect([losses.length, setup.sent("beat").length]).toEqual([3, 0]);
});
