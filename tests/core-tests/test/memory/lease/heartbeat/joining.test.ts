import type { Lease, RedlockOptions } from "@redlatch/core";
import { expect, it, vi } from "vitest";
import { only, slowReply } from "../../recording-node.ts";
import { heard } from "../../test-setup.ts";
import {
  acquireMany,
  createBeatingRedlock,
  createOrderedSetup,
  down,
  expectBacked,
  forgetCommands,
  INTERVAL_MS,
  readKeys,
  releaseAll,
  startBeating,
  untilBeat,
} from "./setup.ts";

it("500 leases extend themselves", async () => {
  const setup = createOrderedSetup();
  const leases = await acquireMany(setup, setup.redlock(), 500);
  await setup.clock.advance(2 * INTERVAL_MS);
  expect([setup.sent("extend").length, setup.sent("beat").length]).toEqual([1_000, 0]);
  await releaseAll(setup, leases);
});

it("600 leases share a script and an MGET for every 100 keys, until only 500 are left", async () => {
  const setup = createOrderedSetup();
  const leases = await acquireMany(setup, setup.redlock(), 600);
  await setup.clock.advance(INTERVAL_MS);
  forgetCommands(setup);
  await setup.clock.advance(INTERVAL_MS);
  expect(setup.sent("beat").map((sent) => readKeys(sent).length)).toEqual(Array(6).fill(100));
  expect(setup.sent()).toHaveLength(12);

  await releaseAll(setup, leases.splice(500));
  forgetCommands(setup);
  await setup.clock.advance(INTERVAL_MS);
  expect([setup.sent("extend").length, setup.sent("beat").length]).toEqual([500, 0]);
  await releaseAll(setup, leases);
});

it("leases that come and go keep their heartbeats full, and at least two thirds of their TTL", async () => {
  const setup = createOrderedSetup();
  const redlock = createBeatingRedlock(setup);
  const leases: Lease[] = [];
  for (let index = 0; index < 600; index++) {
    leases.push(await setup.run(redlock.acquire(`${index}`)));
    if (index >= 200) await setup.release(leases.splice((index * 37) % 200, 1)[0]);
    await setup.clock.advance(25);
    if (index % 20 > 0) continue;
    expectBacked(setup, leases);
    expect(Math.min(...leases.map((lease) => lease.remainingMs()))).toBeGreaterThan(6_500);
  }
  forgetCommands(setup);
  await setup.clock.advance(INTERVAL_MS);
  expect(setup.sent().length).toBeLessThanOrEqual(6);
  await releaseAll(setup, leases);
});

it("each beat emits `extended` for each lease, with the votes of the nodes", async () => {
  const { setup, redlock, leases } = await startBeating(3);
  const events = heard(redlock, "extended");
  await untilBeat(setup);
  expect(events.map(({ resources }) => resources)).toEqual([["0"], ["1"], ["2"]]);
  expect(events[0]).toMatchObject({
    remainingMs: 9_898,
    votes: setup.nodes.map(({ name }) => ({ node: name, outcome: "granted" })),
  });
  expect(setup.sent("extend")).toEqual([]);
  await releaseAll(setup, leases);
});

it("a lease that joins while a beat is in flight does not get the deadline of that beat", async () => {
  const { setup, redlock, leases } = await startBeating();
  setup.node(0).fault = only("beat", slowReply(setup.clock, 400));
  await untilBeat(setup);
  await setup.clock.advance(200);
  const late = await setup.run(redlock.acquire("late"));
  const events = heard(redlock, "extended");
  await setup.clock.advance(200);
  expect(events).toHaveLength(3);
  expectBacked(setup, [...leases, late]);
  await untilBeat(setup);
  expect(readKeys(setup.sent("beat").at(-1)!)).toContain("lock:late");
  await releaseAll(setup, [...leases, late]);
});

it("a lease that is granted late joins no heartbeat whose next beat comes after its own extension is due", async () => {
  const { setup, redlock, leases } = await startBeating(1, { nodeTimeoutMs: 5_000 });
  await setup.clock.advance(1_000);
  setup.node(0).fault = only("acquire", slowReply(setup.clock, 3_000));
  const late = await setup.run(redlock.acquire("late"));
  await setup.clock.advance(400);
  expect(late.remainingMs()).toBeGreaterThan(9_700);
  await releaseAll(setup, [...leases, late]);
});

it.each<[RedlockOptions]>([[{ ttlMs: 6_000 }], [{ driftFactor: 0.2 }], [{ nodeTimeoutMs: 5_000 }]])(
  "leases with %j have another heartbeat and their own deadline",
  async (options) => {
    const { setup, redlock, leases } = await startBeating();
    const acquire = (name: string) => redlock.acquire(name, { ...options, autoExtend: true });
    const others = await setup.run(Promise.all(["a", "b"].map(acquire)));
    const validityMs = others[0]!.remainingMs();
    const events = heard(redlock, "extended");
    await setup.clock.advance(2 * INTERVAL_MS);
    const groups = new Set(setup.sent("beat").map((sent) => readKeys(sent).join()));
    expect(groups).toEqual(new Set(["lock:0,lock:1,lock:2", "lock:a,lock:b"]));
    expect(events.findLast(({ resources }) => resources[0] === "a")?.remainingMs).toBeCloseTo(
      validityMs,
    );
    await releaseAll(setup, [...leases, ...others]);
  },
);

it("leases on a node that is slower than its timeout extend themselves, and do not report it", async () => {
  const setup = createOrderedSetup();
  setup.node(0).fault = slowReply(setup.clock, 600);
  const redlock = createBeatingRedlock(setup);
  heard(redlock, "nodeFailed");
  const leases = await acquireMany(setup, redlock, 3);
  const failures = heard(redlock, "nodeFailed");
  await setup.clock.advance(5 * INTERVAL_MS);
  expect([setup.sent("beat"), failures]).toEqual([[], []]);
  setup.node(0).fault = undefined;
  await releaseAll(setup, leases);
});

it("a lease that is alone with its TTL extends itself", async () => {
  const setup = createOrderedSetup();
  const leases = await acquireMany(setup, createBeatingRedlock(setup), 1);
  forgetCommands(setup);
  await setup.clock.advance(3 * INTERVAL_MS);
  expect(setup.sent().map(({ kind }) => kind)).toEqual(["extend", "extend", "extend"]);
  await releaseAll(setup, leases);
});

it("no beat includes a lease with fencing, with several resources, or without automatic extension", async () => {
  const { setup, redlock, leases } = await startBeating();
  const fenced = await setup.run(redlock.acquire("fenced", { fencing: true }));
  const double = await setup.run(redlock.acquire(["a", "b"]));
  const manual = await setup.run(redlock.acquire("manual", { autoExtend: false }));
  await setup.clock.advance(11_000);
  const keys = new Set(setup.sent("beat").flatMap(readKeys));
  expect(keys).toEqual(new Set(["lock:0", "lock:1", "lock:2"]));
  expect([fenced, double, manual].map((lease) => lease.isHeld())).toEqual([true, true, false]);
  await releaseAll(setup, [...leases, fenced, double]);
});

it.each([
  ["is not ordered", { ordered: false, atMostOnce: true }],
  ["is a Cluster", { colocate: (key: string) => key }],
])("there are no beats if a node %s", async (_, properties) => {
  const setup = createOrderedSetup(3);
  Object.assign(setup.node(2), properties);
  const leases = await acquireMany(setup, createBeatingRedlock(setup), 3);
  await setup.clock.advance(11_000);
  expect(setup.sent("beat")).toEqual([]);
  expect(leases.every((lease) => lease.isHeld())).toBe(true);
  await releaseAll(setup, leases);
});

it("there are no beats in a Worker", async ({ onTestFinished }) => {
  vi.stubGlobal("WebSocketPair", class {});
  onTestFinished(() => void vi.unstubAllGlobals());
  const setup = createOrderedSetup();
  const leases = await acquireMany(setup, createBeatingRedlock(setup), 3);
  await setup.clock.advance(INTERVAL_MS);
  expect([setup.sent("extend").length, setup.sent("beat").length]).toEqual([3, 0]);
  await releaseAll(setup, leases);
});

it("leases join while a node is down, and it gets their keys when it is back", async () => {
  const setup = createOrderedSetup(3);
  setup.node(2).fault = down;
  const redlock = createBeatingRedlock(setup);
  heard(redlock, "nodeFailed");
  const leases = await acquireMany(setup, redlock, 3);
  await setup.clock.advance(3 * INTERVAL_MS);
  expectBacked(setup, leases);
  setup.node(2).fault = undefined;
  await setup.clock.advance(INTERVAL_MS);
  expect(setup.values("lock:1")).toEqual(Array(3).fill(leases[1]!.token));
  expect(setup.sent("extend")).toEqual([]);
  await releaseAll(setup, leases);
});

it.each([
  ["go on while an adapter replaces its connection", true, 0],
  ["stop if an adapter falls back on a client that may send commands twice", false, 4],
])("beats %s", async (_, atMostOnce, extensions) => {
  const { setup, redlock, leases } = await startBeating();
  Object.assign(setup.node(0), { ordered: false, atMostOnce });
  await setup.clock.advance(1_000);
  const late = await setup.run(redlock.acquire("late"));
  await setup.clock.advance(INTERVAL_MS);
  expect(setup.sent("extend")).toHaveLength(extensions);
  await releaseAll(setup, [...leases, late]);
});
