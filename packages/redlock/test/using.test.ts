import { expect, it, vi } from "vitest";
import { finish, sleep, useFakeTime } from "../../drop-in/test/fake-time.ts";
import { MemoryClient } from "../../drop-in/test/memory-client.ts";
import Redlock, { ExecutionError, type RedlockAbortSignal, type Settings } from "../src/index.ts";

useFakeTime();

/** Without drift and a threshold, a lock of 8 seconds is extended every 2 seconds, less 2 ms for rounding. */
const PLAIN = { driftFactor: 0, automaticExtensionThreshold: 0, retryCount: 0 };

function setUp(settings: Partial<Settings> = PLAIN) {
  const client = new MemoryClient();
  return { client, redlock: new Redlock([client], settings) };
}

/** A routine that works for `workMs`, and says whether and when its signal has aborted. */
const work = (workMs: number) => async (signal: RedlockAbortSignal) => {
  let abort: { atMs: number; error: Error | undefined } | undefined;
  signal.addEventListener("abort", () => {
    abort = { atMs: performance.now(), error: signal.error };
  });
  await sleep(workMs);
  return abort;
};

/** Works for 20 seconds under a lock that gets lost, expects `using` to reject, and says when the signal has aborted. */
async function workUntilLost(redlock: Redlock) {
  let abort: Awaited<ReturnType<ReturnType<typeof work>>>;
  const using = redlock.using(["a"], 8_000, async (signal) => {
    abort = await work(20_000)(signal);
  });
  await expect(finish(using)).rejects.toThrow(ExecutionError);
  return abort;
}

/** A Redlock whose `acquire` returns a stub, as in a program's tests. The stub lasts for 8 seconds. */
function stubLock(extend: () => Promise<unknown>) {
  const lock = { expiration: 8_000 as number | undefined, extend: vi.fn(extend), release: vi.fn() };
  const { redlock } = setUp();
  redlock.acquire = async () => lock as never;
  return { lock, redlock };
}

it.each([
  ["a quarter of the duration", {}, 1_998],
  ["an equal part of the time until the threshold", { automaticExtensionThreshold: 5_000 }, 1_498],
  ["an equal part of the time that the drift leaves", { driftFactor: 0.1 }, 1_798],
  ["a quarter if the threshold is NaN", { automaticExtensionThreshold: NaN }, 1_998],
  ["20 ms at the earliest", { driftFactor: 0.1, automaticExtensionThreshold: 7_900 }, 18],
])("`using` extends its lock after %s", async (_, settings, intervalMs) => {
  const { client, redlock } = setUp();
  expect(
    await finish(redlock.using(["a"], 8_000, settings, work(3.5 * intervalMs))),
  ).toBeUndefined();
  expect(client.sentAtMs(/EXTEND/)).toEqual([intervalMs, 2 * intervalMs, 3 * intervalMs]);
});

it("`using` extends its lock by the whole duration", async () => {
  const { client, redlock } = setUp();
  const routine = () => sleep(1_999).then(() => client.remainingMs("a"));
  expect(await finish(redlock.using(["a"], 8_000, routine))).toBe(7_999);
});

it.each([
  ["between two extensions", 3_000],
  ["during an extension", 2_050],
])("after a routine that ends %s, nothing is extended or aborted", async (_, workMs) => {
  const { client, redlock } = setUp();
  const extend = vi.spyOn(redlock, "extend");
  const signal = await finish(
    redlock.using(["a"], 8_000, async (signal) => {
      client.delayMs = 100;
      await sleep(workMs);
      return signal;
    }),
  );
  expect(client.keys()).toEqual([]);
  expect(vi.getTimerCount()).toBe(0);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(extend).toHaveBeenCalledOnce();
  expect(signal.aborted).toBe(false);
});

it("`using` resolves only when the release is answered", async () => {
  const { client, redlock } = setUp();
  client.delayMs = 100;
  await finish(redlock.using(["a"], 8_000, async () => {}));
  expect(performance.now()).toBe(200);
});

it("`using` rejects if the release fails", async () => {
  const { client, redlock } = setUp();
  client.failing = /RELEASE/;
  await expect(finish(redlock.using(["a"], 8_000, async () => {}))).rejects.toThrow(ExecutionError);
});

it("after a failed extension, `using` tries again when half of the rest has passed", async () => {
  const { client, redlock } = setUp();
  client.failing = /EXTEND/;
  const extend = vi.spyOn(redlock, "extend");
  const abort = await workUntilLost(redlock);
  const times = [...new Set(client.sentAtMs(/EXTEND/))];
  expect(times.slice(0, 3)).toEqual([1_998, 4_998, 6_498]);
  expect(extend.mock.calls.length).toBeLessThan(12);
  expect(abort).toEqual({ atMs: 7_998, error: expect.any(ExecutionError) });
});

it("the signal aborts at the first extension that finds the lock taken, and no other follows", async () => {
  const { client, redlock } = setUp();
  const extend = vi.spyOn(redlock, "extend");
  setTimeout(() => client.set("a", "other"), 3_000);
  const abort = await workUntilLost(redlock);
  expect(abort).toMatchObject({ atMs: 3_996, error: { cause: { code: "LEASE_LOST" } } });
  expect(extend).toHaveBeenCalledTimes(2);
});

it("the signal does not abort at the old deadline after the program has changed its clients", async () => {
  const { client, redlock } = setUp();
  const wrapper = { eval: client.eval.bind(client), evalsha: client.evalsha.bind(client) };
  setTimeout(() => {
    redlock.clients.clear();
    redlock.clients.add(wrapper as never);
  }, 1_000);
  expect(await finish(redlock.using(["a"], 8_000, work(20_000)))).toBeUndefined();
});

it("a stub of a lock whose extensions fail is lost when it expires", async () => {
  const error = new Error("unreachable");
  const { redlock } = stubLock(() => Promise.reject(error));
  const abort = await finish(redlock.using(["a"], 8_000, work(20_000)));
  expect(abort?.error).toBe(error);
  expect(abort?.atMs).toBeGreaterThanOrEqual(8_000);
  expect(abort?.atMs).toBeLessThanOrEqual(8_020);
});

it("a stub of a lock is lost at once if its extension says so", async () => {
  const { client, redlock: other } = setUp();
  const real = await finish(other.acquire(["a"], 8_000));
  client.server.flush();
  const { redlock } = stubLock(() => real.extend(8_000));
  expect((await finish(redlock.using(["a"], 8_000, work(20_000))))?.atMs).toBe(2_000);
});

it("an extension that fails after the release aborts nothing", async () => {
  const { redlock } = stubLock(() => sleep(10_000).then(() => Promise.reject(new Error("late"))));
  const routine = (signal: RedlockAbortSignal) => sleep(3_000).then(() => signal);
  const signal = await finish(redlock.using(["a"], 8_000, routine));
  await vi.advanceTimersByTimeAsync(20_000);
  expect(signal.aborted).toBe(false);
});

it("a stub of a lock whose `extend` returns nothing is released", async () => {
  const { lock, redlock } = stubLock(async () => {});
  await finish(redlock.using(["a"], 8_000, work(3_000)));
  expect(lock.extend.mock.calls).toEqual([[8_000]]);
  expect(lock.release).toHaveBeenCalledOnce();
});

it("a stub of a lock without an expiration is never extended", async () => {
  const { lock, redlock } = stubLock(async () => {});
  lock.expiration = undefined;
  await finish(redlock.using(["a"], 8_000, work(20_000)));
  expect(lock.extend).not.toHaveBeenCalled();
});

it("`using` passes its settings to `acquire`, including those that only a subclass knows", async () => {
  const { redlock } = setUp();
  const acquire = vi.spyOn(redlock, "acquire");
  const settings = { retryCount: 7, tenant: "shop" };
  await finish(redlock.using(["a"], 8_000, settings, async () => {}));
  expect(acquire.mock.calls).toEqual([[["a"], 8_000, { ...redlock.settings, ...settings }]]);
});

it("`using` accepts a duration that is exactly 100 ms above the threshold", async () => {
  expect(await finish(setUp({}).redlock.using(["a"], 600, async () => "done"))).toBe("done");
});

it("`using` without a routine is refused before it locks", async () => {
  const { client, redlock } = setUp();
  await expect(redlock.using(["a"], 8_000, {})).rejects.toThrow("using needs a routine to run.");
  expect(client.sentAtMs()).toEqual([]);
});

it("a late grant is released even if a replaced `extend` returns nothing", async () => {
  const { client, redlock } = setUp();
  redlock.extend = async () => undefined as never;
  client.server.hang();
  sleep(7_000).then(() => client.server.resume());
  await finish(redlock.using(["a"], 8_000, work(10)));
  expect(client.keys()).toEqual([]);
});

it.each([
  { leftMs: 15, acquisitions: 1 },
  { leftMs: 3, acquisitions: 2 },
])(
  "a routine keeps its lock, without a warning, if the first grant arrives with $leftMs ms left",
  async ({ leftMs, acquisitions }) => {
    const warn = vi.spyOn(console, "warn");
    const { client, redlock } = setUp();
    client.delayMs = 10;
    client.server.hang();
    sleep(7_998 - leftMs - client.delayMs).then(() => client.server.resume());
    expect(await finish(redlock.using(["a"], 8_000, work(20_000)))).toBeUndefined();
    expect(client.sentAtMs(/ACQUIRE/)).toHaveLength(acquisitions);
    expect(client.keys()).toEqual([]);
    expect(warn).not.toHaveBeenCalled();
  },
);
