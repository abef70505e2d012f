import {
  type Clock,
  type Lease,
  once,
  ReadWriteLock,
  type Redlock,
  Semaphore,
} from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { createSetup } from "../../test-setup.ts";

type Run = (redlock: Redlock, work: (lease: Lease) => unknown) => Promise<unknown>;

const lock: Run = (redlock, work) => redlock.using("a", work);
const permit: Run = (redlock, work) => new Semaphore(redlock, "a", 1).using(work);
const write: Run = (redlock, work) => new ReadWriteLock(redlock, "a").write.using(work);
const read: Run = (redlock, work) => new ReadWriteLock(redlock, "a").read.using(work);
const runOnce: Run = (redlock, work) => once(redlock, "a", { keepMs: 100 }, work);

/** Starts work that runs until `finish`, and steps the holder's clock past its deadline. The nodes keep their time. */
async function stepDuringWork(run: Run, { nodes = 3, keepLostKeys = false } = {}) {
  const setup = createSetup(nodes);
  let stepMs = 0;
  const clock: Clock = {
    monotonicMs: () => setup.clock.monotonicMs(),
    wallMs: () => setup.clock.wallMs() + stepMs,
    after: (...args) => setup.clock.after(...args),
  };
  const redlock = setup.redlock({ clock, keepLostKeys });
  let lease!: Lease;
  let finish!: () => void;
  const done = run(redlock, (held) => {
    lease = held;
    return new Promise<void>((resolve) => {
      finish = resolve;
    });
  }).catch(() => {});
  await setup.clock.advance(100);
  stepMs = 30_000;
  await setup.clock.advance(1_000);
  const endWork = () => {
    finish();
    return setup.run(done);
  };
  return { setup, redlock, lease, endWork };
}

describe.each([1, 3])("on %i nodes", (nodes) => {
  it.each<[string, Run, Run]>([
    ["using", lock, lock],
    ["tryUsing", (redlock, work) => redlock.tryUsing("a", work), lock],
    ["a permit", permit, permit],
    ["a writer", write, read],
    ["a reader", read, write],
  ])(
    "after a step of the clock, others wait until the work of %s returns",
    async (_, run, next) => {
      const { setup, lease, endWork } = await stepDuringWork(run, { nodes });
      expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST" });
      const waiting = next(setup.redlock(), () => {});
      const seen = setup.watch(waiting);
      await setup.clock.advance(4_000);
      expect(seen.state).toBe("pending");
      expect(setup.sent("extend")).toEqual([]);
      await endWork();
      await setup.run(waiting, 500);
    },
  );

  it("after a step of the clock, other callers of once get the result of the work that still runs", async () => {
    const { setup, endWork } = await stepDuringWork(runOnce, { nodes });
    let runs = 0;
    const waiting = runOnce(setup.redlock(), () => void runs++);
    await setup.clock.advance(4_000);
    await endWork();
    await setup.run(waiting);
    expect(runs).toBe(0);
    await setup.clock.advance(60_000);
  });
});

it("the keys of work that never stops expire after their TTL", async () => {
  const { setup, endWork } = await stepDuringWork(lock);
  await setup.clock.advance(8_800);
  expect(setup.values()).toEqual(["t1", "t1", "t1"]);
  await setup.clock.advance(200);
  expect(setup.values()).toEqual([null, null, null]);
  await endWork();
});

it("the next task of the same process asks the nodes at the loss, and gets the lock when the work returns", async () => {
  const { setup, redlock, endWork } = await stepDuringWork(lock);
  const next = lock(redlock, () => {});
  const seen = setup.watch(next);
  await setup.clock.advance(1_000);
  expect(setup.sent("acquire").length).toBeGreaterThan(3);
  expect(seen.state).toBe("pending");
  await endWork();
  await setup.run(next, 500);
});

it("lease.release() deletes the keys while the work runs", async () => {
  const { setup, lease, endWork } = await stepDuringWork(lock);
  await setup.release(lease);
  expect(setup.values()).toEqual([null, null, null]);
  await endWork();
});

it("the keys of a lease from acquire are deleted at its loss", async () => {
  const hold: Run = async (redlock, work) => work(await redlock.acquire("a"));
  const { setup, endWork } = await stepDuringWork(hold);
  expect(setup.values()).toEqual([null, null, null]);
  await endWork();
});

it("with keepLostKeys, the keys also stay after the work has returned", async () => {
  const { setup, endWork } = await stepDuringWork(lock, { keepLostKeys: true });
  await endWork();
  expect(setup.values()).toEqual(["t1", "t1", "t1"]);
  await setup.clock.advance(10_000);
});

it("the last key of a lease that a majority has denied is deleted while the work runs", async () => {
  const setup = createSetup(3);
  const call = setup.redlock().using("a", async (lease) => {
    for (const index of [0, 1]) setup.node(index).memory.execute(["DEL", "lock:a"]);
    await lease.extend().catch(() => {});
    await new Promise<void>((resolve) => setup.clock.after(100, resolve));
    return setup.values();
  });
  expect(await setup.failure(call)).toMatchObject({
    code: "LEASE_LOST",
    value: [null, null, null],
  });
});
