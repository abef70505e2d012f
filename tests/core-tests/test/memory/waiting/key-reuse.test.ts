import type { CallOptions } from "@redlatch/core";
import { expect, it } from "vitest";
import { mute } from "../recording-node.ts";
import { createSetup, heard } from "../test-setup.ts";

it("the next call in a process reuses the keys of the previous one, whose release only checks them", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const acquired = heard(redlock, "acquired");
  const first = await setup.run(redlock.acquire("a"));
  const waiting = redlock.acquire("a");
  await setup.clock.advance(10);
  const before = setup.sent().length;
  expect(await setup.release(first)).toBe("released");
  const second = await setup.run(waiting);
  expect(setup.sent()).toHaveLength(before + 5);
  expect(setup.sent("check")).toHaveLength(5);
  expect([second.token, second.isHeld(), first.isHeld()]).toEqual([first.token, true, false]);
  // No new keys: no later deadline.
  expect(second.deadline).toBe(first.deadline);
  expect(acquired.map(({ attempts }) => attempts)).toEqual([1, 0]);
  expect(await setup.release(second)).toBe("released");
  expect(setup.keys()).toEqual([]);
});

it("the next call in a process is not harmed by what the previous one still does with its lease", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const first = await setup.run(redlock.acquire("a"));
  const waiting = redlock.acquire("a");
  await setup.clock.settle();
  await setup.release(first);
  const second = await setup.run(waiting);
  await setup.release(first);
  expect(await setup.failure(first.extend())).toMatchObject({ code: "LEASE_LOST" });
  expect(() => first.handOver()).toThrow("released");
  expect(setup.keys()).toHaveLength(5);
  await setup.run(second.extend());
  await setup.release(second);
});

it("the next call in a process keeps the keys if a listener releases the previous lease once more", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const first = await setup.run(redlock.acquire("a"));
  const waiting = redlock.acquire("a");
  const outcomes: Promise<string>[] = [];
  const unsubscribe = redlock.on("released", () => {
    unsubscribe();
    outcomes.push(first.release());
  });
  await setup.release(first);
  const second = await setup.run(waiting);
  expect(await Promise.all(outcomes)).toEqual(["released"]);
  expect(setup.keys()).toHaveLength(5);
  await setup.release(second);
});

it.each<[what: string, first: CallOptions, next: CallOptions]>([
  ["another label", { owner: "one" }, { owner: "two" }],
  ["another TTL", {}, { ttlMs: 20_000 }],
  ["a fencing token", { fencing: true }, { fencing: true }],
  ["other timeouts", {}, { nodeTimeoutMs: 70 }],
  ["another host to keep its work", {}, { waitUntil: () => {} }],
])("the next call in a process sets its own keys for %s", async (_, options, nextOptions) => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const first = await setup.run(redlock.acquire("a", options));
  const waiting = redlock.acquire("a", nextOptions);
  await setup.clock.settle();
  await setup.release(first);
  const second = await setup.run(waiting);
  expect(second.token).not.toBe(first.token);
  await setup.release(second);
});

it("the next call in a process waits for minHoldMs, even if only the release specified it", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const first = await setup.run(redlock.acquire("a"));
  const startedMs = setup.clock.monotonicMs();
  const waiting = redlock.acquire("a");
  await setup.clock.settle();
  await setup.run(first.release({ minHoldMs: 2_000 }));
  const second = await setup.run(waiting);
  expect(setup.clock.monotonicMs() - startedMs).toBeGreaterThanOrEqual(2_000);
  await setup.release(second);
});

it.each<[what: string, giver: CallOptions]>([
  ["label", { owner: "giver" }],
  ["fencing token", { fencing: true }],
])("the next call in a process does not take over the %s of a restored lease", async (_, giver) => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const given = await setup.run(setup.redlock(giver).acquire("a"));
  const first = await setup.run(redlock.restore(given.handOver()));
  const waiting = redlock.acquire("a");
  await setup.clock.settle();
  await setup.release(first);
  const second = await setup.run(waiting);
  const { holder } = await setup.run(redlock.inspect("a"));
  expect([holder?.owner, second.fencingToken]).toEqual([undefined, undefined]);
  await setup.release(second);
});

it("the next call in a process sets its own keys if little is left of the lease", async () => {
  const setup = createSetup();
  const redlock = setup.redlock({ ttlMs: 200 });
  const first = await setup.run(redlock.acquire("a"));
  const waiting = redlock.acquire("a");
  await setup.clock.advance(30);
  await setup.release(first);
  const second = await setup.run(waiting);
  expect(second.remainingMs()).toBeGreaterThan(190);
  await setup.release(second);
});

it.each([
  ["and told", undefined],
  ["without an answer", mute],
])(
  "the next call in a process leaves no key for longer than its TTL if the previous lease was extended %s",
  async (_, fault) => {
    const setup = createSetup();
    const redlock = setup.redlock();
    const first = await setup.run(redlock.acquire("a"));
    for (const node of setup.nodes) node.fault = fault;
    const extended = setup.watch(first.extend(3_600_000));
    await setup.clock.advance(2_100);
    expect(extended.state).not.toBe("pending");
    for (const node of setup.nodes) node.fault = undefined;
    await setup.run(first.extend(10_000));
    const waiting = redlock.acquire("a");
    await setup.clock.settle();
    await setup.release(first);
    const second = await setup.run(waiting);
    const ttls = setup.nodes.map(({ memory }) => memory.execute(["PTTL", "lock:a"]));
    expect(Math.max(...(ttls as number[]))).toBeLessThanOrEqual(10_000);
    await setup.release(second);
  },
);

it("the next call in a process sets its own keys if it needs more or fewer resources", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const both = await setup.run(redlock.acquire(["a", "b"]));
  const waiting = redlock.acquire("a");
  await setup.clock.settle();
  await setup.release(both);
  expect(setup.values("lock:b")).toEqual([null, null, null, null, null]);
  const one = await setup.run(waiting);
  const more = redlock.acquire(["a", "b"]);
  await setup.clock.settle();
  await setup.release(one);
  const last = await setup.run(more);
  expect(setup.values("lock:b")).toEqual(setup.nodes.map(() => last.token));
  await setup.release(last);
});

it("the next call in a process gives the keys back if its caller stops waiting at that very moment", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const caller = new AbortController();
  const first = await setup.run(redlock.acquire("a"));
  const next = setup.watch(redlock.acquire("a", { signal: caller.signal }));
  await setup.clock.settle();
  const released = first.release();
  caller.abort("enough");
  await setup.run(released);
  await setup.clock.settle();
  expect(next).toMatchObject({ state: "rejected", error: "enough" });
  expect(setup.keys()).toEqual([]);
});

it("a call that already competes goes on, past a lease that tryAcquire got", async () => {
  const setup = createSetup();
  setup.occupy([0, 1, 2], 3_000);
  const redlock = setup.redlock({ retryDelayMs: 1_000 });
  const waiter = setup.watch(redlock.acquire("a", { waitMs: 60_000 }));
  await setup.clock.settle();
  for (const node of setup.nodes) node.memory.flush();
  const lease = await setup.run(redlock.tryAcquire("a"));
  await setup.release(lease);
  expect([waiter.state, setup.keys()]).toEqual(["pending", []]);
  await setup.clock.advance(20_000);
  await setup.release(waiter.value);
});

it("acquire gets a lease that lasts, even if the process was busy after the previous lease left it its keys", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 500 });
  const first = await setup.run(redlock.acquire("a"));
  const waiting = redlock.acquire("a");
  await setup.clock.settle();
  first.release();
  setup.clock.freeze(600);
  const second = await setup.run(waiting);
  expect(second.isHeld()).toBe(true);
  expect(second.remainingMs()).toBeGreaterThan(400);
  await setup.release(second);
});

it("acquire asks the nodes if the keys that it was to reuse have expired", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 500 });
  const first = await setup.run(redlock.acquire("a"));
  const order: string[] = [];
  const work = (name: string) => redlock.using("a", () => void order.push(name));
  const waiting = [work("second"), work("third")];
  await setup.clock.settle();
  const attempts = heard(redlock, "attempt");
  first.release();
  setup.clock.freeze(600);
  await setup.run(Promise.all(waiting));
  expect(order).toEqual(["second", "third"]);
  // They do not compete with each other.
  expect(attempts.map(({ verdict }) => verdict)).not.toContain("lost");
});
