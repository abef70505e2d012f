import { type Lease, Semaphore } from "@redlatch/core";
import { expect, it } from "vitest";
import { afterMicrotasks } from "../../microtasks.ts";
import { lost, only, slowReply, unread } from "../../recording-node.ts";
import { createSetup, heard, type TestSetup } from "../../test-setup.ts";

/** Three nodes with one connection to each. */
function orderedSetup(): TestSetup {
  const setup = createSetup(3);
  for (const node of setup.nodes) Object.assign(node, { ordered: true });
  return setup;
}

/** The process computes for so long; then its event loop runs timers first, as loops do. */
function compute(setup: TestSetup, ms: number): void {
  setup.clock.freeze(ms);
  while ((setup.clock.nextTimerAtMs ?? Infinity) < setup.clock.now) setup.clock.runNext();
}

/** Twice the process computes for more than half of the TTL; in between it sends an extension. */
async function computeTwice(setup: TestSetup): Promise<{ read(): void }> {
  const sockets = unread();
  for (const node of setup.nodes) node.fault = only("extend", sockets.fault);
  compute(setup, 1_100);
  await setup.clock.settle();
  expect(setup.sent("extend")).toHaveLength(3);
  compute(setup, 1_100);
  return sockets;
}

const TTL = { ttlMs: 2_000 };

it("a lease whose deadline passes is still extended by replies that have arrived but are unread", async () => {
  const setup = orderedSetup();
  const redlock = setup.redlock(TTL);
  const losses = heard(redlock, "lost");
  const lease = await setup.run(redlock.acquire("a"));
  const sockets = await computeTwice(setup);
  sockets.read();
  await setup.clock.advance(0);
  expect(lease.isHeld()).toBe(true);
  // It has sent the next extension without waiting for the replies.
  expect(lease.remainingMs()).toBe(2_000 - 22);
  expect([losses, lease.signal.aborted]).toEqual([[], false]);
  for (const node of setup.nodes) node.fault = undefined;
  await setup.clock.advance(5_000);
  expect(lease.isHeld()).toBe(true);
  await setup.release(lease);
});

it.each([false, true])(
  "a lease with unread replies at its deadline is released, not lost, if the work of `using` ends just then (keepLostKeys: %s)",
  async (keepLostKeys) => {
    const setup = orderedSetup();
    const redlock = setup.redlock({ ...TTL, keepLostKeys });
    const [losses, released] = [heard(redlock, "lost"), heard(redlock, "released")];
    let held: Lease | undefined;
    let finish = (): void => {};
    const using = redlock.using("a", (lease) => {
      held = lease;
      return new Promise<string>((resolve) => {
        finish = () => resolve("done");
      });
    });
    await setup.clock.settle();
    const sockets = await computeTwice(setup);
    finish();
    await setup.clock.settle();
    sockets.read();
    await setup.clock.settle();
    // It has been given back, whatever is read now.
    expect(held?.isHeld()).toBe(false);
    expect(await setup.run(using)).toBe("done");
    expect(losses).toEqual([]);
    expect(released).toMatchObject([{ resources: ["a"], outcome: "released" }]);
  },
);

it("a lease with unread replies at its deadline is not lost because another task of the process asks for the lock", async () => {
  const setup = orderedSetup();
  const redlock = setup.redlock(TTL);
  const lease = await setup.run(redlock.acquire("a"));
  const sockets = await computeTwice(setup);
  const trying = setup.watch(redlock.tryAcquire("a"));
  const acquiring = setup.watch(redlock.acquire(["a", "b"], { waitMs: 100 }));
  await new Promise<void>((resolve) => afterMicrotasks(20, resolve));
  expect([trying.state, trying.value]).toEqual(["resolved", null]);
  sockets.read();
  await setup.clock.advance(100);
  expect(acquiring.error).toMatchObject({ code: "RESOURCE_HELD" });
  expect([lease.isHeld(), lease.signal.aborted]).toEqual([true, false]);
  await setup.release(lease);
});

it("a permit with unread replies at its deadline is not lost because another task of the process asks for one", async () => {
  const setup = orderedSetup();
  const semaphore = new Semaphore(setup.redlock(TTL), "a", 1);
  const lease = await setup.run(semaphore.acquire());
  const sockets = await computeTwice(setup);
  const trying = semaphore.tryAcquire();
  await new Promise<void>((resolve) => afterMicrotasks(20, resolve));
  sockets.read();
  expect(await setup.run(trying)).toBeNull();
  expect([lease.isHeld(), lease.signal.aborted]).toEqual([true, false]);
  await setup.release(lease);
});

it("a lease with unread replies at its deadline is not lost because a late reply to the extension before them is read first", async () => {
  const setup = orderedSetup();
  const lease = await setup.run(
    setup.redlock({ ...TTL, nodeTimeoutMs: 1_000 }).acquire("a", { autoExtend: false }),
  );
  const [late, sockets] = [unread(), unread()];
  setup.node(2).fault = only("extend", late.fault);
  await setup.run(lease.extend());
  await setup.clock.advance(900);
  for (const index of [0, 1]) setup.node(index).fault = only("extend", sockets.fault);
  const extending = setup.watch(lease.extend());
  await setup.clock.settle();
  compute(setup, 1_100);
  late.read();
  await new Promise<void>((resolve) => afterMicrotasks(20, resolve));
  sockets.read();
  await setup.clock.settle();
  expect([extending.state, lease.isHeld()]).toEqual(["resolved", true]);
  await setup.release(lease);
});

it.each([1, 2, 3])(
  "a lease outlasts work that blocks for 55 percent of the TTL and reads its sockets every %i steps",
  async (every) => {
    const setup = orderedSetup();
    const lease = await setup.run(setup.redlock(TTL).acquire("a"));
    const sockets = unread();
    for (const node of setup.nodes) node.fault = only("extend", sockets.fault);
    for (let step = 1; step <= 12; step++) {
      compute(setup, 1_100);
      await setup.clock.settle();
      if (step % every === 0) sockets.read();
      await setup.clock.settle();
    }
    sockets.read();
    await setup.clock.settle();
    expect([lease.signal.aborted, lease.isHeld()]).toEqual([false, true]);
    for (const node of setup.nodes) node.fault = undefined;
    sockets.read();
    await setup.release(lease);
  },
);

it("a lease whose deadline passes is lost if there are no unread replies", async () => {
  const setup = orderedSetup();
  const lease = await setup.run(setup.redlock(TTL).acquire("a"));
  await computeTwice(setup);
  await setup.clock.advance(0);
  expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST" });
  expect(lease.isHeld()).toBe(false);
});

it("a lease whose deadline passes is lost for good if its holder asks before the replies are read", async () => {
  const setup = orderedSetup();
  const lease = await setup.run(setup.redlock(TTL).acquire("a"));
  const sockets = await computeTwice(setup);
  expect(lease.isHeld()).toBe(false);
  sockets.read();
  await setup.clock.advance(0);
  expect(lease.isHeld()).toBe(false);
  await setup.clock.settle();
});

it("a lease whose deadline passes is lost in spite of unread replies if the acquisition may have been delivered twice", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock(TTL).acquire("a"));
  const sockets = await computeTwice(setup);
  sockets.read();
  await setup.clock.advance(0);
  expect(lease.isHeld()).toBe(false);
});

it("a lease whose deadline passes is lost in spite of unread replies if a key may have been set again meanwhile", async () => {
  const setup = orderedSetup();
  setup.node(2).fault = only("acquire", () => new Promise(() => {}));
  const lease = await setup.run(setup.redlock(TTL).acquire("a"));
  setup.node(1).memory.flush();
  setup.node(2).memory.execute(["SET", "lock:a", "t1", "PX", "5000"]);
  const sockets = await computeTwice(setup);
  sockets.read();
  await setup.clock.advance(0);
  expect(lease.isHeld()).toBe(false);
  await setup.clock.advance(10_000);
});

it("a lease whose deadline passes is lost in spite of unread replies if a late acquisition set a key again", async () => {
  const setup = orderedSetup();
  const network = delayThirdNode(setup);
  const lease = await setup.run(setup.redlock(TTL).acquire("a"));
  await loseMajority(setup);
  network.deliverAll();
  await setup.clock.settle();
  expect(lease.isHeld()).toBe(false);
  await setup.clock.advance(10_000);
});

it("a lease is lost in spite of unread replies if the first copy of a rejected acquisition set a key again", async () => {
  const setup = orderedSetup();
  Object.assign(setup.node(2), { atMostOnce: false });
  const network = delayThirdNode(setup);
  const delay = setup.node(2).fault!;
  setup.node(2).fault = async (sent, execute) => {
    const reply = await delay(sent, execute);
    if (sent.kind === "acquire") throw new Error("OOM command not allowed");
    return reply;
  };
  const lease = await setup.run(setup.redlock(TTL).acquire("a"));
  await loseMajority(setup);
  network.deliverAll();
  await setup.clock.settle();
  expect(lease.isHeld()).toBe(false);
  await setup.clock.advance(10_000);
});

it("a lease whose key a late acquisition set again is lost even if it sends another extension before it reads the replies", async () => {
  const setup = orderedSetup();
  const network = delayThirdNode(setup);
  const lease = await setup.run(setup.redlock(TTL).acquire("a"));
  await loseMajority(setup);
  network.deliverFirst();
  await new Promise<void>((resolve) => afterMicrotasks(20, resolve));
  expect(setup.values()).toEqual(["t1", null, "t1"]);
  compute(setup, 0);
  expect(setup.sent("extend")).toHaveLength(6);
  network.deliverAll();
  await setup.clock.settle();
  expect(lease.isHeld()).toBe(false);
  await setup.clock.advance(10_000);
});

it("a lease with unread replies at its deadline is lost if a key may have been set again and the work of `using` ends just then", async () => {
  const setup = orderedSetup();
  const network = delayThirdNode(setup);
  const { promise: work, resolve: finish } = Promise.withResolvers<void>();
  const using = setup.redlock(TTL).using("a", () => work);
  await setup.clock.settle();
  await loseMajority(setup);
  finish();
  await new Promise<void>((resolve) => afterMicrotasks(20, resolve));
  expect(setup.sent("release")).toHaveLength(3);
  network.deliverAll();
  expect(await setup.failure(using)).toMatchObject({ code: "LEASE_LOST" });
  await setup.clock.advance(10_000);
});

/** Holds back the commands for the third node, in their order. Call it before the acquisition, which is sent immediately. */
function delayThirdNode(setup: TestSetup): { deliverFirst(): void; deliverAll(): void } {
  const underWay: (() => void)[] = [];
  setup.node(2).fault = async (_, execute) => {
    await new Promise<void>((resolve) => underWay.push(resolve));
    return execute();
  };
  return {
    deliverFirst: () => underWay.shift()?.(),
    deliverAll() {
      setup.node(2).fault = undefined;
      for (const arrive of underWay) arrive();
    },
  };
}

/**
 * An extension reaches only the first node, and then the process computes past its deadline. Another client could now
 * lock the other two nodes, and release them again.
 */
async function loseMajority(setup: TestSetup): Promise<void> {
  expect(setup.values()).toEqual(["t1", "t1", null]);
  setup.node(1).fault = only("extend", lost);
  compute(setup, 1_100);
  await setup.clock.settle();
  setup.clock.freeze(1_100);
  expect(setup.values()).toEqual(["t1", null, null]);
}

it("close finds a lease with unread replies at its deadline: aborts its signal, and waits for it", async () => {
  const setup = orderedSetup();
  const redlock = setup.redlock(TTL);
  const lease = await setup.run(redlock.acquire("a"));
  const sockets = await computeTwice(setup);
  const closing = setup.watch(redlock.close({ waitForLeases: true }));
  sockets.read();
  await setup.clock.advance(0);
  expect([lease.isHeld(), lease.signal.aborted, closing.state]).toEqual([true, true, "pending"]);
  await setup.release(lease);
  await setup.clock.settle();
  expect(closing.state).toBe("resolved");
});

it("after close, unread replies to a manual extension do not start an automatic one", async () => {
  const setup = orderedSetup();
  const redlock = setup.redlock({ ttlMs: 3_000 });
  const lease = await setup.run(redlock.acquire("a"));
  const sockets = unread();
  for (const node of setup.nodes) node.fault = only("extend", sockets.fault);
  await setup.clock.advance(950);
  const manual = setup.watch(lease.extend());
  await setup.clock.advance(60);
  compute(setup, 2_500);
  const sent = setup.sent("extend").length;
  const closed = setup.watch(redlock.close());
  // The close begins before this process comes to its sockets.
  await new Promise<void>((resolve) => afterMicrotasks(20, resolve));
  sockets.read();
  await setup.clock.settle();
  expect([manual.state, closed.state]).toEqual(["resolved", "resolved"]);
  expect(setup.sent("extend")).toHaveLength(sent);
  await setup.release(lease);
});

it("a node that has granted late counts again for the unread replies of a later extension", async () => {
  const setup = orderedSetup();
  setup.node(2).fault = slowReply(setup.clock, 20);
  const lease = await setup.run(setup.redlock(TTL).acquire("a"));
  await setup.run(lease.extend());
  await setup.clock.advance(100);
  for (const { sent } of setup.nodes) sent.length = 0;
  setup.node(0).memory.flush();
  const sockets = await computeTwice(setup);
  sockets.read();
  await setup.clock.advance(0);
  expect(lease.isHeld()).toBe(true);
  for (const node of setup.nodes) node.fault = undefined;
  await setup.release(lease);
});
