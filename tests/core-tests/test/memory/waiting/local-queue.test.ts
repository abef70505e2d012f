import type { Lease } from "@redlatch/core";
import { expect, it } from "vitest";
import { lost } from "../recording-node.ts";
import { createSetup, heard } from "../test-setup.ts";

it("tasks that share one Redlock exclude each other", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  let inside = 0;
  let most = 0;
  const work = async () => {
    most = Math.max(most, ++inside);
    await new Promise<void>((resolve) => void setup.clock.after(10, resolve));
    inside--;
  };
  await setup.run(Promise.all(Array.from({ length: 20 }, () => redlock.using("a", work))));
  expect(most).toBe(1);
});

it("tasks that share one Redlock get the lock in the order of their calls", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const order: number[] = [];
  const all = Array.from({ length: 20 }, (_, index) =>
    redlock.using("a", async () => {
      order.push(index);
    }),
  );
  await setup.run(Promise.all(all));
  expect(order).toEqual(Array.from({ length: 20 }, (_, index) => index));
});

it("tasks that share one Redlock send one competitor per resource to the nodes", async () => {
  const setup = createSetup();
  setup.occupy([0, 1, 2], 500);
  const redlock = setup.redlock();
  const all = Array.from({ length: 10 }, () => redlock.using("a", async () => {}));
  await setup.clock.settle();
  // One attempt, and one that brings its ticket.
  expect(setup.sent("acquire")).toHaveLength(2 * 5);
  await setup.run(Promise.all(all));
});

it("tasks that share one Redlock pass the lock on without a pause", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  await setup.run(Promise.all([1, 2, 3].map(() => redlock.using("a", async () => {}))));
  expect(setup.clock.now).toBe(0);
});

it("tasks that share one Redlock do not wait for each other on different resources", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const leases = await setup.run(Promise.all(["a", "b", "c"].map((name) => redlock.acquire(name))));
  expect(setup.clock.now).toBe(0);
  for (const lease of leases) await setup.release(lease);
});

it("tasks that share one Redlock limit their hand-overs in a row, so that another process gets its turn", async () => {
  const setup = createSetup();
  const redlock = setup.redlock({ retryDelayMs: 100, waitMs: 60_000 });
  const stranger = setup.redlock({ retryDelayMs: 100 });
  const times: number[] = [];
  const all = Array.from({ length: 200 }, () =>
    redlock.using("a", async () => {
      times.push(setup.clock.now);
      await new Promise<void>((resolve) => void setup.clock.after(100, resolve));
    }),
  );
  const outsider = setup.watch(stranger.using("a", async () => setup.clock.now));
  await setup.run(Promise.all(all));
  expect(outsider.state).toBe("resolved");
  expect(outsider.value).toBeLessThan(times[3] ?? 0);
});

it("a call for several resources waits for all of them at once, without deadlock", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const pairs = [
    ["a", "b"],
    ["b", "a"],
    ["b", "c"],
    ["c", "a"],
    ["a", "b", "c"],
  ];
  const done = pairs.flatMap((pair) => [1, 2, 3].map(() => redlock.using(pair, async () => {})));
  await setup.run(Promise.all(done));
  expect(setup.clock.now).toBe(0);
});

it("calls for several resources exclude overlapping sets and let others pass", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const held = await setup.run(redlock.acquire(["a", "b"]));
  const overlapping = setup.watch(redlock.acquire(["b", "c"]));
  const others = ["c", "d"].map((name) => setup.watch(redlock.acquire(name)));
  await setup.clock.settle();
  expect(others.map(({ state }) => state)).toEqual(["resolved", "resolved"]);
  await setup.release(held);
  expect(overlapping.state).toBe("pending");
  for (const { value } of others) await setup.release(value);
  await setup.clock.settle();
  expect(overlapping.state).toBe("resolved");
  await setup.release(overlapping.value);
});

it("a call that gives up waiting for several resources frees those behind it", async () => {
  const setup = createSetup();
  setup.occupy([0, 1, 2, 3, 4], 250, "other");
  const redlock = setup.redlock();
  const one = setup.watch(redlock.acquire("a", { waitMs: 100 }));
  const both = setup.watch(redlock.acquire(["a", "b"]));
  await setup.clock.advance(99);
  expect(setup.sent().flatMap(({ command }) => command)).not.toContain("lock:b");
  await setup.clock.advance(1_000);
  expect(one.error).toMatchObject({ code: "RESOURCE_HELD", resources: ["a"] });
  expect(both.state).toBe("resolved");
  await setup.release(both.value);
});

it("a call whose time in the local queue runs out learns how long the holder's lease lasts, and its label", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const held = await setup.run(redlock.acquire("a", { owner: "worker-1" }));
  const before = setup.sent().length;
  const waiter = setup.watch(redlock.acquire("a", { waitMs: 1_000 }));
  await setup.clock.advance(1_000);
  expect(waiter.error).toMatchObject({
    code: "RESOURCE_HELD",
    resources: ["a"],
    owner: "worker-1",
    remainingMs: 8_898,
  });
  expect(waiter.atMs).toBe(1_000);
  expect(setup.sent()).toHaveLength(before);
  await setup.release(held);
});

it("a call whose time in the local queue runs out learns of the holder that the first call found", async () => {
  const setup = createSetup();
  setup.occupy([0, 1, 2], 60_000, "o1:them");
  const redlock = setup.redlock();
  const head = setup.watch(redlock.acquire("a", { waitMs: 5_000 }));
  const waiter = setup.watch(redlock.acquire("a", { waitMs: 1_000 }));
  await setup.clock.advance(1_000);
  expect(waiter.error).toMatchObject({ code: "RESOURCE_HELD", owner: "them", resources: ["a"] });
  expect((waiter.error as { remainingMs: number }).remainingMs).toBeGreaterThan(50_000);
  await setup.clock.advance(5_000);
  expect(head.error).toMatchObject({ code: "RESOURCE_HELD" });
});

it("a call whose time in the local queue runs out learns that the first call found no quorum", async () => {
  const setup = createSetup();
  for (const node of setup.nodes) node.memory.kill();
  const redlock = setup.redlock();
  const head = setup.watch(redlock.acquire("a", { waitMs: 5_000 }));
  const waiter = setup.watch(redlock.acquire("a", { waitMs: 1_000 }));
  await setup.clock.advance(1_000);
  expect(waiter.error).toMatchObject({ code: "QUORUM_UNREACHABLE", resources: ["a"] });
  await setup.clock.advance(5_000);
  expect(head.error).toMatchObject({ code: "QUORUM_UNREACHABLE" });
});

it("a call whose time in the local queue runs out is told of its own resources, not of those of the first call", async () => {
  const setup = createSetup();
  for (const node of setup.nodes) node.memory.kill();
  const redlock = setup.redlock();
  const head = setup.watch(redlock.acquire(["a", "b"], { waitMs: 2_000 }));
  const waiter = setup.watch(redlock.acquire(["b", "c"], { waitMs: 1_000 }));
  await setup.clock.advance(1_000);
  expect(waiter.error).toMatchObject({ resources: ["b", "c"] });
  await setup.clock.advance(2_000);
  expect(head.state).toBe("rejected");
});

it("a call with waitMs 0 learns at once how long the local holder's lease lasts", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const held = await setup.run(redlock.acquire("a"));
  const error = await setup.failure(redlock.acquire("a", { waitMs: 0 }));
  expect(error).toMatchObject({ code: "RESOURCE_HELD", remainingMs: 9_898 });
  expect(setup.clock.now).toBe(0);
  await setup.release(held);
});

it("a call in the local queue gets its answer within its own time, even if the nodes hang for the first call", async () => {
  const setup = createSetup();
  for (const node of setup.nodes) node.fault = lost;
  const redlock = setup.redlock();
  const head = setup.watch(redlock.acquire("a", { waitMs: 3_000 }));
  const waiter = setup.watch(redlock.acquire("a", { waitMs: 200 }));
  await setup.clock.advance(200);
  expect(waiter).toMatchObject({ state: "rejected", atMs: 200 });
  for (const node of setup.nodes) node.fault = undefined;
  await setup.clock.advance(20_000);
  if (head.state === "resolved") await setup.run((head.value as Lease).release());
});

it("the local queue moves on when the first call gives up", async () => {
  const setup = createSetup();
  setup.occupy([0, 1, 2], 700);
  const redlock = setup.redlock({ retryDelayMs: 100 });
  const head = setup.watch(redlock.acquire("a", { waitMs: 250 }));
  const next = setup.watch(redlock.acquire("a"));
  await setup.clock.advance(2_000);
  expect(head.state).toBe("rejected");
  expect(next.state).toBe("resolved");
  await setup.release(next.value);
});

it("the local queue moves on when a lease is lost instead of released", async () => {
  const setup = createSetup();
  const redlock = setup.redlock({ ttlMs: 1_000, autoExtend: false });
  const lease = await setup.run(redlock.acquire("a"));
  const next = setup.watch(redlock.acquire("a"));
  await setup.clock.advance(987);
  expect(next.state).toBe("pending");
  await setup.clock.advance(500);
  expect(lease.isHeld()).toBe(false);
  expect(next.state).toBe("resolved");
  await setup.release(next.value);
});

it("the local queue moves on when a call in the middle aborts", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const caller = new AbortController();
  const held = await setup.run(redlock.acquire("a"));
  const middle = setup.watch(redlock.acquire("a", { signal: caller.signal }));
  const next = setup.watch(redlock.acquire("a"));
  caller.abort(new Error("enough"));
  await setup.release(held);
  await setup.clock.settle();
  expect(middle.error).toMatchObject({ message: "enough" });
  expect(next).toMatchObject({ state: "resolved", atMs: 0 });
  await setup.release(next.value);
});

it("the local queue moves on when work throws", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const failing = setup.watch(
    redlock.using("a", async () => {
      throw new Error("work failed");
    }),
  );
  const next = setup.watch(redlock.using("a", async () => "next"));
  await setup.clock.settle();
  expect(failing.error).toMatchObject({ message: "work failed" });
  expect(next.value).toBe("next");
});

it("the local queue moves on to a call with other keys only after the release has reached a majority", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const acquired = heard(redlock, "acquired");
  const lease = await setup.run(redlock.acquire("a"));
  for (const node of setup.nodes) {
    node.fault = async ({ kind }, execute) => {
      if (kind === "release") await new Promise<void>((go) => void setup.clock.after(40, go));
      return execute();
    };
  }
  const next = setup.watch(redlock.acquire("a", { owner: "another" }));
  await setup.release(lease);
  await setup.clock.settle();
  expect(next).toMatchObject({ state: "resolved", atMs: 40 });
  expect(acquired).toMatchObject([
    { attempts: 1, waitedMs: 0 },
    { attempts: 1, waitedMs: 40 },
  ]);
  await setup.release(next.value);
});
