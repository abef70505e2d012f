import type { Clock, Lease, Redlock, RedlockOptions } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { fenceKey } from "../../../../../packages/core/test/scripts.ts";
import {
  type Fault,
  first,
  late,
  lost,
  mute,
  only,
  refused,
  slowReply,
} from "../recording-node.ts";
import { createSetup, type TestSetup } from "../test-setup.ts";

const DAY_MS = 86_400_000;
const YEAR_MS = 365 * DAY_MS;

/** A client with fencing, whose wall clock is off by `skewMs`. */
function fenced(
  setup: TestSetup,
  options: RedlockOptions & { skewMs?: number } = {},
): Redlock<true> {
  const { skewMs = 0, ...more } = options;
  const clock: Clock = {
    monotonicMs: () => setup.clock.monotonicMs(),
    wallMs: () => setup.clock.wallMs() + skewMs,
    after: (...timer) => setup.clock.after(...timer),
  };
  return setup.redlock({ ...more, clock, fencing: true }) as Redlock<true>;
}

/** The time of the setup's clock in microseconds. */
const timeUs = (setup: TestSetup): number => setup.clock.wallMs() * 1_000;

/** What each node keeps as the fence of a resource. */
const fences = (setup: TestSetup, key = "lock:a"): (number | null)[] =>
  setup.values(fenceKey(key)).map((value) => (value === null ? null : Number(value)));

const fenceTtlsMs = (setup: TestSetup): (number | null | undefined)[] =>
  setup.nodes.map(({ memory }) => memory.dump()[fenceKey("lock:a")]?.remainingMs);

const kinds = (setup: TestSetup): string[] => setup.node(0).sent.map(({ kind }) => kind);

/** Has a client take a lease and give it back; its token. */
async function turn(setup: TestSetup, redlock: Redlock<true>, resource = "a"): Promise<number> {
  const lease = await setup.run(redlock.acquire(resource));
  await setup.release(lease);
  return lease.fencingToken;
}

it("a fencing token is the time in microseconds, and the nodes store it in the one round trip of the acquisition", async () => {
  const setup = createSetup();
  const lease = await setup.run(fenced(setup).acquire("a"));
  expect(lease.fencingToken).toBe(timeUs(setup));
  expect(Number.isSafeInteger(lease.fencingToken)).toBe(true);
  expect(fences(setup)).toEqual(Array(5).fill(lease.fencingToken));
  expect(setup.sent()).toHaveLength(5);
  await setup.release(lease);
});

it("a fencing token can be requested for one call, and other calls get none", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.acquire("a", { fencing: true }));
  expect(lease.fencingToken).toBe(timeUs(setup));
  await setup.release(lease);
  const plain = await setup.run(fenced(setup).tryAcquire("a", { fencing: false }));
  expect(plain?.fencingToken).toBeUndefined();
  await setup.release(plain);
});

it("without the option there is no fencing token, and no trace of it in the commands", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock().acquire("a"));
  expect(lease.fencingToken).toBeUndefined();
  expect(lease.toJSON()).toMatchObject({ fencingToken: undefined });
  expect(fences(setup)).toEqual([null, null, null]);
  await setup.run(lease.extend());
  await setup.release(lease);
  for (const { command } of setup.sent()) expect(command.join()).not.toContain("fence");
});

it("a fencing token is in the lease that work gets, and in its JSON", async () => {
  const setup = createSetup(3);
  const redlock = fenced(setup);
  const token = await setup.run(redlock.using("a", (lease) => lease.fencingToken));
  expect(token).toBe(timeUs(setup));
  const seen = await setup.run(redlock.tryUsing("a", (lease) => lease.toJSON()));
  expect(seen).toMatchObject({ ran: true, value: { fencingToken: token + 1 } });
});

it("fencing tokens take one round trip each in a thousand acquisitions of one process, many within a millisecond", async () => {
  const setup = createSetup(3);
  const redlock = fenced(setup);
  let last = 0;
  for (let count = 0; count < 1_000; count++) {
    const token = await turn(setup, redlock, `resource-${count % 3}`);
    expect(token).toBeGreaterThan(last);
    last = token;
    if (count % 7 === 0) await setup.clock.advance(count % 4);
  }
  expect(setup.sent("acquire")).toHaveLength(3_000);
  expect(setup.sent("extend")).toEqual([]);
});

it("fencing works on nodes that do not know the scripts yet", async () => {
  const setup = createSetup(3);
  for (const { memory } of setup.nodes) memory.flushScripts();
  const lease = await setup.run(fenced(setup).acquire("a"));
  await setup.run(lease.extend());
  expect(lease.fencingToken).toBe(timeUs(setup));
  await setup.release(lease);
});

it("the fencing option has to be true or false", () => {
  const setup = createSetup(3);
  expect(() => setup.redlock({ fencing: 1 as never })).toThrow(
    new TypeError("fencing must be true or false, got 1"),
  );
});

it("a later holder in the same microsecond gets a larger token, by a second round trip", async () => {
  const setup = createSetup(3);
  const earlier = await turn(setup, fenced(setup));
  const lease = await setup.run(fenced(setup).acquire("a"));
  expect(lease.fencingToken).toBe(earlier + 1);
  expect(fences(setup)).toEqual(Array(3).fill(earlier + 1));
  expect(kinds(setup)).toEqual(["acquire", "release", "acquire", "extend"]);
  await setup.release(lease);
});

it("a later holder gets a larger token even if its clock is behind", async () => {
  const setup = createSetup();
  const earlier = await turn(setup, fenced(setup));
  await setup.clock.advance(100);
  expect(await turn(setup, fenced(setup, { skewMs: -5_000 }))).toBe(earlier + 1);
  expect(await turn(setup, fenced(setup))).toBe(timeUs(setup));
});

it("a later holder gets a larger token than one that had it on another majority", async () => {
  const setup = createSetup(3);
  const [one, two, three] = setup.nodes as [
    (typeof setup.nodes)[0],
    (typeof setup.nodes)[0],
    (typeof setup.nodes)[0],
  ];
  // A failed attempt touches node 1 only: counters per node would now say 1, 0, 0.
  two.fault = refused;
  three.fault = refused;
  await setup.failure(fenced(setup, { skewMs: 3 }).acquire("a", { waitMs: 0 }));
  two.fault = undefined;
  const first = await turn(setup, fenced(setup, { skewMs: 2 }));
  three.fault = undefined;
  one.fault = refused;
  const second = await turn(setup, fenced(setup));
  expect(second).toBeGreaterThan(first);
  one.fault = undefined;
  expect(await turn(setup, fenced(setup, { skewMs: -9_000 }))).toBeGreaterThan(second);
});

it("a later holder of several resources gets one token that is larger than all of theirs", async () => {
  const setup = createSetup(3);
  const a = await turn(setup, fenced(setup, { skewMs: 2_000 }), "a");
  const c = await turn(setup, fenced(setup, { skewMs: 1_000 }), "c");
  expect(c).toBeLessThan(a);
  const lease = await setup.run(fenced(setup).acquire(["c", "b", "a"]));
  expect(lease.fencingToken).toBe(a + 1);
  for (const key of ["lock:a", "lock:b", "lock:c"]) {
    expect(fences(setup, key)).toEqual(Array(3).fill(a + 1));
  }
  await setup.release(lease);
  expect(await turn(setup, fenced(setup, { skewMs: -2_000 }), "b")).toBe(a + 2);
});

it("a later holder gets a larger token after a forced release, which deletes no fence", async () => {
  const setup = createSetup(3);
  const redlock = fenced(setup);
  const lease = await setup.run(redlock.acquire("a"));
  await setup.run(redlock.forceRelease("a"));
  expect(fences(setup)).toEqual(Array(3).fill(lease.fencingToken));
  expect(await turn(setup, fenced(setup, { skewMs: -1_000 }))).toBe(lease.fencingToken + 1);
});

it("a later holder gets a larger token than a lease that was repaired on one node while another node forgot it", async () => {
  const setup = createSetup(3);
  setup.node(2).fault = only("acquire", first(1, refused));
  const lease = await setup.run(fenced(setup).acquire("a"));
  await setup.run(lease.extend());
  await setup.clock.settle();
  expect(fences(setup)).toEqual(Array(3).fill(lease.fencingToken));
  await setup.release(lease);
  setup.node(1).memory.flush();
  setup.node(0).fault = refused;
  expect(await turn(setup, fenced(setup, { skewMs: -1_000 }))).toBeGreaterThan(lease.fencingToken);
});

it.each([
  ["years ahead", 3 * YEAR_MS],
  ["years behind", -3 * YEAR_MS],
  ["in the year 3000, beyond what a number can hold", 1_000 * YEAR_MS],
  ["before 1970", -100 * YEAR_MS],
  ["ahead by more than 10 s", 10_001],
  ["behind by more than 10 s", -10_001],
])(
  "a client whose clock is %s gets a token by the nodes' time, in two round trips",
  async (_, skewMs) => {
    const setup = createSetup(3);
    const before = await turn(setup, fenced(setup));
    await setup.clock.advance(1_000);
    expect(await turn(setup, fenced(setup, { skewMs }))).toBe(timeUs(setup) + 1);
    expect(setup.sent("acquire")).toHaveLength(6);
    expect(setup.sent("extend")).toHaveLength(3);
    expect(timeUs(setup)).toBeGreaterThan(before);
  },
);

it.each([10_000, -10_000])(
  "a client whose clock is wrong by up to 10 s (%i ms) gets its own time as the token",
  async (skewMs) => {
    const setup = createSetup(3);
    expect(await turn(setup, fenced(setup, { skewMs }))).toBe(timeUs(setup) + skewMs * 1_000);
    expect(setup.sent("extend")).toEqual([]);
  },
);

it.each([3 * YEAR_MS, -3 * YEAR_MS, 9_000, -9_000])(
  "a clock that is wrong by %i ms does not change the order of tokens once fences have expired",
  async (skewMs) => {
    const setup = createSetup(3);
    const before = await turn(setup, fenced(setup));
    const its = await turn(setup, fenced(setup, { skewMs }));
    expect(its).toBeGreaterThan(before);
    await setup.clock.advance(DAY_MS + 10_001);
    expect(fences(setup)).toEqual([null, null, null]);
    const after = await turn(setup, fenced(setup));
    expect(after).toBeGreaterThan(its);
    await setup.clock.advance(DAY_MS + 10_001);
    expect(await turn(setup, fenced(setup, { skewMs }))).toBeGreaterThan(after);
  },
);

it("a client does not repeat a token when its clock is set back", async () => {
  const setup = createSetup(3);
  const redlock = fenced(setup);
  const before = await turn(setup, redlock);
  setup.clock.jumpWall(-60_000);
  const lease = await setup.run(redlock.acquire("a"));
  expect(lease.fencingToken).toBeGreaterThan(before);
  await setup.release(lease);
});

describe("a token that nodes did not store at once", () => {
  /** Another client's lease, just now: the next one takes two rounds. */
  async function behind(setup: TestSetup): Promise<number> {
    return turn(setup, fenced(setup, { skewMs: 1_000 }));
  }

  it("a token is not returned before a quorum has stored it", async () => {
    const setup = createSetup(3);
    const before = await behind(setup);
    for (const node of setup.nodes.slice(1)) node.fault = only("extend", late(setup.clock, 100));
    const waiter = setup.watch(fenced(setup).acquire("a"));
    await setup.clock.advance(99);
    expect(waiter.state).toBe("pending");
    expect(fences(setup)).toEqual([before + 1, before, before]);
    await setup.clock.advance(1);
    expect(waiter).toMatchObject({ state: "resolved", value: { fencingToken: before + 1 } });
    await setup.release(waiter.value as Lease);
  });

  it.each([
    ["lost", lost],
    ["executed without an answer", mute],
    ["refused", refused],
  ] as [string, Fault][])(
    "an acquisition fails if a majority's commands to store its token are %s",
    async (_, fault) => {
      const setup = createSetup(3);
      await behind(setup);
      for (const node of setup.nodes.slice(1)) node.fault = only("extend", fault);
      const error = await setup.failure(fenced(setup).acquire("a", { waitMs: 0 }));
      expect(error).toMatchObject({ code: "QUORUM_UNREACHABLE" });
      await setup.clock.settle();
      expect(setup.keys()).toEqual([]);
    },
  );

  it("an acquisition fails if its keys are gone when the token is stored, as the nodes check whose they are", async () => {
    const setup = createSetup(3);
    const before = await behind(setup);
    for (const node of setup.nodes.slice(0, 2)) {
      node.fault = only("extend", (_, execute) => {
        node.memory.execute(["SET", "lock:a", "other", "PX", "5000"]);
        return execute();
      });
    }
    const error = await setup.failure(fenced(setup).acquire("a", { waitMs: 0 }));
    expect(error).toMatchObject({ code: "RESOURCE_HELD", remainingMs: 5_000 });
    expect(fences(setup).slice(0, 2)).toEqual([before, before]);
    await setup.clock.advance(5_001);
  });

  it("an acquisition fails if storing the token leaves no validity", async () => {
    const setup = createSetup(3);
    await behind(setup);
    // The process stands still while the answers come.
    setup.node(1).fault = only("extend", async (_, execute) => {
      const reply = await execute();
      setup.clock.freeze(9_900);
      return reply;
    });
    const error = await setup.failure(fenced(setup).acquire("a", { waitMs: 0 }));
    expect(error).toMatchObject({
      code: "QUORUM_UNREACHABLE",
      cause: { message: "the answers took 9900 ms, too long for a TTL of 10000 ms" },
    });
  });

  it("an abort while the token is being stored leaves nothing behind", async () => {
    const setup = createSetup(3);
    await behind(setup);
    for (const node of setup.nodes) node.fault = only("extend", late(setup.clock, 100));
    const controller = new AbortController();
    const waiter = setup.watch(fenced(setup).acquire("a", { signal: controller.signal }));
    await setup.clock.advance(50);
    controller.abort(new Error("enough"));
    await setup.clock.settle();
    expect(waiter).toMatchObject({ state: "rejected", error: { message: "enough" } });
    await setup.clock.advance(600);
    expect(setup.keys()).toEqual([]);
  });

  it("storing the token does not move the deadline, which counts from the first round trip", async () => {
    const setup = createSetup(3);
    await behind(setup);
    for (const node of setup.nodes) node.fault = only("acquire", late(setup.clock, 100));
    const lease = await setup.run(fenced(setup).acquire("a", { ttlMs: 1_000, nodeTimeoutMs: 200 }));
    expect(lease.remainingMs()).toBe(1_000 - 12 - 100);
    await setup.release(lease);
  });

  it("a node whose fence is already larger counts as having stored the token", async () => {
    const setup = createSetup(3);
    const before = await behind(setup);
    setup
      .node(2)
      .memory.execute(["SET", fenceKey("lock:a"), String(before + 500), "PX", "90000000"]);
    setup.node(2).fault = only("acquire", slowReply(setup.clock, 10));
    setup.node(1).fault = only("extend", refused);
    const waiter = setup.watch(fenced(setup).acquire("a"));
    await setup.clock.advance(10);
    expect(waiter).toMatchObject({ value: { fencingToken: before + 1 } });
    expect(fences(setup)).toEqual([before + 1, before, before + 500]);
    await setup.release(waiter.value as Lease);
  });

  it("a node whose fence is not a number gives a failed vote that names the key", async () => {
    const setup = createSetup(3);
    setup.node(0).memory.execute(["SET", fenceKey("lock:a"), "other data"]);
    const lease = await setup.run(fenced(setup).acquire("a"));
    expect(lease.votes[0]).toMatchObject({
      outcome: "failed",
      cause: {
        message: expect.stringContaining(
          `${fenceKey("lock:a")} should hold a fencing token, not other data`,
        ),
      },
    });
    await setup.release(lease);
  });

  it("a node whose clock is centuries ahead gives a failed vote", async () => {
    const setup = createSetup(3);
    setup.node(0).memory.execute(["SET", fenceKey("lock:a"), String(2 ** 53), "PX", "90000000"]);
    const lease = await setup.run(fenced(setup).acquire("a"));
    expect(lease.fencingToken).toBe(timeUs(setup));
    expect(lease.votes[0]).toMatchObject({ outcome: "failed" });
    await setup.release(lease);
  });
});

it("a fence outlives its lease by a day", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(fenced(setup).acquire("a", { autoExtend: false }));
  expect(fenceTtlsMs(setup)).toEqual(Array(3).fill(DAY_MS + 10_000));
  await setup.clock.advance(4_000);
  await setup.run(lease.extend(60_000));
  expect(fenceTtlsMs(setup)).toEqual(Array(3).fill(DAY_MS + 60_000));
  await setup.run(lease.extend(1_000));
  expect(fenceTtlsMs(setup)).toEqual(Array(3).fill(DAY_MS + 60_000));
  await setup.release(lease);
});

it("a node that lost its fences gets them back with the next extension", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(fenced(setup).acquire("a"));
  setup.node(1).memory.execute(["DEL", fenceKey("lock:a")]);
  setup.node(2).memory.flush();
  await setup.run(lease.extend());
  await setup.clock.settle();
  expect(fences(setup)).toEqual(Array(3).fill(lease.fencingToken));
  expect(setup.values()).toEqual(["t1", "t1", "t1"]);
  await setup.release(lease);
});

it("a repair restores fences, whatever the time is by then", async () => {
  const setup = createSetup(5);
  const redlock = fenced(setup, { ttlMs: 60_000 });
  setup.quietAfterMs = 61_000;
  const lease = await setup.run(redlock.acquire(["a", "b"], { autoExtend: false }));
  await setup.clock.advance(30_000);
  setup.node(1).memory.execute(["DEL", "lock:a", fenceKey("lock:a")]);
  setup.node(2).memory.flush();
  await setup.run(lease.extend());
  await setup.clock.settle();
  for (const key of ["lock:a", "lock:b"]) {
    expect(fences(setup, key)).toEqual(Array(5).fill(lease.fencingToken));
  }
  expect(setup.sent("acquire")).toHaveLength(7);
  await setup.release(lease);
});

it("an extension never lowers a fence", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(fenced(setup).acquire("a"));
  const larger = String(lease.fencingToken + 7);
  setup.node(0).memory.execute(["SET", fenceKey("lock:a"), larger, "PX", "1000"]);
  await setup.run(lease.extend());
  expect(fences(setup)[0]).toBe(lease.fencingToken + 7);
  expect(fenceTtlsMs(setup)[0]).toBe(DAY_MS + 10_000);
  await setup.release(lease);
});

it("a command that is executed twice stores nothing the second time, and leaves fences alone", async () => {
  const setup = createSetup(3);
  const redlock = fenced(setup);
  const twice: Fault = async ({ options }, execute) => {
    if (options.key !== "lock:a") return execute();
    const reply = await execute();
    expect(reply).toBe(1);
    await setup.clock.advance(100);
    return execute();
  };
  for (const node of setup.nodes) node.fault = only("acquire", twice);
  const candidate = timeUs(setup);
  const lease = await redlock.acquire("a");
  // The second replies do not confirm that the candidate was stored, so another round stores a larger token.
  expect(lease.votes[0]).toMatchObject({ outcome: "granted", fence: candidate });
  expect(lease.fencingToken).toBe(candidate + 1);
  await setup.release(lease);
});

it("a lease that is handed over keeps its fencing token", async () => {
  const setup = createSetup(3);
  const giver = await setup.run(fenced(setup).acquire("a"));
  const handle = giver.handOver();
  expect(handle.fencingToken).toBe(giver.fencingToken);
  const taker = await setup.run(fenced(setup).restore(JSON.parse(JSON.stringify(handle))));
  expect(taker.fencingToken).toBe(giver.fencingToken);
  for (const { memory } of setup.nodes) memory.execute(["DEL", fenceKey("lock:a")]);
  await setup.run(taker.extend());
  expect(fences(setup)).toEqual(Array(3).fill(giver.fencingToken));
  await setup.release(taker);
});

it("a lease that is handed over to a client without fencing keeps its fencing token", async () => {
  const setup = createSetup(3);
  const giver = await setup.run(fenced(setup).acquire("a"));
  const taker = await setup.run(setup.redlock().restore(giver.handOver()));
  expect(taker.fencingToken).toBe(giver.fencingToken);
  await setup.release(taker);
});

it("a client with fencing refuses a handle without a fencing token", async () => {
  const setup = createSetup(3);
  const giver = await setup.run(setup.redlock().acquire("a"));
  const handle = giver.handOver();
  expect(handle).not.toHaveProperty("fencingToken");
  const error = await setup.failure(fenced(setup).restore(handle));
  expect(error).toBeInstanceOf(TypeError);
  expect(error).toMatchObject({ message: expect.stringMatching(/no fencing token/) });
  const taker = await setup.run(fenced(setup).restore(handle, { fencing: false }));
  expect(taker.fencingToken).toBeUndefined();
  await setup.release(taker);
});

it.each([0, -1, 1.5, "5", null, 2 ** 53])(
  "a client refuses a handle with the fencing token %j",
  async (bad) => {
    const setup = createSetup(3);
    const giver = await setup.run(fenced(setup).acquire("a"));
    const handle = giver.handOver();
    const error = await setup.failure(
      fenced(setup).restore({ ...handle, fencingToken: bad as number }),
    );
    expect(error).toBeInstanceOf(TypeError);
    await setup.release(await setup.run(fenced(setup).restore(handle)));
  },
);
