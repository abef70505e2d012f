import {
  CounterElection,
  Election,
  type Lease,
  once,
  Redlock,
  type RunOptions,
} from "@redlatch/core";
import { reentrant } from "@redlatch/reentrant";
import { type MemoryNode, memoryNode } from "@redlatch/testing";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { createLock, KINDS } from "../../deployment.ts";

const TTL_MS = 3_000;
const EXPIRING = { ttlMs: TTL_MS };
const WARNING = [expect.stringMatching(/was lost.* without its lock.* once a minute/)];

let node: MemoryNode;
let redlock: Redlock;
const warn = vi.spyOn(console, "warn");

beforeEach(() => {
  // Not a clock of the Redlock's own: in simulated time it prints nothing.
  vi.useFakeTimers();
  warn.mockReset().mockImplementation(() => {});
  node = memoryNode();
  redlock = new Redlock([node], { ttlMs: TTL_MS });
});

afterEach(() => {
  vi.useRealTimers();
});

const outliveTtl = () => vi.advanceTimersByTimeAsync(TTL_MS + 100);

async function loseKeys(): Promise<void> {
  node.flush();
  await vi.advanceTimersByTimeAsync(TTL_MS / 2);
}

it.each(KINDS)("a %s that has expired is printed only at its release", async (kind) => {
  const lease = await createLock(kind, redlock).acquire(EXPIRING);
  await outliveTtl();
  expect(warn).not.toHaveBeenCalled();
  await lease.release();
  expect(warn.mock.calls).toEqual([WARNING]);
});

it("a restored lease that has expired is printed at its release", async () => {
  const handle = (await redlock.acquire("a")).handOver();
  const lease = await redlock.restore(handle, { autoExtend: false });
  await outliveTtl();
  await lease.release();
  expect(warn.mock.calls).toEqual([WARNING]);
});

it("the loss of a lease that is extended automatically is printed without a release", async () => {
  await redlock.acquire("a");
  await loseKeys();
  expect(warn.mock.calls).toEqual([WARNING]);
});

it.each<[string, () => unknown]>([
  ["its keys are gone", () => node.flush()],
  ["blocking work has outlasted it", () => vi.setSystemTime(Date.now() + TTL_MS)],
])("a lease is printed if only its release reveals that %s", async (_, lose) => {
  const lease = await redlock.acquire("a");
  lose();
  await lease.release();
  expect(warn.mock.calls).toEqual([WARNING]);
});

it("losses are printed at most once a minute", async () => {
  const counts = [];
  for (const pauseMs of [0, 59_000, 2_000]) {
    await vi.advanceTimersByTimeAsync(pauseMs);
    const lease = await redlock.acquire("a");
    node.flush();
    await lease.release();
    counts.push(warn.mock.calls.length);
  }
  expect(counts).toEqual([1, 1, 2]);
});

it.each<[string, (lease: Lease) => unknown]>([
  ["signal", (lease) => lease.signal],
  ["deadline", (lease) => lease.deadline],
  ["isHeld", (lease) => lease.isHeld()],
  ["assertHeld", (lease) => lease.assertHeld()],
  ["extend", (lease) => lease.extend()],
])("a use of %s before a loss does not silence the warning", async (_, use) => {
  const lease = await redlock.acquire("a", EXPIRING);
  await use(lease);
  await outliveTtl();
  await lease.release();
  expect(warn.mock.calls).toEqual([WARNING]);
});

it.each(["lost", "error"] as const)("a loss is not printed if %s has a listener", async (event) => {
  redlock.on(event, () => {});
  const lease = await redlock.acquire("a");
  await loseKeys();
  await lease.release();
  expect(warn).not.toHaveBeenCalled();
});

it('a loss is not printed if onLost is "return"', async () => {
  const lease = await redlock.acquire("a", { onLost: "return" });
  await redlock.using("b", { onLost: "return" }, loseKeys);
  await lease.release();
  expect(warn).not.toHaveBeenCalled();
});

it.each<[string, () => Promise<unknown>]>([
  ["using", () => redlock.using("a", loseKeys)],
  [
    "using whose work releases the lease itself",
    () => redlock.using("a", (lease) => loseKeys().then(() => lease.release())),
  ],
  [
    "the work of using",
    () => redlock.using("a", (lease) => loseKeys().then(() => lease.assertHeld())),
  ],
  [
    "work that wraps the reason of its signal",
    () =>
      redlock.using("a", async ({ signal }) => {
        await loseKeys();
        throw new Error("aborted", { cause: signal.reason });
      }),
  ],
  [
    "a nested call",
    () => reentrant(redlock).using("a", () => reentrant(redlock).using("a", loseKeys)),
  ],
  [
    "the extension that has found it",
    async () => {
      const lease = await redlock.acquire("a");
      node.flush();
      await lease.extend().finally(() => outliveTtl().then(() => lease.release()));
    },
  ],
  [
    "the end of await using",
    async () => {
      await using _lease = await redlock.acquire("a");
      vi.setSystemTime(Date.now() + TTL_MS);
    },
  ],
])("a loss is not printed if %s throws it", async (_, call) => {
  await expect(call()).rejects.toThrow();
  await outliveTtl();
  expect(warn).not.toHaveBeenCalled();
});

it("a loss is printed if the work throws another error", async () => {
  const work = () => loseKeys().then(() => Promise.reject(new Error("work failed")));
  await expect(redlock.using("a", work)).rejects.toThrow("work failed");
  expect(warn.mock.calls).toEqual([WARNING]);
});

it("a loss is printed if once stores its value all the same", async () => {
  await once(redlock, "a", { keepMs: 1_000 }, loseKeys);
  expect(warn.mock.calls).toEqual([WARNING]);
});

it("a late release prints nothing if the lease was released or handed over in time", async () => {
  const [released, handedOver] = [await redlock.acquire("a"), await redlock.acquire("b")];
  await released.release();
  handedOver.handOver();
  await outliveTtl();
  await Promise.all([released.release(), handedOver.release()]);
  expect(warn).not.toHaveBeenCalled();
});

describe.each([
  ["an Election", () => new Election(redlock, "a")],
  ["a CounterElection", () => new CounterElection(node, "a")],
])("in %s", (name, createElection) => {
  const getWarnings = () => warn.mock.calls.flat().filter((line) => line.includes("its term. "));

  /** Runs one term, whose node dies at once and whose work never ends, and returns the warnings of the term's end. */
  async function lead(election: Election | CounterElection, options?: RunOptions) {
    election.run(({ signal }) => {
      node.kill();
      return new Promise(() => signal);
    }, options);
    await vi.advanceTimersByTimeAsync(120_000);
    return getWarnings();
  }

  it(`a lost term of ${name} is printed while its work runs, even if that has read the signal`, async () => {
    expect(await lead(createElection())).toHaveLength(1);
  });

  it(`a lost term of ${name} is not printed if somebody listens for deposed`, async () => {
    const election = createElection();
    election.on("deposed", () => {});
    expect(await lead(election)).toEqual([]);
  });

  it(`a lost term of ${name} is printed if it shows only after the event deposed`, async () => {
    const election = createElection();
    election.on("deposed", () => {});
    let terms = 0;
    election.run(() => (terms++ === 0 ? node.flush() : new Promise(() => {})));
    await vi.advanceTimersByTimeAsync(60_000);
    expect(getWarnings()).toEqual([expect.not.stringContaining('"deposed"')]);
  });

  it(`a lost term of ${name} is not printed if onLost is "return"`, async () => {
    expect(await lead(createElection(), { onLost: "return" })).toEqual([]);
  });

  it(`a term of ${name} that blocking work has outlasted is thrown by once, and not printed`, async () => {
    const block = () => void vi.setSystemTime(Date.now() + 60_000);
    await Promise.all([
      expect(createElection().run(block, { once: true })).rejects.toThrow("the lease on"),
      vi.advanceTimersByTimeAsync(60_000),
    ]);
    expect(getWarnings()).toEqual([]);
  });
});
