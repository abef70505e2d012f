import {
  Election,
  forget,
  once,
  ReadWriteLock,
  Redlock,
  releaseByOwner,
  runScheduled,
  Semaphore,
} from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { expect, it, vi } from "vitest";

type Call = (redlock: Redlock, options: { outageWaitMs?: number }) => Promise<unknown>;

const work = () => {};
const OUTAGE_WAIT = { outageWaitMs: 200 };

const IGNORING: Record<string, Call> = {
  acquire: async (redlock, options) => (await redlock.acquire("a", options)).release(),
  using: (redlock, options) => redlock.using("a", options, work),
  restore: async (redlock, options) => {
    const handle = (await redlock.acquire("a")).handOver();
    await (await redlock.restore(handle, options)).release();
  },
  "acquire of a semaphore": async (redlock, options) =>
    (await new Semaphore(redlock, "a", 2).acquire(options)).release(),
  "using of a reader": (redlock, options) =>
    new ReadWriteLock(redlock, "a").read.using(options, work),
  once: (redlock, options) => once(redlock, "a", { ...options, keepMs: 10 }, work),
  forget: (redlock, options) => forget(redlock, "a", options),
};

it.each(Object.entries(IGNORING))("%s warns once that it ignores outageWaitMs", async (_, call) => {
  using warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  const redlock = new Redlock([memoryNode()]);
  await call(redlock, OUTAGE_WAIT);
  await call(redlock, OUTAGE_WAIT);
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/ignore outageWaitMs.* set waitMs/)]]);
});

it("outageWaitMs causes no warning as a default, or on a call that uses it", async () => {
  using warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  const redlock = new Redlock([memoryNode()], OUTAGE_WAIT);
  for (const call of Object.values(IGNORING)) await call(redlock, {});
  await new Semaphore(redlock, "a", 2, OUTAGE_WAIT).using(work);
  await new Election(redlock, "b").run(work, { once: true });
  await redlock.tryUsing("a", OUTAGE_WAIT, work);
  await runScheduled(redlock, "job", "1", OUTAGE_WAIT, work);
  await releaseByOwner(redlock, "a", { ...OUTAGE_WAIT, owner: "ann" });
  expect(warn.mock.calls).toEqual([]);
});
