import { describe, expect, it, onTestFinished, vi } from "vitest";
import { refused } from "../recording-node.ts";
import {
  forgetCommands,
  kindsAt,
  LIMIT_MS,
  RATION,
  suspecting,
  useUpRation,
} from "../suspicion.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";

// What a node gets while it hangs. recovered-node.test.ts has what happens when it is back.

const countAt = (setup: TestSetup, index: number, kind: string): number =>
  kindsAt(setup, index).filter((other) => other === kind).length;

/** Takes and releases a lock every 10 ms. */
async function lockFor(setup: TestSetup, durationMs: number, lock: () => Promise<unknown>) {
  for (let passedMs = 0; passedMs < durationMs; passedMs += 10) {
    await setup.run(lock());
    await setup.clock.advance(10);
  }
}

it("suspected nodes get the attempts and releases of a burst of 32 locks, and then none", async () => {
  const setup = createSetup(5);
  const redlock = await suspecting(setup, [0, 1]);
  for (let cycle = 0; cycle < 100; cycle++) await setup.run(redlock.using("a", () => {}));
  for (const index of [0, 1]) {
    expect(kindsAt(setup, index)).toEqual(Array(RATION).fill(["acquire", "release"]).flat());
  }
});

it.each([
  { nodeTimeoutMs: LIMIT_MS, everyMs: 1_000 },
  { nodeTimeoutMs: 2_000, everyMs: 2_000 },
])(
  "after its ration, a suspected node gets one attempt in $everyMs ms with a timeout of $nodeTimeoutMs ms",
  async ({ nodeTimeoutMs, everyMs }) => {
    const setup = createSetup(3);
    const redlock = await suspecting(setup, [0]);
    await useUpRation(setup, redlock);
    await lockFor(setup, 4_100, () => redlock.using("a", { nodeTimeoutMs }, () => {}));
    expect(countAt(setup, 0, "acquire")).toBe(4_000 / everyMs);
    setup.quietAfterMs += 2 * nodeTimeoutMs;
  },
);

it("in a Worker, a suspected node gets one attempt in three seconds, whose connections are freed after a timeout", async () => {
  vi.stubGlobal("WebSocketPair", class {});
  onTestFinished(() => void vi.unstubAllGlobals());
  const setup = createSetup(3);
  const redlock = await suspecting(setup, [0]);
  await lockFor(setup, 3_000 + 2 * LIMIT_MS, () => redlock.using("a", () => {}));
  expect(kindsAt(setup, 0)).toEqual(["acquire", "release", "acquire", "release"]);
  expect(setup.node(0).sent.filter(({ options }) => !options.signal.aborted)).toEqual([]);
});

it("the attempt and the release on a suspected node are aborted one timeout after the release", async () => {
  const setup = createSetup(3);
  const redlock = await suspecting(setup, [0]);
  await setup.run(redlock.using("a", () => {}));
  const listAborted = () => setup.node(0).sent.map(({ options }) => options.signal.aborted);
  await setup.clock.advance(LIMIT_MS - 1);
  expect(listAborted()).toEqual([false, false]);
  await setup.clock.advance(1);
  expect(listAborted()).toEqual([true, true]);
});

it("a suspected node gets no repeated release, and no other command while the process is idle", async () => {
  const setup = createSetup(3);
  const redlock = await suspecting(setup, [0]);
  const held = await setup.run(redlock.acquire("held", { ttlMs: 3_600_000 }));
  await setup.run(redlock.using("released", { ttlMs: 600_000 }, () => {}));
  await setup.clock.advance(601_000);
  expect(kindsAt(setup, 0)).toEqual(["acquire", "acquire", "release"]);
  await setup.release(held);
  setup.quietAfterMs = 3_600_000;
});

it("suspected nodes get the extensions of a lease only within their ration", async () => {
  const setup = createSetup(3);
  const redlock = await suspecting(setup, [0]);
  const lease = await setup.run(redlock.acquire("a", { ttlMs: 600, autoExtend: true }));
  await setup.clock.advance(30_000);
  expect(lease.isHeld()).toBe(true);
  expect(countAt(setup, 1, "extend")).toBeGreaterThan(140);
  expect(countAt(setup, 0, "extend")).toBeGreaterThan(RATION + 25);
  expect(countAt(setup, 0, "extend")).toBeLessThanOrEqual(RATION + 30);
  await setup.release(lease);
});

it("suspected nodes get every extension if the others are too few", async () => {
  const setup = createSetup(3);
  const redlock = await suspecting(setup, [0]);
  const lease = await setup.run(redlock.acquire("a", { autoExtend: false }));
  await useUpRation(setup, redlock);
  setup.node(1).fault = refused;
  for (let call = 0; call < 3; call++) await setup.failure(lease.extend());
  expect(countAt(setup, 0, "extend")).toBe(3);
  setup.node(1).fault = undefined;
  await setup.release(lease);
});

describe.each([
  { ration: "within their ration", asks: 1 },
  { ration: "without a ration", asks: 0 },
])("$ration", ({ asks }) => {
  async function start(count: number, indexes: readonly number[]) {
    const setup = createSetup(count);
    const redlock = await suspecting(setup, indexes);
    if (asks === 0) await useUpRation(setup, redlock);
    return { setup, redlock, startMs: setup.clock.monotonicMs() };
  }

  it("suspected nodes delay neither a lock, nor its release, nor `waitUntil`, nor `close`", async () => {
    const { setup, redlock, startMs } = await start(3, [0]);
    const pending: Promise<unknown>[] = [];
    await setup.run(redlock.using("a", { waitUntil: (work) => pending.push(work) }, () => {}));
    expect(pending).not.toEqual([]);
    await setup.run(Promise.all(pending));
    await setup.run(redlock.close());
    expect(setup.clock.monotonicMs()).toBe(startMs);
    expect(countAt(setup, 0, "acquire")).toBe(asks);
  });

  it("suspected nodes delay no refusal if the resource is held anyway", async () => {
    const { setup, redlock, startMs } = await start(5, [0, 1]);
    setup.occupy([2, 3, 4]);
    expect(await setup.run(redlock.tryAcquire("a"))).toBeNull();
    expect(setup.clock.monotonicMs()).toBe(startMs);
    expect(countAt(setup, 0, "acquire")).toBe(asks);
  });

  it("suspected nodes delay no attempt if the others have split the vote", async () => {
    const { setup, redlock } = await start(3, [0]);
    setup.occupy([1], 5_000);
    const attempts = heard(redlock, "attempt");
    expect(await setup.run(redlock.tryAcquire("a"))).toBeNull();
    expect(attempts.length).toBeGreaterThan(0);
    for (const { elapsedMs } of attempts) expect(elapsedMs).toBeLessThan(LIMIT_MS / 2);
    expect(countAt(setup, 0, "acquire")).toBe(asks * attempts.length);
  });

  it("suspected nodes decide in the same attempt if the others are not enough", async () => {
    const { setup, redlock } = await start(5, [0, 1]);
    for (const index of [0, 1]) setup.node(index).fault = undefined;
    for (const index of [3, 4]) setup.node(index).fault = refused;
    const attempts = heard(redlock, "attempt");
    const lease = await setup.run(redlock.acquire("a", { waitMs: 0 }));
    expect(attempts).toHaveLength(1);
    expect(countAt(setup, 0, "acquire")).toBe(1);
    const grants = lease.votes.filter(({ outcome }) => outcome === "granted");
    expect(grants.map(({ node }) => node)).toEqual(["node-1", "node-2", "node-3"]);
    for (const index of [3, 4]) setup.node(index).fault = undefined;
    await setup.release(lease);
  });

  it("suspected nodes are named as such in the votes, and are not reported again", async () => {
    const { setup, redlock } = await start(3, [0]);
    const failures = heard(redlock, "nodeFailed");
    const lease = await setup.run(redlock.acquire("a"));
    await setup.clock.advance(2 * LIMIT_MS);
    expect(lease.votes.find(({ node }) => node === "node-1")).toMatchObject({
      outcome: "failed",
      reason: "skipped",
      cause: expect.objectContaining({ message: expect.stringMatching(/^suspected/) }),
    });
    expect(failures).toEqual([]);
    await setup.release(lease);
  });
});

it("a release that has waited for a suspected node is repeated there", async () => {
  const setup = createSetup(3);
  const redlock = await suspecting(setup, [0]);
  // Without a majority of answers, the attempt and its undo need the suspected node.
  setup.node(1).fault = refused;
  await setup.failure(redlock.acquire("a", { waitMs: 0 }));
  setup.node(1).fault = undefined;
  await setup.clock.advance(LIMIT_MS);
  forgetCommands(setup);
  await setup.clock.advance(1_000);
  expect(countAt(setup, 0, "release")).toBeGreaterThan(1);
});

it("`close` aborts the commands for a suspected node, which could keep the process alive", async () => {
  const setup = createSetup(3);
  const redlock = await suspecting(setup, [0]);
  await setup.run(redlock.using("a", () => {}));
  await setup.run(redlock.close());
  expect(kindsAt(setup, 0)).toEqual(["acquire", "release"]);
  expect(setup.node(0).sent.filter(({ options }) => !options.signal.aborted)).toEqual([]);
  expect(setup.clock.pendingTimers).toBe(0);
});
