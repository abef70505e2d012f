import { expect, it } from "vitest";
import { first, late, lost, mute, only, refused, slowReply } from "../../recording-node.ts";
import { createSetup, heard } from "../../test-setup.ts";

it("an extension is sent during the call, so that blocking work after it cannot delay it", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock().acquire("a"));
  const extension = lease.extend();
  expect(setup.sent("extend")).toHaveLength(3);
  await setup.run(extension);
  await setup.release(lease);
});

it("an extension moves the deadline to ttl - drift from its start, and raises the TTL of every key", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock({ autoExtend: false }).acquire("a"));
  const startMs = lease.deadline - 9_898;
  await setup.clock.advance(4_000);
  await setup.run(lease.extend());
  expect(lease.deadline).toBe(startMs + 4_000 + 9_898);
  expect(setup.node(0).memory.dump()["lock:a"]?.remainingMs).toBe(10_000);
  expect(setup.sent("extend")).toHaveLength(5);
  await setup.release(lease);
});

it("an extension to another TTL sets the TTL for later extensions", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock().acquire("a"));
  await setup.run(lease.extend(30_000));
  expect(lease.remainingMs()).toBe(30_000 - 302);
  await setup.clock.advance(1_000);
  await setup.run(lease.extend());
  expect(lease.remainingMs()).toBe(30_000 - 302);
  await setup.release(lease);
});

it("an extension by addMs adds to the remaining time", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock({ driftFactor: 0 }).acquire("a"));
  expect(lease.remainingMs()).toBe(9_998);
  await setup.run(lease.extend({ addMs: 5_000 }));
  expect(lease.remainingMs()).toBeGreaterThanOrEqual(9_998 + 5_000);
  expect(lease.remainingMs()).toBeLessThan(9_998 + 5_000 + 3);
  await setup.release(lease);
});

it.each([
  [30_000, 5_000, 0.01],
  [10_000, 100, 0.01],
  [3_600_000, 1, 0.01],
  [1_000, 1, 0.5],
])(
  "an extension of a TTL of %d by addMs %d with drift %d moves the deadline by no less",
  async (ttlMs, addMs, driftFactor) => {
    const setup = createSetup(3);
    const lease = await setup.run(setup.redlock({ ttlMs, driftFactor }).acquire("a"));
    const before = lease.deadline;
    await setup.run(lease.extend({ addMs }));
    expect(lease.deadline - before).toBeGreaterThanOrEqual(addMs);
    expect(lease.deadline - before).toBeLessThan(addMs + 5);
    await setup.release(lease);
  },
);

it("two simultaneous extensions by addMs add twice, one after the other", async () => {
  const setup = createSetup(3);
  for (const node of setup.nodes) node.fault = only("extend", slowReply(setup.clock, 10));
  const lease = await setup.run(setup.redlock({ driftFactor: 0 }).acquire("a"));
  await setup.run(Promise.all([lease.extend({ addMs: 5_000 }), lease.extend({ addMs: 5_000 })]));
  expect(lease.remainingMs()).toBeGreaterThan(9_998 + 10_000 - 30);
  expect(lease.remainingMs()).toBeLessThanOrEqual(9_998 + 10_000 + 4);
  await setup.release(lease);
  await setup.clock.advance(10);
});

it("an extension that executes late takes nothing from a longer one that came before it", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock({ ttlMs: 10_000, autoExtend: false }).acquire("a"));
  setup.node(0).fault = only("extend", first(1, late(setup.clock, 5_000)));
  await setup.run(lease.extend(2_000));
  await setup.run(lease.extend(60_000));
  await setup.clock.advance(6_000);
  expect(setup.node(0).memory.dump()["lock:a"]?.remainingMs).toBe(54_000);
  expect(setup.node(1).memory.dump()["lock:a"]?.remainingMs).toBe(54_000);
  await setup.release(lease);
});

it("an extension whose replies are lost leaves the deadline where it was, and can be tried again", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  const { deadline } = lease;
  for (const node of setup.nodes) node.fault = only("extend", mute);
  expect(await setup.failure(lease.extend(60_000))).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  expect(lease.deadline).toBe(deadline);
  expect(lease.isHeld()).toBe(true);
  expect(lease.signal.aborted).toBe(false);
  for (const node of setup.nodes) node.fault = undefined;
  await setup.run(lease.extend(20_000));
  expect(lease.deadline).toBeGreaterThan(deadline);
  await setup.release(lease);
  setup.quietAfterMs = 70_000;
});

it("a lease does not outlive its keys after an extension to a shorter TTL whose replies are lost", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock({ ttlMs: 10_000 }).acquire("a"));
  for (const node of setup.nodes) node.fault = only("extend", mute);
  await setup.failure(lease.extend(100));
  expect(lease.remainingMs()).toBeGreaterThan(7_000);
  for (const { memory } of setup.nodes) {
    expect(memory.dump()["lock:a"]?.remainingMs).toBeGreaterThan(lease.remainingMs());
  }
  await setup.release(lease);
});

it("an extension that ends after the deadline is a loss, whatever the nodes answer", async () => {
  const setup = createSetup();
  const redlock = setup.redlock({ ttlMs: 1_000, nodeTimeoutMs: 500, autoExtend: false });
  const lease = await setup.run(redlock.acquire("a"));
  await setup.clock.advance(900);
  for (const node of setup.nodes) node.fault = only("extend", slowReply(setup.clock, 200));
  const error = await setup.failure(lease.extend());
  expect(error).toMatchObject({ code: "LEASE_LOST" });
  expect(setup.clock.now).toBe(988);
  expect(lease.isHeld()).toBe(false);
  await setup.clock.advance(300);
  expect(lease.isHeld()).toBe(false);
  expect(setup.keys()).toEqual([]);
});

it("an extension after the deadline is a loss without a command", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock({ ttlMs: 1_000, autoExtend: false }).acquire("a"));
  await setup.clock.advance(988);
  const error = await setup.failure(lease.extend());
  expect(error).toMatchObject({ code: "LEASE_LOST", resources: ["a"] });
  expect(setup.sent("extend")).toEqual([]);
});

it("an extension of a released lease is refused", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  await setup.release(lease);
  expect(await setup.failure(lease.extend())).toMatchObject({ code: "LEASE_LOST" });
  expect(setup.sent("extend")).toEqual([]);
});

it("an extension needs only a quorum", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  setup.node(0).memory.hang();
  setup.node(1).memory.kill();
  await setup.clock.advance(1_000);
  await setup.run(lease.extend());
  expect(setup.clock.now).toBe(1_000);
  expect(lease.remainingMs()).toBe(9_898);
  setup.node(0).memory.resume();
  setup.node(1).memory.restart({ persistence: "all" });
  await setup.release(lease);
  await setup.clock.settle();
});

it.each([
  [9, RangeError],
  [0.5, RangeError],
  [-1, RangeError],
  [Number.NaN, RangeError],
  [Infinity, RangeError],
  ["10s", TypeError],
  [null, TypeError],
  [{ addMs: 0 }, RangeError],
  [{ addMs: -5 }, RangeError],
  [{ addMs: 1.5 }, RangeError],
  [{ addMs: Number.NaN }, RangeError],
  [{ addMs: "5" }, TypeError],
  [{ addMs: null }, TypeError],
  [{}, TypeError],
  [{ ttl: 5_000 }, TypeError],
])("an extension by %j is refused before any I/O", async (by, type) => {
  const setup = createSetup(1);
  const lease = await setup.run(setup.redlock().acquire("a"));
  const error = await setup.failure(lease.extend(by as never));
  await setup.release(lease);
  expect(error).toBeInstanceOf(type);
  expect((error as Error).message).toMatch(/(ttlMs|addMs) must be .*got/);
  expect(setup.sent("extend")).toEqual([]);
});

it.each(["the machine has slept", "its clock was set forward"])(
  "automatic extension saves a lease if %s for most of its TTL",
  async (what) => {
    const setup = createSetup(3);
    const lease = await setup.run(setup.redlock().acquire("a"));
    if (what === "the machine has slept") setup.suspend(8_000);
    else setup.clock.jumpWall(8_000);
    expect(lease.remainingMs()).toBe(1_898);
    await setup.clock.advance(20_000);
    expect(lease.isHeld()).toBe(true);
    expect(setup.sent("extend").length).toBeLessThanOrEqual(3 * 7);
    await setup.release(lease);
  },
);

it("a repair puts the key back on a node that lost it, after the extension has succeeded", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  await setup.clock.advance(2_000);
  setup.node(1).memory.flush();
  await setup.run(lease.extend());
  await setup.clock.settle();
  expect(setup.values()).toEqual(["t1", "t1", "t1", "t1", "t1"]);
  const remainingMs = setup.node(1).memory.dump()["lock:a"]?.remainingMs ?? 0;
  expect(remainingMs).toBeLessThanOrEqual(10_000);
  expect(remainingMs).toBeGreaterThanOrEqual(lease.remainingMs() - 1);
  await setup.release(lease);
});

it("a repair also reaches a node that answers after the verdict", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  setup.node(1).memory.flush();
  setup.node(1).fault = only("extend", slowReply(setup.clock, 100));
  await setup.run(lease.extend());
  expect(setup.clock.now).toBe(0);
  await setup.clock.advance(100);
  expect(setup.values()[1]).toBe("t1");
  await setup.release(lease);
});

it("a repair does not touch a node on which another client holds the key", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  setup.node(1).memory.flush();
  setup.occupy([1], 5_000, "other");
  await setup.run(lease.extend());
  await setup.clock.settle();
  expect(setup.values()[1]).toBe("other");
  expect(setup.sent("acquire")).toHaveLength(5);
  await setup.release(lease);
});

it("a repair never saves a lease: if three of five nodes are flushed, it is lost and nothing is repaired", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const losses = heard(redlock, "lost");
  const lease = await setup.run(redlock.acquire("a"));
  for (const node of setup.nodes.slice(0, 3)) node.memory.flush();
  expect(await setup.failure(lease.extend())).toMatchObject({ code: "LEASE_LOST" });
  expect(lease.isHeld()).toBe(false);
  expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST" });
  expect(losses).toHaveLength(1);
  expect(setup.sent("acquire")).toHaveLength(5);
  await setup.clock.settle();
  expect(setup.keys()).toEqual([]);
  const next = await setup.run(setup.redlock().acquire("a", { waitMs: 0 }));
  await setup.release(next);
});

it("a repair waits for the verdict, and does not happen while that is unknown", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  setup.node(0).memory.flush();
  setup.node(1).memory.flush();
  for (const node of setup.nodes.slice(2)) node.fault = only("extend", lost);
  expect(await setup.failure(lease.extend())).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  await setup.clock.settle();
  expect(setup.values().slice(0, 2)).toEqual([null, null]);
  expect(lease.isHeld()).toBe(true);
  await setup.release(lease);
  await setup.clock.settle();
});

it("a repair that executes late is released with the lease", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  setup.node(1).memory.flush();
  setup.node(1).fault = only("acquire", late(setup.clock, 3_000));
  await setup.run(lease.extend());
  await setup.release(lease);
  await setup.clock.advance(3_000);
  expect(setup.keys()).toEqual([]);
});

it("a repair restores all keys of a lease", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock().acquire(["a", "b"]));
  setup.node(1).memory.execute(["DEL", "lock:b"]);
  await setup.run(lease.extend());
  await setup.clock.settle();
  expect(setup.values("lock:b")).toEqual(["t1", "t1", "t1"]);
  await setup.release(lease);
});

it("a lock that was stolen on a majority is lost at the next extension, and the other holder keeps its keys", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  setup.occupy([0, 1, 2], 5_000, "other");
  expect(await setup.failure(lease.extend())).toMatchObject({ code: "LEASE_LOST" });
  await setup.clock.settle();
  expect(setup.values()).toEqual(["other", "other", "other", null, null]);
});

it("a release is sent after an extension that is still in flight on its node", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock().acquire("a"));
  setup.node(0).fault = only("extend", late(setup.clock, 200));
  const extension = setup.watch(lease.extend());
  await setup.clock.settle();
  const outcome = setup.watch(lease.release());
  await setup.clock.settle();
  expect(outcome).toMatchObject({ state: "resolved", value: "released", atMs: 0 });
  expect(setup.node(0).sent.map(({ kind }) => kind)).toEqual(["acquire", "extend"]);
  await setup.clock.advance(200);
  expect(setup.node(0).sent.map(({ kind }) => kind)).toEqual(["acquire", "extend", "release"]);
  expect(extension.state).not.toBe("pending");
  expect(setup.keys()).toEqual([]);
});

it("a release waits for an extension in flight for one node timeout at most", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock({ nodeTimeoutMs: 300 }).acquire("a"));
  for (const node of setup.nodes) node.fault = only("extend", lost);
  setup.watch(lease.extend());
  await setup.clock.advance(100);
  const outcome = setup.watch(lease.release());
  await setup.clock.advance(1_000);
  expect(outcome.state).toBe("resolved");
  expect(outcome.atMs).toBeLessThanOrEqual(400);
  expect(setup.keys()).toEqual([]);
});

it("the release of an expired lease resolves with `expired` and reports no error", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock({ ttlMs: 1_000, autoExtend: false }).acquire("a"));
  await setup.clock.advance(2_000);
  expect(await setup.release(lease)).toBe("expired");
});

it("the release of a lease that another client took over leaves that client's keys", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  for (const node of setup.nodes) node.memory.flush();
  setup.occupy([0, 1, 2, 3, 4], 5_000, "other");
  expect(await setup.release(lease)).toBe("expired");
  expect(setup.values()).toEqual(Array(5).fill("other"));
});

it("a release that is requested twice is sent once and gives the same answer", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  const outcomes = await setup.run(Promise.all([lease.release(), lease.release()]));
  expect(outcomes).toEqual(["released", "released"]);
  expect(await setup.release(lease)).toBe("released");
  expect(setup.sent("release")).toHaveLength(5);
});

it("a release ends the lease at once, before any reply", async () => {
  const setup = createSetup();
  const lease = await setup.run(setup.redlock().acquire("a"));
  const outcome = setup.watch(lease.release());
  expect(lease.isHeld()).toBe(false);
  expect(lease.remainingMs()).toBe(0);
  expect(() => lease.assertHeld()).toThrow(/"a".*released/);
  await setup.clock.settle();
  expect(outcome.value).toBe("released");
  expect(lease.signal.aborted).toBe(false);
});

it("a release resolves with `unreachable` if no node answers", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock().acquire("a"));
  for (const node of setup.nodes) node.fault = refused;
  expect(await setup.release(lease)).toBe("unreachable");
  for (const node of setup.nodes) node.fault = undefined;
  await setup.clock.advance(500);
  expect(setup.keys()).toEqual([]);
});

it("an extension by addMs changes the TTL neither of the next extension nor of automatic ones", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock({ ttlMs: 3_000, autoExtend: false }).acquire("a"));
  await setup.clock.advance(2_800);
  await setup.run(lease.extend({ addMs: 100 }));
  expect(lease.remainingMs()).toBeLessThan(300);
  await setup.run(lease.extend());
  expect(lease.remainingMs()).toBe(3_000 - 32);
  await setup.release(lease);
});

it("a handle has the TTL that was requested, without added time", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock({ ttlMs: 3_000 }).acquire("a"));
  await setup.run(lease.extend({ addMs: 1_000 }));
  const handle = lease.handOver();
  expect(handle.ttlMs).toBe(3_000);
  await setup.release(await setup.run(setup.redlock().restore(handle)));
});
