import { AsyncLocalStorage } from "node:async_hooks";
import { getEventListeners } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { Redlock } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { expect, it, onTestFinished, vi } from "vitest";
import { reentrant } from "../src/index.ts";

function setUp() {
  const node = memoryNode();
  const redlock = new Redlock([node], { onNodeListMismatch: "ignore" });
  return { node, redlock, locks: reentrant(redlock) };
}

it("a nested call uses its caller's lease without a command", async () => {
  const { node, redlock, locks } = setUp();
  await locks.using(["a", "b"], async (outer) => {
    const send = vi.spyOn(node, "send");
    expect(
      await reentrant(redlock).using("a", () => locks.using(["b", "a"], (inner) => inner)),
    ).toBe(outer);
    expect(await locks.tryUsing("b", {}, () => 1)).toEqual({ ran: true, value: 1 });
    expect(send).not.toHaveBeenCalled();
  });
});

it("parallel nested calls exclude each other, also after one has thrown", async () => {
  const { locks } = setUp();
  const steps: number[] = [];
  const step = (id: number) =>
    locks.using("a", async () => {
      steps.push(id);
      await sleep(5);
      steps.push(id);
      throw new Error("failed");
    });
  await locks.using("a", () => Promise.allSettled([1, 2, 3].map(step)));
  expect(steps).toEqual([1, 1, 2, 2, 3, 3]);
});

it("a nested call skips, times out or aborts while a sibling runs", async () => {
  const { locks } = setUp();
  await locks.using("a", async () => {
    let finish = () => {};
    locks.using(
      "a",
      () =>
        new Promise<void>((resolve) => {
          finish = resolve;
        }),
    );
    expect(await locks.tryUsing("a", () => {})).toMatchObject({ ran: false });
    await expect(locks.using("a", { waitMs: 5 }, () => {})).rejects.toMatchObject({
      code: "RESOURCE_HELD",
    });
    await expect(
      locks.using("a", { signal: AbortSignal.timeout(5) }, () => {}),
    ).rejects.toMatchObject({ name: "TimeoutError" });
    finish();
  });
});

it("without AbortSignal.any, as in Vercel's Edge runtime, a nested call that waits still aborts", async () => {
  const { any } = AbortSignal;
  Object.assign(AbortSignal, { any: undefined });
  onTestFinished(() => void Object.assign(AbortSignal, { any }));
  const { locks } = setUp();
  await locks.using("a", async () => {
    const { promise, resolve: finish } = Promise.withResolvers<void>();
    const sibling = locks.using("a", () => promise);
    const waiting = locks.using("a", { signal: AbortSignal.timeout(5) }, () => {});
    await expect(waiting).rejects.toMatchObject({ name: "TimeoutError" });
    finish();
    await sibling;
  });
});

it("nested calls that wait add no listeners to a signal that they share", async () => {
  const { locks } = setUp();
  const { signal } = new AbortController();
  const countListeners = () => getEventListeners(signal, "abort").length;
  const counts = await locks.using("a", () =>
    Promise.all([1, 2, 3].map(() => locks.using("a", { signal }, countListeners))),
  );
  expect(counts).toEqual([0, 0, 0]);
});

it("the lock stays held under a nested call that nobody awaits", async () => {
  const { locks } = setUp();
  const [nested] = await locks.using("a", () => [
    locks.using("a", (lease) => sleep(20).then(() => lease.isHeld())),
  ]);
  expect(await nested).toBe(true);
});

it("a task that outlives its parent acquires anew", async () => {
  const { locks } = setUp();
  const { outer, task } = await locks.using("a", (outer) => ({
    outer,
    task: sleep(20).then(() => locks.using("a", (lease) => lease.isHeld() && lease.token)),
  }));
  expect([false, outer.token]).not.toContain(await task);
});

it("a job that is scheduled by the one before it keeps nothing of that one's lock", async () => {
  const { locks } = setUp();
  const run = vi.spyOn(AsyncLocalStorage.prototype, "run");
  onTestFinished(() => run.mockRestore());
  let inLastJob = AsyncLocalStorage.snapshot();
  for (const name of ["job:1", "job:2", "job:3"])
    inLastJob = await inLastJob(() => locks.using(name, () => AsyncLocalStorage.snapshot()));
  expect(run.mock.lastCall?.[0]).toEqual(new Map([["job:3", expect.anything()]]));
});

it("the context of a call that has ended does not keep its lease in memory", async () => {
  setFlagsFromString("--expose-gc");
  const collectGarbage: () => void = runInNewContext("gc");
  const [lease, context] = await setUp().locks.using(
    "a",
    (held) => [new WeakRef(held), AsyncLocalStorage.snapshot()] as const,
  );
  const isCollected = () => {
    collectGarbage();
    return lease.deref() === undefined;
  };
  await expect.poll(() => context(isCollected)).toBe(true);
});

it("a nested call acquires only what its caller lacks", async () => {
  const { locks } = setUp();
  expect(await locks.using("a", () => locks.using(["a", "b"], (lease) => lease.resources))).toEqual(
    ["b"],
  );
});

it("a nested call does not run under a lost lease, nor without the token that it asks for", async () => {
  const { locks, redlock } = setUp();
  await locks.using("a", { onLost: "return" }, async () => {
    await expect(locks.using("a", { fencing: true }, () => {})).rejects.toThrow("outer call");
    await redlock.forceRelease("a");
    await expect(locks.using("a", () => {})).rejects.toMatchObject({ code: "LEASE_LOST" });
  });
});

it("a lease stays lost after a nested call has reported that its time is over", async () => {
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  const { locks } = setUp();
  await locks.using("a", { onLost: "return" }, async (lease) => {
    const sibling = locks.using("a", () => sleep(20));
    const trying = locks.tryUsing("a", () => {});
    const nowMs = Date.now();
    vi.setSystemTime(nowMs + 60_000);
    expect(await trying).toEqual({ ran: false, remainingMs: 0 });
    vi.setSystemTime(nowMs);
    expect(lease.isHeld()).toBe(false);
    await sibling.catch(() => {});
  });
});

it("nested calls for several resources do not deadlock, even after the outer work has ended", async () => {
  const { locks } = setUp();
  const nested = await locks.using(["a", "b"], () => [
    locks.using("a", () => sleep(5).then(() => locks.using("b", () => 1))),
    locks.using(["a", "b"], () => 2),
  ]);
  expect(await Promise.all(nested)).toEqual([1, 2]);
});

it("a nested call for further resources learns that its caller's lease is lost", async () => {
  const { locks, redlock } = setUp();
  const using = locks.using("a", () =>
    locks.using(["a", "b"], ({ signal }) => redlock.forceRelease("a").then(() => signal.aborted)),
  );
  await expect(using).rejects.toMatchObject({ code: "LEASE_LOST", value: true });
});

it("a nested call refuses wrong options, as an outer one does", async () => {
  const { locks } = setUp();
  const nested = locks.using("a", () => locks.using("a", { waitMs: -1 }, () => {}));
  await expect(nested).rejects.toThrow("waitMs must be");
});

it("using counts a huge array before it copies it", async () => {
  const { locks, redlock } = setUp();
  const huge = Array(4e9);
  await expect(locks.using(huge, () => {})).rejects.toThrow(RangeError);
  await expect(redlock.using(huge, () => {})).rejects.toThrow("at most 1000");
});
