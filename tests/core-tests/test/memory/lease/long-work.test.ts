import {
  type Lease,
  once,
  ReadWriteLock,
  Redlock,
  runScheduled,
  Semaphore,
  type UsingOptions,
} from "@redlatch/core";
import type { RedisNode } from "@redlatch/core/internal";
import { reentrant } from "@redlatch/reentrant";
import { memoryNode } from "@redlatch/testing";
import { afterEach, describe, expect, it, vi } from "vitest";
import { CheckedSetup } from "./restarts/checked-setup.ts";

type Call = (
  redlock: Redlock,
  options: UsingOptions<never>,
  work: (lease: Lease) => Promise<void>,
) => Promise<unknown>;

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
/** With the default TTL, an hour would take a thousand extensions. */
const LONG_TTL = { ttlMs: 5 * MINUTE_MS };

const CALLS: Record<string, Call> = {
  using: (redlock, options, work) => redlock.using("a", options, work),
  tryUsing: (redlock, options, work) => redlock.tryUsing("a", options, work),
  "a semaphore": (redlock, options, work) => new Semaphore(redlock, "a", 1).using(options, work),
  "a reader": (redlock, options, work) => new ReadWriteLock(redlock, "a").read.using(options, work),
  reentrant: (redlock, options, work) => reentrant(redlock).using("a", options, work),
  runScheduled: (redlock, options, work) => runScheduled(redlock, "a", "1", options, work),
  once: (redlock, options, work) => once(redlock, "a", { ...options, keepMs: 10 }, work),
};

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

describe.each(Object.entries(CALLS))("%s", (name, call) => {
  async function start(options: UsingOptions<never> = {}) {
    const setup = new CheckedSetup();
    const redlock = setup.redlock(LONG_TTL);
    return { setup, ...(await setup.startCall((work) => call(redlock, options, work))) };
  }

  it(`the work of ${name} keeps its lock for hours, and then succeeds`, async () => {
    const { setup, lease, finish } = await start();
    await setup.clock.advance(3 * HOUR_MS);
    expect(lease.isHeld()).toBe(true);
    expect(setup.values(`lock:${lease.resources[0]}`)).not.toEqual([null]);
    expect(await finish()).toBe("resolved");
    await setup.clock.advance(10_000);
  });

  it(`the signal of ${name} aborts after an hour, while the lease stays valid`, async () => {
    const { setup, lease, finish } = await start();
    await setup.clock.advance(HOUR_MS - 20);
    expect(lease.signal.aborted).toBe(false);
    await setup.clock.advance(20);
    expect(lease.signal.reason).toMatchObject({ code: "HOLD_LIMIT" });
    await setup.clock.advance(HOUR_MS);
    expect(lease.isHeld()).toBe(true);
    expect(await finish()).toBe(name === "once" ? "RESULT_NOT_STORED" : "HOLD_LIMIT");
  });

  it(`the work of ${name} loses its lock after a maxHoldMs of an hour`, async () => {
    const { setup, lease, finish } = await start({ maxHoldMs: HOUR_MS });
    await setup.clock.advance(HOUR_MS + LONG_TTL.ttlMs);
    expect(lease.isHeld()).toBe(false);
    await finish();
  });
});

it("the maxHoldMs of a Redlock or a semaphore is as final as that of a call", async () => {
  const setup = new CheckedSetup();
  const limit = { ...LONG_TTL, maxHoldMs: HOUR_MS };
  const semaphore = new Semaphore(setup.redlock(), "b", 1, limit);
  const calls = [
    await setup.startWork({}, setup.redlock(limit)),
    await setup.startCall((work) => semaphore.using(work)),
  ];
  await setup.clock.advance(HOUR_MS + LONG_TTL.ttlMs);
  expect(setup.keys()).toEqual([]);
  for (const { finish } of calls) expect(await finish()).toBe("LEASE_LOST");
});

it.each([undefined, true])(
  "leases from acquire and restore expire after their hour (autoExtend: %s)",
  async (autoExtend) => {
    const setup = new CheckedSetup();
    const redlock = setup.redlock({ ...LONG_TTL, autoExtend });
    const handle = (await redlock.acquire("b")).handOver();
    const leases = [await redlock.acquire("a"), await redlock.restore(handle)];
    await setup.clock.advance(HOUR_MS - 1);
    expect(leases.map((lease) => lease.isHeld())).toEqual([true, true]);
    await setup.clock.advance(LONG_TTL.ttlMs + 1);
    expect(setup.keys()).toEqual([]);
  },
);

it.each([30, 90])(
  "keys that come back in minute %i stay until the work returns, hours later",
  async (minute) => {
    const setup = new CheckedSetup();
    const { lease, finish } = await setup.startWork(LONG_TTL);
    await setup.clock.advance(minute * MINUTE_MS);
    await setup.restart();
    await setup.clock.advance(3 * HOUR_MS);
    expect(setup.values()).toEqual([lease.token]);
    expect(await finish()).toBe("LEASE_LOST");
  },
);

it("forceRelease frees the lock of work that has hung for hours", async () => {
  const setup = new CheckedSetup();
  const { finish } = await setup.startWork(LONG_TTL);
  await setup.clock.advance(2 * HOUR_MS);
  await setup.run(setup.redlock().forceRelease("a"));
  await setup.clock.advance(HOUR_MS);
  expect(setup.keys()).toEqual([]);
  expect(await finish()).toBe("LEASE_LOST");
});

/** A Redlock with its own clock prints nothing, so these tests use fake timers. */
function recordWarnings() {
  vi.useFakeTimers();
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  return () => warn.mock.calls.map(([line]) => line);
}

const hang = () => new Promise<never>(() => {});

const warning = (name: string, hours: number) =>
  expect.stringMatching(`"${name}" has run for ${hours} h.*forceRelease.*maxHoldMs`);

it("hung work is printed each hour, with the name that forceRelease needs", async () => {
  const readWarnings = recordWarnings();
  const redlock = new Redlock([memoryNode()], LONG_TTL);
  let permit = "";
  new Semaphore(redlock, "export", 1).using((lease) => {
    permit = lease.resources[0]!;
    return hang();
  });
  await vi.advanceTimersByTimeAsync(HOUR_MS - 1_000);
  expect(readWarnings()).toEqual([]);
  await vi.advanceTimersByTimeAsync(HOUR_MS + 2_000);
  expect(readWarnings()).toEqual([warning(permit, 1), warning(permit, 2)]);
  expect(await redlock.forceRelease(permit)).toBe("released");
});

it("hung work whose keys have come back is also printed each hour", async () => {
  const readWarnings = recordWarnings();
  const memory = memoryNode();
  const restarted: RedisNode = {
    name: memory.name,
    watchServer: () => () => {},
    send(command, { serverCheck }) {
      serverCheck?.lostKeys?.onReplaced();
      return memory.send(command);
    },
  };
  new Redlock([restarted], LONG_TTL).using("export", hang);
  await vi.advanceTimersByTimeAsync(MINUTE_MS);
  memory.flush();
  await vi.advanceTimersByTimeAsync(2 * HOUR_MS + LONG_TTL.ttlMs);
  expect(readWarnings()).toEqual([warning("export", 1), warning("export", 2)]);
});

it("long work with a maxHoldMs is not printed", async () => {
  const readWarnings = recordWarnings();
  new Redlock([memoryNode()], LONG_TTL).using("export", { maxHoldMs: Infinity }, hang);
  await vi.advanceTimersByTimeAsync(HOUR_MS + MINUTE_MS);
  expect(readWarnings()).toEqual([]);
});
