import { getEventListeners } from "node:events";
import { expect, it } from "vitest";
import { afterMicrotasks } from "../microtasks.ts";
import { type Fault, first, late, lost, only, slowReply } from "../recording-node.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";

const listeners = (signal: AbortSignal): number => getEventListeners(signal, "abort").length;

it("an abort before the call rejects it at once with the reason, without I/O", async () => {
  const setup = createSetup();
  const reason = { why: "too late" };
  const signal = AbortSignal.abort(reason);
  const redlock = setup.redlock();
  for (const call of [
    () => redlock.acquire("a", { signal }),
    () => redlock.tryAcquire("a", { signal }),
    () => redlock.using("a", { signal }, () => 1),
    () => redlock.tryUsing("a", { signal }, () => 1),
  ]) {
    expect(await setup.failure(call())).toBe(reason);
  }
  expect(setup.sent()).toEqual([]);
  expect(setup.clock.now).toBe(0);
  expect(listeners(signal)).toBe(0);
  await setup.release(await setup.run(redlock.acquire("a")));
});

it("an abort before tryAcquire rejects it with the reason, also if this process holds the lock", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.acquire("a"));
  const signal = AbortSignal.abort("enough");
  expect(await setup.failure(redlock.tryAcquire("a", { signal }))).toBe("enough");
  await setup.release(lease);
});

it("an abort without a reason rejects with the signal's AbortError", async () => {
  const setup = createSetup();
  const error = await setup.failure(setup.redlock().acquire("a", { signal: AbortSignal.abort() }));
  expect(error).toMatchObject({ name: "AbortError" });
});

it("an abort can have undefined or null as its reason", async () => {
  const setup = createSetup();
  const caller = new AbortController();
  setup.occupy([0, 1, 2]);
  const seen = setup.watch(setup.redlock().acquire("a", { signal: caller.signal }));
  await setup.clock.advance(10);
  caller.abort(null);
  await setup.clock.settle();
  expect(seen).toMatchObject({ state: "rejected", error: null, atMs: 10 });
});

it.each<[what: string, fault: (setup: TestSetup) => Fault]>([
  ["whose nodes answer late", (setup) => late(setup.clock, 200)],
  ["whose nodes execute at once and answer late", (setup) => slowReply(setup.clock, 200)],
  ["whose nodes hang", () => lost],
])("an abort during a command %s rejects at once and leaves no key", async (_, fault) => {
  const setup = createSetup();
  for (const node of setup.nodes) node.fault = only("acquire", fault(setup));
  const caller = new AbortController();
  const reason = new Error("enough");
  const seen = setup.watch(setup.redlock().acquire("a", { signal: caller.signal }));
  await setup.clock.advance(50);
  expect(listeners(caller.signal)).toBe(1);
  caller.abort(reason);
  await setup.clock.settle();
  expect(seen).toMatchObject({ state: "rejected", atMs: 50 });
  expect(seen.error).toBe(reason);
  expect(listeners(caller.signal)).toBe(0);
  await setup.clock.advance(200);
  expect(setup.keys()).toEqual([]);
});

it("an abort by a listener of the winning attempt rejects with its reason and releases the keys", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const acquired = heard(redlock, "acquired");
  const caller = new AbortController();
  const reason = { why: "changed my mind" };
  redlock.on("attempt", ({ verdict }) => {
    if (verdict === "won") caller.abort(reason);
  });
  expect(await setup.failure(redlock.acquire("a", { signal: caller.signal }))).toBe(reason);
  await setup.clock.settle();
  expect(setup.keys()).toEqual([]);
  expect(acquired).toEqual([]);
  await setup.release(await setup.run(redlock.tryAcquire("a")));
});

it("an abort rejects at once while late votes still decide which error the call would get", async () => {
  const setup = createSetup();
  setup.occupy([0, 1]);
  for (const node of setup.nodes.slice(2))
    node.fault = only("acquire", slowReply(setup.clock, 400));
  setup.node(2).fault = only("acquire", () => Promise.reject(new Error("down")));
  const caller = new AbortController();
  const seen = setup.watch(setup.redlock().acquire("a", { signal: caller.signal }));
  await setup.clock.advance(50);
  caller.abort("stop");
  await setup.clock.settle();
  expect(seen).toMatchObject({ error: "stop", atMs: 50 });
  await setup.clock.advance(400);
  expect(setup.keys()).toEqual([]);
});

it("an abort in the pause between two attempts rejects at once", async () => {
  const setup = createSetup();
  setup.occupy([0, 1, 2], 60_000);
  const caller = new AbortController();
  const seen = setup.watch(setup.redlock().acquire("a", { signal: caller.signal }));
  await setup.clock.advance(30);
  caller.abort("stop");
  await setup.clock.settle();
  expect(seen).toMatchObject({ state: "rejected", error: "stop", atMs: 30 });
  expect(listeners(caller.signal)).toBe(0);
  expect(setup.clock.pendingTimers).toBe(0);
  expect(setup.keys()).toEqual([]);
});

it("an abort in the local queue rejects at once", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const held = await setup.run(redlock.acquire("a"));
  const caller = new AbortController();
  const seen = setup.watch(redlock.acquire("a", { signal: caller.signal }));
  await setup.clock.advance(30);
  caller.abort("stop");
  await setup.clock.settle();
  expect(seen).toMatchObject({ state: "rejected", error: "stop", atMs: 30 });
  expect(listeners(caller.signal)).toBe(0);
  expect(await setup.release(held)).toBe("released");
  expect(setup.clock.pendingTimers).toBe(0);
});

it("an abort of one shutdown signal reaches a hundred waiting calls, and Node warns of no leak", async () => {
  const setup = createSetup(3);
  setup.occupy([0, 1, 2], 60_000);
  const warnings: Error[] = [];
  const warned = (warning: Error) => void warnings.push(warning);
  process.on("warning", warned);
  const caller = new AbortController();
  const { signal } = caller;
  const redlocks = [setup.redlock(), setup.redlock()];
  const all = Array.from({ length: 100 }, (_, index) =>
    setup.watch(
      (redlocks[index % 2] ?? setup.redlock()).acquire(`r${index}`, { signal, waitMs: 0 }),
    ),
  );
  const waiting = redlocks.flatMap((redlock) =>
    Array.from({ length: 50 }, () => setup.watch(redlock.acquire("a", { signal }))),
  );
  await setup.clock.advance(10);
  expect(all.every(({ state }) => state === "resolved")).toBe(true);
  const early = setup.watch(redlocks[0]?.acquire("z", { signal }) ?? Promise.reject());
  await setup.clock.settle();
  caller.abort("stop");
  await setup.clock.settle();
  process.off("warning", warned);
  for (const seen of waiting) expect(seen).toMatchObject({ error: "stop", atMs: 10 });
  expect(warnings).toEqual([]);
  expect(listeners(signal)).toBe(0);
  for (const { value } of [...all, early]) await setup.release(value);
});

it("an abort during a restore rejects at once and leaves the handle valid", async () => {
  const setup = createSetup(3);
  const giver = await setup.run(setup.redlock().acquire("a"));
  const handle = giver.handOver();
  for (const node of setup.nodes) node.fault = lost;
  const caller = new AbortController();
  const redlock = setup.redlock();
  const seen = setup.watch(redlock.restore(handle, { signal: caller.signal }));
  await setup.clock.advance(10);
  caller.abort("stop");
  await setup.clock.settle();
  expect(seen).toMatchObject({ error: "stop", atMs: 10 });
  for (const node of setup.nodes) node.fault = undefined;
  await setup.release(await setup.run(redlock.restore(handle)));
  await setup.clock.advance(500);
});

it("an abort at any moment before a restored lease is reported rejects with its reason", async () => {
  const told: boolean[] = [];
  for (let count = 0; count < 30; count++) {
    const setup = createSetup(3);
    const handle = (await setup.run(setup.redlock().acquire("a"))).handOver();
    const redlock = setup.redlock();
    const acquired = heard(redlock, "acquired");
    const caller = new AbortController();
    // The second of three answers decides; the abort comes ever later after it.
    const decide: Fault = async (sent, execute) => {
      const reply = await late(setup.clock, 10)(sent, execute);
      afterMicrotasks(count, () => {
        told.push(acquired.length > 0);
        caller.abort("stop");
      });
      return reply;
    };
    setup.node(1).fault = only("restore", first(1, decide));
    setup.node(2).fault = only("restore", lost);
    const seen = setup.watch(redlock.restore(handle, { signal: caller.signal }));
    await setup.clock.advance(10);
    if (told[count]) expect(seen.state, `${count}`).toBe("resolved");
    else expect(seen, `${count}`).toMatchObject({ state: "rejected", error: "stop" });
    for (const node of setup.nodes) node.fault = undefined;
    await setup.clock.advance(1_000);
    await setup.release(seen.value ?? (await setup.run(redlock.restore(handle))));
  }
  // The aborts cover every moment from before the deciding answer counts until after the lease is reported.
  expect(told).toEqual(told.toSorted());
  expect(new Set(told).size).toBe(2);
});

it("an abort does not reach the release of the keys, which has its own timeout", async () => {
  const setup = createSetup();
  const caller = new AbortController();
  const seen = setup.watch(
    setup.redlock().using("a", { signal: caller.signal }, () => {
      caller.abort("stop");
      return "ended";
    }),
  );
  await setup.clock.settle();
  expect(seen.value).toBe("ended");
  expect(setup.keys()).toEqual([]);
});

it("a long-lived signal keeps no listener, however often it is used", async () => {
  const setup = createSetup(3);
  const { signal } = new AbortController();
  const redlock = setup.redlock();
  for (let round = 0; round < 50; round++) {
    await setup.run(redlock.using("a", { signal }, () => {}));
    await setup.run(redlock.tryUsing("a", { signal }, () => {}));
    await setup.release(await setup.run(redlock.acquire("a", { signal })));
  }
  setup.occupy([0, 1], 60_000);
  await setup.failure(redlock.acquire("a", { signal, waitMs: 500 }));
  await setup.run(redlock.tryAcquire("a", { signal }));
  await setup.failure(redlock.using("a", { signal, waitMs: 0 }, () => {}));
  expect(listeners(signal)).toBe(0);
});

it("an abort does not cancel commands that set keys, so that their replies are still received", async () => {
  const setup = createSetup(3);
  for (const node of setup.nodes) node.fault = only("acquire", lost);
  const caller = new AbortController();
  setup.watch(setup.redlock().acquire("a", { signal: caller.signal }));
  await setup.clock.advance(50);
  caller.abort("stop");
  await setup.clock.advance(1_000);
  for (const { options } of setup.sent("acquire")) expect(options.signal.aborted).toBe(false);
  await setup.clock.advance(10_000);
  for (const { options } of setup.sent("acquire")) expect(options.signal.aborted).toBe(true);
});
