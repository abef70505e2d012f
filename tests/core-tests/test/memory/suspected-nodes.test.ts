import { forget, once, type Redlock } from "@redlatch/core";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { first, late, lost, mute, slowReply } from "./recording-node.ts";
import { createSetup, heard, type TestSetup } from "./test-setup.ts";

const LIMIT_MS = 50;

/** A client whose nodes with these indexes have been silent until they are suspected. */
async function suspecting(setup: TestSetup, indexes: readonly number[]): Promise<Redlock> {
  const redlock = setup.redlock({ nodeTimeoutMs: LIMIT_MS });
  for (const index of indexes) setup.node(index).fault = () => new Promise(() => {});
  for (let cycle = 0; cycle < 2; cycle++) {
    const lease = await setup.run(redlock.acquire("warm-up", { waitMs: 0 }));
    await setup.release(lease);
    await setup.clock.advance(2 * LIMIT_MS);
  }
  return redlock;
}

const acquisitionsAt = (setup: TestSetup, index: number): number =>
  setup.node(index).sent.filter(({ kind }) => kind === "acquire").length;

it("suspected nodes are left out of attempts after three missing replies in a row, and of the releases of those attempts", async () => {
  const setup = createSetup(5);
  const redlock = await suspecting(setup, [0, 1]);
  await setup.clock.advance(11_000);
  for (const index of [0, 1]) setup.node(index).sent.length = 0;
  const lease = await setup.run(redlock.acquire("a"));
  expect(lease.votes.filter(({ outcome }) => outcome === "granted")).toHaveLength(3);
  await setup.release(lease);
  for (const index of [0, 1]) {
    // Whether it is back is all that it is asked.
    expect(setup.node(index).sent.map(({ kind }) => kind)).toEqual(["look"]);
  }
});

it.each([
  { what: "four times a second", ends: true, times: 4 },
  { what: "once a second while the driver keeps the question", ends: false, times: 1 },
])(
  "suspected nodes are asked $what whether they are back, however many attempts there are",
  async ({ ends, times }) => {
    const setup = createSetup(3);
    const redlock = await suspecting(setup, [0]);
    await setup.clock.advance(11_000);
    setup.node(0).sent.length = 0;
    if (ends) setup.node(0).fault = () => Promise.reject(new Error("hung"));
    for (let cycle = 0; cycle < 100; cycle++) {
      await setup.release(await setup.run(redlock.acquire("a")));
      await setup.clock.advance(10);
    }
    expect(setup.node(0).sent.length).toBeGreaterThanOrEqual(times);
    expect(setup.node(0).sent.length).toBeLessThanOrEqual(times + 1);
  },
);

it("suspected nodes are asked with a signal that ends the question after the node's timeout", async () => {
  const setup = createSetup(3);
  const redlock = await suspecting(setup, [0]);
  await setup.clock.advance(11_000);
  setup.node(0).sent.length = 0;
  await setup.release(await setup.run(redlock.acquire("a")));
  const [probe] = setup.node(0).sent;
  expect(probe?.options.signal.aborted).toBe(false);
  await setup.clock.advance(500);
  expect(probe?.options.signal.aborted).toBe(true);
});

it("suspected nodes take part again once they have answered, which an event reports", async () => {
  const setup = createSetup(3);
  const redlock = await suspecting(setup, [0]);
  const [recovered, failed] = [heard(redlock, "nodeRecovered"), heard(redlock, "nodeFailed")];
  setup.node(0).fault = undefined;
  await setup.clock.advance(250);
  await setup.release(await setup.run(redlock.acquire("a")));
  await setup.clock.settle();
  expect(recovered).toEqual([{ node: "node-1" }]);
  // Not by the vote of the attempt that had left it out either.
  expect(failed).toEqual([]);
  const before = acquisitionsAt(setup, 0);
  await setup.release(await setup.run(redlock.acquire("a")));
  expect(acquisitionsAt(setup, 0)).toBe(before + 1);
});

it("suspected nodes are asked in the same round trip if the others are not enough", async () => {
  const setup = createSetup(5);
  const redlock = await suspecting(setup, [0, 1]);
  for (const index of [0, 1]) setup.node(index).fault = undefined;
  for (const index of [3, 4]) setup.node(index).fault = () => Promise.reject(new Error("refused"));
  const attempts = heard(redlock, "attempt");
  const lease = await setup.run(redlock.acquire("a", { waitMs: 0 }));
  expect(attempts).toHaveLength(1);
  expect(
    lease.votes.filter(({ outcome }) => outcome === "granted").map(({ node }) => node),
  ).toEqual(["node-1", "node-2", "node-3"]);
  for (const index of [3, 4]) setup.node(index).fault = undefined;
  await setup.release(lease);
});

it("suspected nodes are not asked if the resource is held anyway", async () => {
  const setup = createSetup(5);
  const redlock = await suspecting(setup, [0, 1]);
  setup.occupy([2, 3, 4]);
  const before = acquisitionsAt(setup, 0);
  expect(await setup.run(redlock.tryAcquire("a"))).toBeNull();
  expect(acquisitionsAt(setup, 0)).toBe(before);
});

it("suspected nodes are not asked if the others have split the vote", async () => {
  const setup = createSetup(3);
  const redlock = await suspecting(setup, [0]);
  setup.occupy([1], 5_000);
  const before = acquisitionsAt(setup, 0);
  const attempts = heard(redlock, "attempt");
  expect(await setup.run(redlock.tryAcquire("a"))).toBeNull();
  expect(attempts.length).toBeGreaterThan(0);
  for (const { elapsedMs } of attempts) expect(elapsedMs).toBeLessThan(LIMIT_MS / 2);
  expect(acquisitionsAt(setup, 0)).toBe(before);
});

it("suspected nodes are named as such in the votes", async () => {
  const setup = createSetup(3);
  const redlock = await suspecting(setup, [0]);
  const lease = await setup.run(redlock.acquire("a"));
  await setup.clock.settle();
  const vote = lease.votes.find(({ node }) => node === "node-1");
  expect(vote).toMatchObject({
    outcome: "failed",
    cause: expect.objectContaining({ message: expect.stringMatching(/^suspected/) }),
  });
  await setup.release(lease);
});

it("suspected nodes get no extensions of a lease until they are back", async () => {
  const setup = createSetup(3);
  const redlock = await suspecting(setup, [0]);
  const extensions = () => setup.node(0).sent.filter(({ kind }) => kind === "extend").length;
  const lease = await setup.run(redlock.acquire("a", { ttlMs: 1_000, autoExtend: true }));
  await setup.clock.advance(60_000);
  expect(lease.isHeld()).toBe(true);
  expect(extensions()).toBe(0);
  setup.node(0).fault = undefined;
  await setup.release(await setup.run(redlock.acquire("b")));
  await setup.clock.advance(3_000);
  expect(extensions()).toBeGreaterThan(3);
  expect(setup.keys()).toHaveLength(3);
  await setup.release(lease);
});

it("suspected nodes get every extension if the others are too few", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ nodeTimeoutMs: LIMIT_MS });
  const lease = await setup.run(redlock.acquire("a", { ttlMs: 10_000, autoExtend: true }));
  for (const index of [0, 1]) setup.node(index).fault = () => new Promise(() => {});
  // One a second from a third of the TTL on: three that make the nodes suspected, and three more.
  await setup.clock.advance(9_000);
  expect(setup.node(0).sent.filter(({ kind }) => kind === "extend").length).toBe(6);
  for (const index of [0, 1]) setup.node(index).fault = undefined;
  await setup.clock.advance(20_000);
  expect(lease.isHeld()).toBe(true);
  await setup.release(lease);
});

describe("a suspected node that has recovered", () => {
  async function recover() {
    const setup = createSetup(3);
    const redlock = await suspecting(setup, [0]);
    await setup.clock.advance(60_000);
    const node = setup.node(0);
    node.sent.length = 0;
    node.fault = slowReply(setup.clock, 10);
    return { setup, redlock, node };
  }

  it("gets all locks of a burst after one probe", async () => {
    const { setup, redlock, node } = await recover();
    const leases = await setup.run(
      Promise.all(["a", "b", "c"].map((name) => redlock.acquire(name))),
    );
    await setup.clock.advance(20);
    expect(setup.keys()).toHaveLength(9);
    expect(node.sent).toHaveLength(4);
    for (const lease of leases) await setup.release(lease);
  });

  it("gets each lock from its own request in a Worker", async () => {
    vi.stubGlobal("WebSocketPair", class {});
    onTestFinished(() => void vi.unstubAllGlobals());
    const setup = createSetup(3);
    const redlock = await suspecting(setup, [0]);
    await setup.run(redlock.using("warm-up", () => {}));
    await setup.clock.advance(60_000);
    setup.node(0).fault = slowReply(setup.clock, 10);
    const leases = await setup.run(Promise.all(["a", "b"].map((name) => redlock.acquire(name))));
    await setup.clock.advance(20);
    expect(setup.keys()).toHaveLength(5);
    await setup.clock.advance(1_000);
    expect(setup.keys()).toHaveLength(6);
    for (const lease of leases) await setup.release(lease);
  });

  it("gets the lock even if the first probe is lost", async () => {
    const { setup, redlock, node } = await recover();
    node.fault = first(1, lost);
    const lease = await setup.run(redlock.acquire("a"));
    await setup.clock.advance(1_000);
    expect(setup.keys()).toHaveLength(3);
    await setup.release(lease);
  });

  it("gets the lock if it answers late that it does not know the probe's script", async () => {
    const { setup, redlock, node } = await recover();
    node.memory.flushScripts();
    node.fault = first(1, late(setup.clock, 500));
    const lease = await setup.run(redlock.acquire("a"));
    await setup.clock.advance(500);
    expect(setup.keys()).toHaveLength(3);
    await setup.release(lease);
  });

  it("gets the lock although a competitor has its key for a moment", async () => {
    const { setup, redlock } = await recover();
    setup.occupy([0], 30);
    const lease = await setup.run(redlock.acquire("a"));
    await setup.clock.advance(100);
    expect(setup.keys()).toHaveLength(3);
    await setup.release(lease);
  });

  it("gets the keys that stay for minHoldMs, even if the work has ended before its answer", async () => {
    const { setup, redlock } = await recover();
    await setup.run(redlock.using("a", { minHoldMs: 5_000 }, () => {}));
    await setup.clock.advance(4_900);
    expect(setup.keys()).toHaveLength(3);
    await setup.clock.advance(200);
  });

  it("gets the result of once, even if the work has ended before its answer", async () => {
    const { setup, redlock } = await recover();
    await setup.run(once(redlock, "a", { keepMs: 1_000 }, () => "paid"));
    await setup.clock.advance(100);
    expect(setup.keys()).toEqual(Array(3).fill(expect.stringContaining("paid")));
    await setup.clock.advance(10_000);
  });

  it("gets no result of once that the majority has refused", async () => {
    const { setup, redlock, node } = await recover();
    const work = async () => {
      node.fault = lost;
      for (const { memory } of setup.nodes) memory.execute(["DEL", "lock:once:a"]);
      await forget(setup.redlock({ nodeTimeoutMs: LIMIT_MS }), "a");
      node.fault = undefined;
      return "stale";
    };
    const error = await setup.failure(once(redlock, "a", { keepMs: 1_000 }, work));
    await setup.clock.advance(100);
    expect(error).toMatchObject({ code: "RESULT_NOT_STORED" });
    expect(setup.keys().join()).not.toContain("stale");
    await setup.clock.advance(2 * 86_400_000);
  });

  it("gets no keys for minHoldMs long after the release, when somebody may have removed the lock", async () => {
    const { setup, redlock, node } = await recover();
    node.fault = first(1, lost);
    await setup.run(redlock.using("a", { minHoldMs: 5_000 }, () => {}));
    await setup.clock.advance(6_000);
    expect(node.sent.map(({ kind }) => kind)).toEqual(["look"]);
  });

  it("gets no lock that has ended before its answer", async () => {
    const { setup, redlock, node } = await recover();
    node.fault = slowReply(setup.clock, 500);
    redlock.on("lost", () => {});
    await setup.release(await setup.run(redlock.acquire("released")));
    await setup.run(redlock.acquire("expired", { ttlMs: 200, autoExtend: false }));
    await setup.clock.advance(2_000);
    expect(node.sent.map(({ kind }) => kind)).toEqual(["look"]);
  });

  it.each([
    { when: "before its last confirmed TTL ends", pauseMs: 100 },
    { when: "after its last confirmed TTL", pauseMs: 15_000 },
  ])("gets an extension that has skipped it $when", async ({ pauseMs }) => {
    const setup = createSetup(3);
    const redlock = setup.redlock({ nodeTimeoutMs: LIMIT_MS });
    const lease = await setup.run(redlock.acquire("a", { autoExtend: false }));
    setup.node(0).fault = first(3, mute);
    for (let timeouts = 0; timeouts < 3; timeouts++) await setup.run(lease.extend(20_000));
    await setup.clock.advance(pauseMs);
    await setup.run(lease.extend(60_000));
    await setup.clock.advance(55_000);
    expect(setup.keys()).toHaveLength(3);
    await setup.release(lease);
  });
});

describe("a suspected node that still hangs", () => {
  it("delays no invocation that comes a minute after the last one", async () => {
    const setup = createSetup(3);
    const redlock = await suspecting(setup, [0]);
    for (let invocation = 0; invocation < 3; invocation++) {
      await setup.clock.advance(60_000);
      setup.node(0).sent.length = 0;
      const startMs = setup.clock.monotonicMs();
      const pending: Promise<unknown>[] = [];
      await setup.run(redlock.using("a", { waitUntil: (work) => pending.push(work) }, () => {}));
      await setup.run(Promise.all(pending));
      expect(setup.clock.monotonicMs()).toBe(startMs);
      expect(setup.node(0).sent).toHaveLength(1);
    }
  });

  it("gets a probe every eight seconds while twenty locks are held for ten minutes", async () => {
    const setup = createSetup(3);
    const redlock = await suspecting(setup, [0]);
    await setup.clock.advance(60_000);
    setup.node(0).sent.length = 0;
    const names = Array.from({ length: 20 }, (_, index) => `${index}`);
    const leases = await setup.run(
      Promise.all(names.map((name) => redlock.acquire(name, { ttlMs: 3_600_000 }))),
    );
    await setup.clock.advance(600_000);
    expect(setup.node(0).sent).toHaveLength(3 + 600 / 8);
    for (const lease of leases) await setup.release(lease);
  });
});
