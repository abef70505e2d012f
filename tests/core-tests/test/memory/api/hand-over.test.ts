import { describe, expect, it } from "vitest";
import { SCRIPTS } from "../../../../../packages/core/test/scripts.ts";
import { late, lateAndMute, lost, only, pause, refused, slowReply } from "../recording-node.ts";
import { createSetup, heard } from "../test-setup.ts";

it("handing a lease over gives plain JSON with which another process continues", async () => {
  const setup = createSetup();
  const giver = await setup.run(
    setup.redlock({ owner: "me:1\nx", ttlMs: 8_000 }).acquire(["b", "a"]),
  );
  const handle = JSON.parse(JSON.stringify(giver.handOver())) as ReturnType<typeof giver.handOver>;
  expect(handle).toMatchObject({
    resources: ["a", "b"],
    token: "t1",
    owner: "me:1\nx",
    ttlMs: 8_000,
    heldSinceMs: setup.clock.wallMs(),
  });
  const taker = await setup.run(setup.redlock().restore(handle));
  expect(setup.values()).toEqual(Array(5).fill(`${taker.token}:me:1\nx`));
  expect(taker.resources).toEqual(["a", "b"]);
  expect(taker.isHeld()).toBe(true);
  expect(await setup.release(taker)).toBe("released");
});

it("a lease can be restored although a part of an emoji is left in its owner label", async () => {
  const setup = createSetup(3);
  const owner = "worker 😀".slice(0, -1);
  const giver = await setup.run(setup.redlock({ owner }).acquire("a"));
  const taker = await setup.run(setup.redlock().restore(giver.handOver()));
  expect(await setup.release(taker)).toBe("released");
});

it("after handing a lease over, the giver does not hold, extend or release it", async () => {
  const setup = createSetup();
  const giver = await setup.run(setup.redlock().acquire("a"));
  giver.handOver();
  expect(giver.isHeld()).toBe(false);
  expect(giver.remainingMs()).toBe(0);
  expect(() => giver.assertHeld()).toThrow(expect.objectContaining({ code: "LEASE_LOST" }));
  expect(giver.signal.aborted).toBe(false);
  expect(await setup.failure(giver.extend())).toMatchObject({ code: "LEASE_LOST" });
  await setup.release(giver);
  await giver[Symbol.asyncDispose]();
  await setup.clock.advance(9_000);
  expect(setup.sent("extend", "release")).toEqual([]);
  expect(setup.values()).toEqual(Array(5).fill("t1"));
  expect(setup.clock.pendingTimers).toBe(0);
  await setup.clock.advance(1_001);
});

it("a repair on a node without its script does not outlive the release by the next process", async () => {
  const setup = createSetup(3);
  for (const node of setup.nodes) Object.assign(node, { ordered: true });
  const slow = setup.node(2);
  slow.memory.execute(["SCRIPT", "FLUSH"]);
  // It knows how to extend, read and release, but not how to set keys.
  for (const { lua, kind } of SCRIPTS)
    if (kind !== "acquire") slow.memory.execute(["SCRIPT", "LOAD", lua]);
  slow.fault = (_, execute) => execute().finally(() => pause(setup.clock, 10));
  const giver = await setup.run(setup.redlock().acquire("a"));
  await setup.run(giver.extend());
  await setup.clock.advance(15);
  await setup.release(await setup.run(setup.redlock().restore(giver.handOver())));
  await setup.clock.advance(2_000);
  expect(setup.values()).toEqual([null, null, null]);
});

it("an extension is not sent to a suspected node after its lease was handed over", async () => {
  const setup = createSetup(3);
  setup.quietAfterMs = 12_000;
  const redlock = setup.redlock();
  setup.node(2).fault = lost;
  const giver = await setup.run(redlock.acquire("a"));
  for (let round = 0; round < 3; round++) await setup.run(giver.extend());
  await setup.clock.advance(600);
  setup.node(1).fault = only("extend", slowReply(setup.clock, 400));
  giver.extend().catch(() => {});
  const [handle, sent] = [giver.handOver(), setup.sent("extend").length];
  await setup.clock.advance(1_000);
  expect(setup.sent("extend")).toHaveLength(sent);
  await setup.release(await setup.run(setup.redlock().restore(handle)));
});

it("handing over a lease that is no longer held throws", async () => {
  const setup = createSetup(3);
  const released = await setup.run(setup.redlock().acquire("a"));
  await setup.release(released);
  expect(() => released.handOver()).toThrow(expect.objectContaining({ code: "LEASE_LOST" }));
  const expired = await setup.run(setup.redlock().acquire("a", { ttlMs: 100 }));
  await setup.clock.advance(100);
  expect(() => expired.handOver()).toThrow(expect.objectContaining({ code: "LEASE_LOST" }));
  const given = await setup.run(setup.redlock().acquire("a"));
  given.handOver();
  expect(() => given.handOver()).toThrow(expect.objectContaining({ code: "LEASE_LOST" }));
  await setup.clock.advance(10_001);
});

it("handing a lease over inside using lets the work end without a release", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const handle = await setup.run(redlock.using("a", (lease) => lease.handOver()));
  expect(setup.values()).toEqual(["t1", "t1", "t1"]);
  const taker = await setup.run(setup.redlock().restore(handle));
  await setup.release(taker);
});

it("after handing a lease over, its process waits for the resource like any other", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const giver = await setup.run(redlock.acquire("a"));
  const waiter = setup.watch(redlock.acquire("a"));
  const taker = await setup.run(setup.redlock().restore(giver.handOver()));
  await setup.clock.advance(1_000);
  expect(waiter.state).toBe("pending");
  await setup.release(taker);
  await setup.clock.advance(2_000);
  await setup.release(waiter.value);
});

it.each([
  ["is answered", late],
  ["is never answered", lateAndMute],
])(
  "releasing a restored lease leaves no key if the giver's acquisition arrives after it and %s",
  async (_, fault) => {
    const setup = createSetup(3);
    setup.node(2).fault = only("acquire", fault(setup.clock, 300));
    const giver = await setup.run(setup.redlock().acquire("a"));
    const taker = await setup.run(setup.redlock().restore(giver.handOver()));
    expect(await setup.release(taker)).toBe("released");
    await setup.clock.advance(300);
    expect(setup.keys()).toEqual(["node-3 lock:a=t1"]);
    await setup.clock.advance(300);
    expect(setup.keys()).toEqual([]);
  },
);

it("releasing a restored lease asks each node once if all have shown the keys, the last one late", async () => {
  const setup = createSetup(3);
  setup.node(2).fault = only("restore", slowReply(setup.clock, 300));
  const giver = await setup.run(setup.redlock().acquire("a"));
  const taker = await setup.run(setup.redlock().restore(giver.handOver()));
  await setup.clock.advance(300);
  await setup.release(taker);
  await setup.clock.advance(10_000);
  expect(setup.sent("release")).toHaveLength(3);
});

describe("restoring", () => {
  it("a restored lease takes its deadline from the q-th largest remaining TTL, less drift", async () => {
    const setup = createSetup();
    const giver = await setup.run(setup.redlock({ ttlMs: 10_000 }).acquire("a"));
    for (const [index, ms] of [1_000, 9_000, 4_000, 7_000, 2_000].entries()) {
      setup.node(index).memory.execute(["PEXPIRE", "lock:a", String(ms)]);
    }
    const taker = await setup.run(setup.redlock().restore(giver.handOver()));
    // 9000, 7000, 4000: of three votes the third lives for 4000 ms. Early answers are in node order.
    expect(taker.remainingMs()).toBeLessThanOrEqual(4_000 - 42);
    expect(taker.remainingMs()).toBeGreaterThan(0);
    await setup.release(taker);
  });

  it("a restored lease never promises more than a quorum keeps, whichever nodes answer first", async () => {
    for (const fast of [
      [0, 1, 2],
      [2, 3, 4],
      [0, 2, 4],
      [1, 3, 4],
    ]) {
      const setup = createSetup();
      const giver = await setup.run(setup.redlock().acquire("a"));
      const ttls = [1_000, 9_000, 4_000, 7_000, 2_000];
      for (const [index, ms] of ttls.entries()) {
        setup.node(index).memory.execute(["PEXPIRE", "lock:a", String(ms)]);
        if (!fast.includes(index)) setup.node(index).fault = only("restore", lost);
      }
      const taker = await setup.run(setup.redlock().restore(giver.handOver()));
      const least = Math.min(...fast.map((index) => ttls[index] ?? 0));
      expect(taker.remainingMs()).toBe(least - Math.ceil(least * 0.01) - 2);
      await setup.release(taker);
      await setup.clock.advance(1_000);
    }
  });

  it("a restored lease counts from the start of its round trip, not from the replies", async () => {
    const setup = createSetup(3);
    const giver = await setup.run(setup.redlock().acquire("a"));
    for (const node of setup.nodes) {
      node.fault = only("restore", async (_, execute) => {
        const reply = await execute();
        await new Promise<void>((resolve) => void setup.clock.after(300, resolve));
        return reply;
      });
    }
    const taker = await setup.run(setup.redlock().restore(giver.handOver()));
    expect(taker.remainingMs()).toBe(9_898 - 300);
    await setup.release(taker);
  });

  it("restoring does not trust the other machine's clock", async () => {
    const setup = createSetup(3);
    const giver = await setup.run(setup.redlock().acquire("a"));
    const handle = giver.handOver();
    setup.clock.jumpWall(-3_600_000);
    await setup.clock.advance(5_000);
    const taker = await setup.run(setup.redlock().restore(handle));
    expect(taker.remainingMs()).toBe(5_000 - 52);
    await setup.release(taker);
  });

  it("restoring rejects with LeaseLostError if fewer than q nodes still have the token", async () => {
    const setup = createSetup();
    const giver = await setup.run(setup.redlock().acquire("a"));
    const handle = giver.handOver();
    for (const node of setup.nodes.slice(0, 3)) node.memory.flush();
    const error = await setup.failure(setup.redlock().restore(handle));
    expect(error).toMatchObject({ code: "LEASE_LOST", resources: ["a"] });
    await setup.clock.advance(10_001);
  });

  it("restoring rejects with LeaseLostError if the token's keys have expired or belong to another holder", async () => {
    const setup = createSetup(3);
    const giver = await setup.run(setup.redlock().acquire("a"));
    const handle = giver.handOver();
    await setup.clock.advance(10_001);
    expect(await setup.failure(setup.redlock().restore(handle))).toMatchObject({
      code: "LEASE_LOST",
    });
    setup.occupy([0, 1, 2], 5_000, "other");
    expect(await setup.failure(setup.redlock().restore(handle))).toMatchObject({
      code: "LEASE_LOST",
    });
    await setup.clock.settle();
    expect(setup.values()).toEqual(["other", "other", "other"]);
  });

  it("restoring rejects with LeaseLostError if only one of the lease's resources is gone", async () => {
    const setup = createSetup(3);
    const giver = await setup.run(setup.redlock().acquire(["a", "b"]));
    const handle = giver.handOver();
    for (const { memory } of setup.nodes.slice(0, 2)) memory.execute(["DEL", "lock:b"]);
    expect(await setup.failure(setup.redlock().restore(handle))).toMatchObject({
      code: "LEASE_LOST",
    });
    await setup.clock.advance(10_001);
  });

  it("restoring rejects with QuorumUnreachableError if too few nodes answer, and the handle stays valid", async () => {
    const setup = createSetup();
    const giver = await setup.run(setup.redlock().acquire("a"));
    const handle = giver.handOver();
    for (const node of setup.nodes.slice(0, 3)) node.fault = refused;
    const redlock = setup.redlock();
    expect(await setup.failure(redlock.restore(handle))).toMatchObject({
      code: "QUORUM_UNREACHABLE",
    });
    for (const node of setup.nodes) node.fault = undefined;
    await setup.clock.advance(1_000);
    const taker = await setup.run(redlock.restore(handle));
    expect(taker.isHeld()).toBe(true);
    await setup.release(taker);
  });

  it("restoring distinguishes an unknown quorum from a lost one, as two hung nodes may still have the token", async () => {
    const setup = createSetup();
    const giver = await setup.run(setup.redlock().acquire("a"));
    const handle = giver.handOver();
    setup.node(2).memory.flush();
    for (const node of setup.nodes.slice(3)) node.memory.hang();
    const redlock = setup.redlock();
    expect(await setup.failure(redlock.restore(handle))).toMatchObject({
      code: "QUORUM_UNREACHABLE",
    });
    for (const node of setup.nodes.slice(3)) node.memory.resume();
    const taker = await setup.run(redlock.restore(handle));
    expect(taker.isHeld()).toBe(true);
    expect(await setup.release(taker)).toBe("released");
  });

  it.each([
    ["no ttl", {}],
    ["an undefined ttl", { ttlMs: undefined }],
  ])("restoring with %s uses the handle's own TTL", async (_, options) => {
    const setup = createSetup(3);
    const giver = await setup.run(setup.redlock({ ttlMs: 8_000 }).acquire("a"));
    const taker = await setup.run(setup.redlock().restore(giver.handOver(), options));
    await setup.clock.advance(1_000);
    await setup.run(taker.extend());
    expect(taker.remainingMs()).toBe(8_000 - 82);
    expect(setup.sent("extend")[0]?.command.at(-1)).toBe("8000");
    await setup.release(taker);
  });

  it("restoring refuses options that are no object, before anything is sent", async () => {
    const setup = createSetup(3);
    const redlock = setup.redlock();
    const giver = await setup.run(redlock.acquire("a"));
    const handle = giver.handOver();
    const error = await setup.failure(redlock.restore(handle, 5_000 as never));
    expect(error).toMatchObject({ name: "TypeError", message: expect.stringContaining("ttlMs") });
    expect(setup.sent("restore")).toEqual([]);
    await setup.release(await setup.run(redlock.restore(handle)));
  });

  it("restoring is reported as an acquisition", async () => {
    const setup = createSetup(3);
    const giver = await setup.run(setup.redlock().acquire(["b", "a"]));
    const redlock = setup.redlock();
    const acquired = heard(redlock, "acquired");
    for (const node of setup.nodes) node.fault = slowReply(setup.clock, 50);
    const taker = await setup.run(redlock.restore(giver.handOver()));
    expect(acquired).toEqual([{ resources: ["a", "b"], attempts: 1, waitedMs: 50 }]);
    await setup.release(taker);
  });

  it("a restored lease keeps the start of holding, so that maxHoldMs counts from there", async () => {
    const setup = createSetup(3);
    const giver = await setup.run(setup.redlock().acquire("a", { autoExtend: false }));
    await setup.clock.advance(4_000);
    const options = { autoExtend: true, maxHoldMs: 6_000 };
    const taker = await setup.run(setup.redlock(options).restore(giver.handOver()));
    await setup.clock.advance(1_999);
    expect(taker.signal.aborted).toBe(false);
    await setup.clock.advance(2);
    expect(taker.signal.reason).toMatchObject({ code: "HOLD_LIMIT" });
    expect(taker.isHeld()).toBe(true);
    await setup.release(taker);
  });

  it("a restored lease extends and releases like any other, under the owner's label", async () => {
    const setup = createSetup(3);
    const giver = await setup.run(setup.redlock({ owner: "first" }).acquire("a"));
    const redlock = setup.redlock({ autoExtend: true, owner: "second" });
    const taker = await setup.run(redlock.restore(giver.handOver()));
    await setup.clock.advance(30_000);
    expect(taker.isHeld()).toBe(true);
    expect(setup.values()).toEqual(["t2:first", "t2:first", "t2:first"]);
    expect(await redlock.tryAcquire("a")).toBeNull();
    expect(await setup.release(taker)).toBe("released");
  });

  it("the release of a restored lease deletes keys that live longer than the last requested TTL, also on a node that hung", async () => {
    const setup = createSetup(3);
    setup.quietAfterMs = 61_000;
    const giver = await setup.run(setup.redlock({ ttlMs: 60_000 }).acquire("a"));
    await setup.run(giver.extend(1_000));
    const taker = await setup.run(setup.redlock().restore(giver.handOver()));
    expect(taker.remainingMs()).toBeGreaterThan(50_000);
    setup.node(0).fault = refused;
    expect(await setup.release(taker)).toBe("released");
    await setup.clock.advance(20_000);
    setup.node(0).fault = undefined;
    await setup.clock.advance(39_000);
    expect(setup.keys()).toEqual([]);
  });

  const good = { resources: ["a"], token: "t1", ttlMs: 10_000, heldSinceMs: 0 };
  it.each([
    ["nothing", undefined],
    ["null", null],
    ["text", "handle"],
    ["a number", 7],
    ["an empty object", {}],
    ["no token", { ...good, token: undefined }],
    ["an empty token", { ...good, token: "" }],
    ["a token that is no text", { ...good, token: 5 }],
    ["no resources", { ...good, resources: undefined }],
    ["an empty list of resources", { ...good, resources: [] }],
    ["a resource that is no text", { ...good, resources: [1] }],
    ["no ttl", { ...good, ttlMs: undefined }],
    ["a ttl of text", { ...good, ttlMs: "10000" }],
    ["no start of holding", { ...good, heldSinceMs: undefined }],
    ["a start of holding that is no number", { ...good, heldSinceMs: Number.NaN }],
    ["an owner that is no text", { ...good, owner: 1 }],
  ])("restoring refuses %s with a TypeError before any I/O", async (_, handle) => {
    const setup = createSetup(1);
    expect(await setup.failure(setup.redlock().restore(handle as never))).toBeInstanceOf(TypeError);
    expect(setup.sent()).toEqual([]);
  });
});

it("a handle is worthless after its lease was released, even if another call waited in the receiver's process", async () => {
  const setup = createSetup(3);
  const giver = await setup.run(setup.redlock().acquire("a"));
  const handle = giver.handOver();
  const taker = setup.redlock();
  const first = await setup.run(taker.restore(handle));
  const waiting = taker.acquire("a");
  await setup.clock.settle();
  await setup.release(first);
  const next = await setup.run(waiting);
  expect(next.isHeld()).toBe(true);
  expect(await setup.failure(setup.redlock().restore(handle))).toMatchObject({
    code: "LEASE_LOST",
  });
  await setup.release(next);
});

it("a repeated step that only restores and releases does not free the next holder's lock", async () => {
  const setup = createSetup(1);
  const handle = (await setup.run(setup.redlock().acquire("a"))).handOver();
  const step = async () => (await setup.redlock().restore(handle)).release();
  setup.node(0).fault = only("release", late(setup.clock, 3_000));
  expect(await setup.run(step())).toBe("unreachable");
  setup.node(0).fault = undefined;
  expect(await setup.failure(step())).toMatchObject({ code: "LEASE_LOST" });
  const next = await setup.run(setup.redlock().acquire("a"));
  await setup.clock.advance(3_000);
  expect(await setup.failure(step())).toMatchObject({ code: "LEASE_LOST" });
  expect(await setup.release(next)).toBe("released");
});

it("with fencing, a handle is worthless after a later holder, even if its acquisition is executed once more", async () => {
  const setup = createSetup(1);
  const redlock = setup.redlock({ fencing: true });
  const first = await setup.run(redlock.acquire("a"));
  const acquisition = setup.sent("acquire")[0]!.command;
  const handle = first.handOver();
  await setup.release(await setup.run(setup.redlock({ fencing: true }).restore(handle)));
  await setup.clock.advance(10);
  const second = await setup.run(redlock.acquire("a"));
  expect(second.fencingToken).toBeGreaterThan(first.fencingToken as number);
  await setup.release(second);
  setup.node(0).memory.execute(acquisition);
  expect(setup.keys()).toHaveLength(1);
  expect(await setup.failure(redlock.restore(handle))).toMatchObject({ code: "LEASE_LOST" });
  setup.node(0).memory.flush();
});

it("with fencing, a lease can be restored even if a node has a larger token of a failed attempt", async () => {
  const setup = createSetup(3);
  const giver = await setup.run(setup.redlock({ fencing: true }).acquire("a"));
  const fence = String((giver.fencingToken as number) + 1_000);
  setup.node(0).memory.execute(["SET", "fence-4b6a:lock:a", fence]);
  const taker = await setup.run(setup.redlock({ fencing: true }).restore(giver.handOver()));
  expect(taker.fencingToken).toBe(giver.fencingToken);
  await setup.release(taker);
});
