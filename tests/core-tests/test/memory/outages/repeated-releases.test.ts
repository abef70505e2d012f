import { once } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { type Fault, lost, mute, notSent, pause, refused } from "../recording-node.ts";
import { createSetup, type TestSetup } from "../test-setup.ts";

const TTL_MS = 120_000;
const TIMEOUT_MS = 500;

const unsent: Fault = () => Promise.reject(notSent());

/** Leaves a key on the only node, whose releases meet `fault` from now on. */
const BEGINNINGS = {
  async "a release"(setup: TestSetup, fault: Fault) {
    const lease = await setup.run(openRedlock(setup).acquire("a"));
    setup.node(0).fault = fault;
    lease.release();
  },
  async "an undo"(setup: TestSetup, fault: Fault) {
    setup.node(0).fault = (sent, execute) =>
      (sent.kind === "acquire" ? mute : fault)(sent, execute);
    await setup.failure(openRedlock(setup).tryAcquire("a"));
  },
};

function openRedlock(setup: TestSetup) {
  setup.quietAfterMs = 2 * TTL_MS;
  return setup.redlock({ ttlMs: TTL_MS, nodeTimeoutMs: TIMEOUT_MS });
}

/** Lets the node meet `fault` from now on, and returns how long its key stays. */
async function measureKeyLifetime(setup: TestSetup, fault?: Fault): Promise<number> {
  const startMs = setup.clock.now;
  expect(setup.keys()).toHaveLength(1);
  setup.node(0).fault = fault;
  while (setup.keys().length > 0) await setup.clock.advance(100);
  return setup.clock.now - startMs;
}

function listPauses(setup: TestSetup): number[] {
  const times = setup.sent("release").map(({ atMs }) => atMs);
  return times.slice(1).map((atMs, index) => atMs - times[index]!);
}

describe.each(Object.entries(BEGINNINGS))("%s", (_, begin) => {
  it.each([1_000, 4_200, 16_500, 33_000, 70_000])(
    "that the driver cannot send for %i ms removes the key within an eighth of that time, or one timeout",
    async (outageMs) => {
      const setup = createSetup(1);
      await begin(setup, unsent);
      await setup.clock.advance(outageMs);
      const limitMs = Math.max(TIMEOUT_MS, outageMs / 8);
      expect(await measureKeyLifetime(setup)).toBeLessThanOrEqual(limitMs + 100);
      expect(Math.min(...listPauses(setup))).toBeGreaterThanOrEqual(TIMEOUT_MS);
    },
  );

  it("removes the key soon after a server that has hung for a long time is restarted", async () => {
    const setup = createSetup(1);
    await begin(setup, lost);
    await setup.clock.advance(30_000);
    setup.node(0).fault = unsent;
    await setup.clock.advance(5_000);
    expect(await measureKeyLifetime(setup)).toBeLessThan(5_000);
  });

  it("doubles its pauses while it fails in any other way", async () => {
    const setup = createSetup(1);
    await begin(setup, refused);
    await setup.clock.advance(16_000);
    expect(listPauses(setup)).toEqual([500, 1_000, 2_000, 4_000, 8_000]);
    await measureKeyLifetime(setup);
  });

  it("removes the key soon after a restarted server has loaded its data", async () => {
    const setup = createSetup(1);
    await begin(setup, () => Promise.reject(new Error("LOADING Redis is loading the dataset")));
    await setup.clock.advance(16_500);
    expect(await measureKeyLifetime(setup)).toBeLessThan(2_200);
  });

  it("doubles its last short pause once it fails in another way", async () => {
    const setup = createSetup(1);
    await begin(setup, unsent);
    await setup.clock.advance(3_200);
    const before = listPauses(setup).length;
    setup.node(0).fault = refused;
    await setup.clock.advance(8_000);
    expect(listPauses(setup).slice(before)).toEqual([500, 1_000, 2_000, 4_000]);
    await measureKeyLifetime(setup);
  });

  it("gets the time that a slow driver needs, even if that reports aborted commands as not sent", async () => {
    const setup = createSetup(1);
    await begin(setup, unsent);
    await setup.clock.advance(2_200);
    const slow: Fault = ({ options }, execute) =>
      new Promise((resolve, reject) => {
        options.signal.addEventListener("abort", () => reject(notSent("aborted in the queue")));
        pause(setup.clock, 2_500).then(() => options.signal.aborted || resolve(execute()));
      });
    expect(await measureKeyLifetime(setup, slow)).toBeLessThan(7_000);
  });
});

it("the lock of `once` is free soon after a restart in which its value could not be stored", async () => {
  const setup = createSetup(1);
  const work = () => {
    setup.node(0).fault = unsent;
    return "value";
  };
  await setup.failure(once(openRedlock(setup), "a", { keepMs: 1_000 }, work));
  await setup.clock.advance(16_500);
  setup.node(0).fault = undefined;
  const findLocks = () => setup.keys().filter((key) => key.includes(" lock:"));
  expect(findLocks()).toHaveLength(1);
  await setup.clock.advance(2_200);
  expect(findLocks()).toEqual([]);
  setup.node(0).memory.flush();
});

/** Releases 400 locks that the driver cannot send. With a timeout of 20 ms, that is as many as 10,000 usually are. */
async function releaseMany(): Promise<TestSetup> {
  const setup = createSetup(1);
  const redlock = setup.redlock({ nodeTimeoutMs: 20 });
  const names = Array.from({ length: 400 }, (_, index) => `order:${index}`);
  const leases = await setup.run(Promise.all(names.map((name) => redlock.acquire(name))));
  setup.node(0).fault = unsent;
  for (const lease of leases) lease.release();
  return setup;
}

it("after a short restart, many unsent releases are repeated as soon as doubling pauses allow", async () => {
  const setup = await releaseMany();
  await setup.clock.advance(70);
  setup.node(0).fault = undefined;
  await setup.clock.advance(70);
  expect(setup.keys()).toEqual([]);
});

it("a process with many unsent releases settles at 4,000 repetitions a second", async () => {
  const setup = await releaseMany();
  await setup.clock.advance(100);
  const before = setup.sent("release").length;
  await setup.clock.advance(500);
  expect(setup.sent("release").length - before).toBeLessThanOrEqual(2_000);
  setup.node(0).fault = undefined;
  await setup.clock.advance(100);
  expect(setup.keys()).toEqual([]);
});

it("a release that is never sent is not repeated after the key has expired", async () => {
  const setup = createSetup(1);
  await BEGINNINGS["a release"](setup, unsent);
  await setup.clock.advance(2 * TTL_MS);
  expect(setup.sent("release").at(-1)!.atMs).toBeLessThanOrEqual(TTL_MS);
  expect(setup.sent("release").length).toBeLessThan(45);
});
