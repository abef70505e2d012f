import { CounterElection, Election, type LeaderWork, type Lease, Redlock } from "@redlatch/core";
import { reentrant } from "@redlatch/reentrant";
import { type MemoryNode, memoryNode } from "@redlatch/testing";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { createLock, KINDS } from "../../deployment.ts";

const TTL_MS = 3_000;
const ONE_WARNING = [[expect.stringMatching(/"a" was lost.* without its lock/)]];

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

it.each(KINDS)("a %s that has expired unseen is reported at its release", async (kind) => {
  const lease = await createLock(kind, redlock).acquire();
  await outliveTtl();
  expect(warn).not.toHaveBeenCalled();
  await lease.release();
  await lease.release();
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/was lost.* without its lock/)]]);
});

it.each<[string, () => Promise<Lease | null>]>([
  ["tryAcquire", () => redlock.tryAcquire("a")],
  ["restore", async () => redlock.restore((await redlock.acquire("a")).handOver())],
])("a lease of %s that has expired unseen is reported at its release", async (_, acquire) => {
  const lease = await acquire();
  await outliveTtl();
  await lease?.release();
  expect(warn.mock.calls).toEqual(ONE_WARNING);
});

it("a lease that has expired unseen is reported at the end of await using", async () => {
  const lease = await redlock.acquire("a");
  await outliveTtl();
  await lease[Symbol.asyncDispose]();
  expect(warn.mock.calls).toEqual(ONE_WARNING);
});

it.each<[string, () => unknown]>([
  ["its keys are gone", () => node.flush()],
  ["blocking work has outlasted it", () => vi.setSystemTime(Date.now() + TTL_MS)],
])("a lease is reported if only its release reveals that %s", async (_, lose) => {
  const lease = await redlock.acquire("a");
  lose();
  await lease.release();
  expect(warn.mock.calls).toEqual(ONE_WARNING);
});

it.each<[string, (lease: Lease) => unknown]>([
  ["logging", (lease) => JSON.stringify(lease)],
  ["an extension", (lease) => lease.extend()],
])("%s does not count as watching a lease", async (_, use) => {
  const lease = await redlock.acquire("a");
  await use(lease);
  await outliveTtl();
  await lease.release();
  expect(warn.mock.calls).toEqual(ONE_WARNING);
});

it.each<[string, (lease: Lease) => unknown]>([
  ["signal", (lease) => lease.signal],
  ["deadline", (lease) => lease.deadline],
  ["remainingMs", (lease) => lease.remainingMs()],
  ["isHeld", (lease) => lease.isHeld()],
  ["assertHeld", (lease) => lease.assertHeld()],
  ["a listener", () => redlock.on("lost", () => {})],
])("a release prints nothing if the program watches its lease with %s", async (_, watch) => {
  const lease = await redlock.acquire("a");
  watch(lease);
  await outliveTtl();
  await lease.release();
  expect(warn).not.toHaveBeenCalled();
});

it("a release prints nothing after an extension has thrown the loss", async () => {
  const lease = await redlock.acquire("a");
  await outliveTtl();
  await expect(lease.extend()).rejects.toMatchObject({ code: "LEASE_LOST" });
  await lease.release();
  expect(warn).not.toHaveBeenCalled();
});

it("a late release prints nothing if the lease was released or handed over in time", async () => {
  const [released, handedOver] = [await redlock.acquire("a"), await redlock.acquire("b")];
  await released.release();
  handedOver.handOver();
  await outliveTtl();
  await Promise.all([released.release(), handedOver.release()]);
  expect(warn).not.toHaveBeenCalled();
});

it("work that releases its lost lease itself prints nothing with onLost", async () => {
  await redlock.using("a", { onLost: "return" }, (lease) => {
    node.flush();
    return lease.release();
  });
  expect(warn).not.toHaveBeenCalled();
});

describe("under reentrant", () => {
  type Locks = ReturnType<typeof reentrant>;

  const loseOuterLease = async (): Promise<void> => {
    await new Redlock([node]).forceRelease("a");
    await vi.advanceTimersByTimeAsync(TTL_MS / 2);
  };

  it.each<[string, (locks: Locks) => Promise<unknown>]>([
    ["for the same resource", (locks) => locks.using("a", () => {})],
    ["for a further resource", (locks) => locks.using(["a", "b"], () => {})],
    ["with onLost", (locks) => locks.using("a", { onLost: "throw" }, () => {})],
    ["that has watched a lease of its own", (locks) => locks.using(["a", "b"], (b) => b.signal)],
    [
      "that has seen its own signal abort",
      (locks) => {
        const request = new AbortController();
        return locks.using(["a", "b"], { signal: request.signal }, async ({ signal }) => {
          request.abort();
          return signal.aborted;
        });
      },
    ],
    [
      "that is skipped",
      (locks) => Promise.all([locks.using("a", () => {}), locks.tryUsing("a", () => {})]),
    ],
  ])("a nested call %s does not hide a later loss", async (_, nest) => {
    const locks = reentrant(redlock);
    await locks.using("a", () => nest(locks).then(loseOuterLease));
    expect(warn.mock.calls).toEqual(ONE_WARNING);
  });

  it.each([[["a"]], [["a", "b"]]])(
    "a loss during a nested call for %j is reported",
    async (names) => {
      const locks = reentrant(redlock);
      await locks.using("a", () => locks.using(names, loseOuterLease));
      expect(warn.mock.calls).toEqual(ONE_WARNING);
    },
  );

  it.each([[["a"]], [["a", "b"]], [["a", "b", "c"]]])(
    "nothing is printed if the signal of a nested call for %j shows the loss",
    async (names) => {
      const locks = reentrant(redlock);
      const watch = ({ signal }: Lease) => loseOuterLease().then(() => signal.aborted);
      const nest = () => locks.using(names.slice(0, 2), () => locks.using(names, watch));
      expect(await locks.using("a", nest)).toBe(true);
      expect(warn).not.toHaveBeenCalled();
    },
  );

  it("nothing is printed if a nested call that waits for a further resource throws the loss", async () => {
    const locks = reentrant(redlock);
    await new Redlock([node]).acquire("b");
    const nest = () => locks.using(["a", "b"], () => {}).catch((error) => error);
    const [error] = await locks.using("a", () => Promise.all([nest(), loseOuterLease()]));
    expect(error).toMatchObject({ code: "LEASE_LOST" });
    expect(warn).not.toHaveBeenCalled();
  });
});

describe.each([
  ["an Election", () => new Election(redlock, "a")],
  ["a CounterElection", () => new CounterElection(node, "a")],
])("in %s", (_, createElection) => {
  const getWarnings = () => warn.mock.calls.flat().filter((line) => line.includes("leadership"));

  /** Runs one term, whose node dies at once and whose work never ends, and returns the warnings of the term's end. */
  async function lead(election: Election | CounterElection, watch: LeaderWork): Promise<unknown[]> {
    election.run(async (leadership) => {
      await watch(leadership);
      node.kill();
      await new Promise(() => {});
    });
    await vi.advanceTimersByTimeAsync(120_000);
    return getWarnings();
  }

  it("work that outlasts its term unseen is reported while it runs", async () => {
    expect(await lead(createElection(), () => {})).toHaveLength(1);
  });

  it("blocking work that outlasts its term unseen is reported when it ends", async () => {
    const block = () => void vi.setSystemTime(Date.now() + 60_000);
    await Promise.all([
      createElection().run(block, { once: true }),
      vi.advanceTimersByTimeAsync(60_000),
    ]);
    expect(getWarnings()).toHaveLength(1);
  });

  it("nothing is printed of a term if its work reads the signal", async () => {
    expect(await lead(createElection(), (leadership) => void leadership.signal)).toEqual([]);
  });

  it("nothing is printed of a term if somebody listens for deposed", async () => {
    const election = createElection();
    election.on("deposed", () => {});
    expect(await lead(election, () => {})).toEqual([]);
  });
});

it("the warning of an expired lease names autoExtend, and the value for onLost", async () => {
  const lease = await redlock.acquire("a");
  await outliveTtl();
  await lease.release();
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/onLost: "throw".*autoExtend: true/)]]);
});
