import type { Lease, Redlock, RedlockOptions } from "@redlatch/core";
import { expect, it } from "vitest";
import { lost, only, refused } from "../recording-node.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";

const MARKER = "restart-guard:lock:";
const REFUSE_UNGUARDED = { restartGuard: { maxTtlMs: 10_000 } };

/** A client with the guard, after an operator's word that no older leases exist. */
async function guarded(setup: TestSetup, options: RedlockOptions = {}): Promise<Redlock> {
  const redlock = setup.redlock({ ...REFUSE_UNGUARDED, ...options });
  await setup.run(redlock.trustNodes());
  return redlock;
}

/** Whether one attempt gets the lock just now; gives it back. */
async function isFree(setup: TestSetup, redlock: Redlock, resource = "a"): Promise<boolean> {
  const lease = await setup.run(redlock.tryAcquire(resource)).catch(() => null);
  if (lease) await setup.release(lease);
  return lease !== null;
}

/** What a node says instead of a vote. */
async function findCause(setup: TestSetup, redlock: Redlock, node = 0): Promise<string> {
  const error = (await setup.failure(redlock.acquire("a", { waitMs: 0 }))) as {
    votes: Lease["votes"];
  };
  const vote = error.votes[node];
  return vote?.outcome === "failed" ? vote.cause.message : `${vote?.outcome}`;
}

it("a node with an unknown history abstains for maxTtlMs, and says why, for how long and what to do", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock(REFUSE_UNGUARDED);
  const error = await setup.failure(redlock.acquire("a", { waitMs: 0 }));
  expect(error).toMatchObject({
    code: "QUORUM_UNREACHABLE",
    message: expect.stringMatching(
      /node-1: quarantined for another 10000 ms: it may have forgotten locks .*trustNodes\(\)/,
    ),
    votes: [{ quarantinedMs: 10_000 }, { quarantinedMs: 10_000 }, { quarantinedMs: 10_000 }],
  });
  await setup.clock.advance(9_999);
  expect(await findCause(setup, redlock)).toContain("another 1 ms");
  await setup.clock.advance(1);
  expect(await isFree(setup, redlock)).toBe(true);
});

it("a call that waits long enough gets the lock when nodes with an unknown history may vote again", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock(REFUSE_UNGUARDED).acquire("a", { waitMs: 20_000 }));
  expect(setup.clock.now).toBeGreaterThanOrEqual(10_000);
  expect(setup.clock.now).toBeLessThan(12_000);
  await setup.release(lease);
});

it("a call gets the lock if nodes with an unknown history may vote again just before its time is over", async () => {
  const setup = createSetup(3);
  const options = { ttlMs: 500, restartGuard: { maxTtlMs: 500 } };
  await setup.release(await setup.run(setup.redlock(options).acquire("a", { waitMs: 600 })));
  expect(setup.clock.now).toBeLessThanOrEqual(600);
});

it("a node with an unknown history is seldom asked if too few others could grant, whatever releases are published", async () => {
  const setup = createSetup(4, { canSubscribe: true });
  await guarded(setup);
  for (const { memory } of setup.nodes.slice(2)) memory.flush();
  const redlock = setup.redlock({ ...REFUSE_UNGUARDED, retryDelayMs: 10 });
  const waiting = setup.watch(redlock.acquire("a", { waitMs: 20_000 }));
  for (let time = 0; time < 90; time++) {
    await setup.clock.advance(100);
    for (const { memory } of setup.nodes) memory.execute(["PUBLISH", "lock:a", ""]);
  }
  expect(setup.sent("acquire").length / 4).toBeLessThan(100);
  await setup.clock.advance(2_000);
  expect(waiting).toMatchObject({ state: "resolved", atMs: expect.closeTo(10_000, -2) });
  await setup.release(waiting.value);
});

it("a node with an unknown history votes at once after trustNodes, for every client, and costs one command per attempt", async () => {
  const setup = createSetup(3);
  const votes = await setup.run(setup.redlock(REFUSE_UNGUARDED).trustNodes());
  expect(votes.map(({ outcome }) => outcome)).toEqual(["granted", "granted", "granted"]);
  const before = setup.sent().length;
  const lease = await setup.run(setup.redlock(REFUSE_UNGUARDED).acquire("a"));
  expect(setup.sent().length - before).toBe(3);
  await setup.release(lease);
});

it.each(["FLUSHALL", "a restart without data"])(
  "a node has an unknown history after %s",
  async (what) => {
    const setup = createSetup(3);
    const redlock = await guarded(setup);
    for (const { memory } of setup.nodes.slice(0, 2)) {
      if (what === "FLUSHALL") memory.flush();
      else memory.restart();
    }
    expect(await isFree(setup, redlock)).toBe(false);
    await setup.clock.advance(9_999);
    expect(await isFree(setup, redlock)).toBe(false);
    await setup.clock.advance(1);
    expect(await isFree(setup, redlock)).toBe(true);
  },
);

it.each([
  ["a restart", (setup: TestSetup) => setup.node(0).memory.restart({ persistence: "all" })],
  [
    "a fail-over and back to a process that never restarted",
    (setup: TestSetup) => setup.node(0).memory.failOver(setup.node(0).memory.snapshot()),
  ],
])(
  "a node that may have lost its last data abstains after %s, while the others vote",
  async (_, disaster) => {
    const setup = createSetup(3);
    const redlock = await guarded(setup);
    disaster(setup);
    setup.node(1).fault = refused;
    expect(await findCause(setup, redlock)).toMatch(/^quarantined for another 10000 ms/);
    setup.node(1).fault = undefined;
    expect(await isFree(setup, redlock)).toBe(true);
    await setup.clock.advance(10_000);
    setup.node(1).fault = refused;
    expect(await isFree(setup, redlock)).toBe(true);
  },
);

// With fencing, a quarantine lasts at least 30 seconds, so the TTLs lie on both sides of that.
it.each([
  { maxTtlMs: 10_000, fencing: false, quarantineMs: 10_000 },
  { maxTtlMs: 60_000, fencing: false, quarantineMs: 60_000 },
  { maxTtlMs: 10_000, fencing: true, quarantineMs: 30_000 },
  { maxTtlMs: 60_000, fencing: true, quarantineMs: 60_000 },
])(
  "no other process gets a lock for $quarantineMs ms after a majority has forgotten it (maxTtlMs: $maxTtlMs, fencing: $fencing)",
  async ({ maxTtlMs, fencing, quarantineMs }) => {
    const setup = createSetup(3);
    setup.quietAfterMs += maxTtlMs;
    const options = { fencing, ttlMs: maxTtlMs, restartGuard: { maxTtlMs } };
    const holder = await guarded(setup, options);
    const rival = setup.redlock(options);
    const lease = await setup.run(holder.acquire("a", { autoExtend: false }));
    for (const { memory } of setup.nodes.slice(0, 2)) memory.restart();
    for (let elapsedMs = 0; elapsedMs < quarantineMs; elapsedMs += 1_000) {
      expect(lease.isHeld()).toBe(elapsedMs < maxTtlMs);
      expect(await isFree(setup, rival), `after ${elapsedMs} ms`).toBe(false);
      await setup.clock.advance(1_000);
    }
    expect(lease.isHeld()).toBe(false);
    expect(await isFree(setup, rival)).toBe(true);
  },
);

it("a node that restarts in quarantine begins its quarantine again", async () => {
  const setup = createSetup(1);
  const redlock = await guarded(setup);
  setup.node(0).memory.restart({ persistence: "all" });
  expect(await isFree(setup, redlock)).toBe(false);
  await setup.clock.advance(6_000);
  setup.node(0).memory.restart({ persistence: "all" });
  expect(await isFree(setup, redlock)).toBe(false);
  await setup.clock.advance(9_999);
  expect(await isFree(setup, redlock)).toBe(false);
  await setup.clock.advance(1);
  expect(await isFree(setup, redlock)).toBe(true);
});

it("a node abstains only for maxTtlMs even if its clock was years ahead when it came back", async () => {
  const setup = createSetup(1);
  const redlock = await guarded(setup);
  const { memory } = setup.node(0);
  const id = String(memory.dump()[MARKER]?.value);
  memory.execute(["SET", MARKER, `${id} ${setup.clock.wallMs() + 1e11}`]);
  expect(await isFree(setup, redlock)).toBe(false);
  await setup.clock.advance(10_000);
  expect(await isFree(setup, redlock)).toBe(true);
});

it("with durable: true, a restarted node abstains only if its marker is missing", async () => {
  const setup = createSetup(1);
  const redlock = await guarded(setup, { restartGuard: { maxTtlMs: 10_000, durable: true } });
  setup.node(0).memory.restart({ persistence: "all" });
  expect(await isFree(setup, redlock)).toBe(true);
  setup.node(0).memory.restart();
  expect(await isFree(setup, redlock)).toBe(false);
  await setup.clock.advance(10_000);
  expect(await isFree(setup, redlock)).toBe(true);
});

it("a node's marker has no time any more once the quarantine is over", async () => {
  const setup = createSetup(1);
  const redlock = setup.redlock(REFUSE_UNGUARDED);
  expect(await isFree(setup, redlock)).toBe(false);
  const marker = () => String(setup.node(0).memory.dump()[MARKER]?.value);
  expect(marker()).toMatch(/^10000:[0-9a-f]{40} \d+$/);
  await setup.clock.advance(40_001);
  expect(await isFree(setup, redlock)).toBe(true);
  expect(marker()).toMatch(/^10000:[0-9a-f]{40}$/);
});

it("a holder extends, repairs, hands over and restores its lease while nodes abstain", async () => {
  const setup = createSetup(3);
  const redlock = await guarded(setup);
  const lease = await setup.run(redlock.acquire("a"));
  setup.node(0).memory.restart();
  setup.node(1).memory.restart({ persistence: "all" });
  await setup.run(lease.extend());
  await setup.clock.settle();
  expect(setup.values()).toEqual(["t1", "t1", "t1"]);
  setup.node(2).fault = refused;
  await setup.run(lease.extend());
  const restored = await setup.run(redlock.restore(lease.handOver()));
  setup.node(2).fault = undefined;
  await setup.clock.advance(1_000);
  await setup.release(restored);
});

it("a node that abstains still names the holder, so that the error is held and not unreachable", async () => {
  const setup = createSetup(1);
  const redlock = await guarded(setup);
  const lease = await setup.run(redlock.acquire("a"));
  setup.node(0).memory.restart({ persistence: "all" });
  expect(await setup.run(setup.redlock(REFUSE_UNGUARDED).tryAcquire("a"))).toBeNull();
  await setup.release(lease);
});

it("a node that lost its fences abstains until no older candidate can win with its vote", async () => {
  const setup = createSetup(3);
  const clockAt = (skewMs: number) => ({
    monotonicMs: () => setup.clock.monotonicMs(),
    wallMs: () => setup.clock.wallMs() + skewMs,
    after: setup.clock.after.bind(setup.clock),
  });
  const options = { fencing: true, ttlMs: 1_000, restartGuard: { maxTtlMs: 1_000 } } as const;
  await setup.run(setup.redlock(options).trustNodes());
  setup.node(2).fault = refused;
  const predecessor = await setup.run(
    setup.redlock({ ...options, clock: clockAt(9_900) }).acquire("a"),
  );
  await setup.release(predecessor);
  setup.node(2).fault = undefined;
  // Node 2 is all that a majority with node 3 has in common with the one before.
  setup.node(1).memory.restart();
  setup.node(0).fault = refused;
  const behind = setup.redlock({ ...options, clock: clockAt(-9_900) });
  expect(await findCause(setup, behind, 1)).toMatch(/^quarantined for another 30000 ms/);
  await setup.clock.advance(1_000);
  expect(await findCause(setup, behind, 1)).toMatch(/^quarantined for another 29000 ms/);
  await setup.clock.advance(29_000);
  const later = await setup.run(behind.acquire("a"));
  expect(later.fencingToken).toBeGreaterThan(predecessor.fencingToken as number);
  await setup.release(later);
  // A lease without a token needs no fences, and waits for maxTtlMs only.
  setup.node(1).memory.restart();
  const plain = setup.redlock({ ...options, fencing: false });
  expect(await isFree(setup, plain)).toBe(false);
  await setup.clock.advance(1_000);
  expect(await isFree(setup, plain)).toBe(true);
});

it("a TTL that would outlive the quarantine is refused by the constructor, a call, an extension and a hand-over", async () => {
  const setup = createSetup(1);
  const message = "ttlMs must be at most restartGuard.maxTtlMs, 10000, got";
  expect(() => setup.redlock({ ...REFUSE_UNGUARDED, ttlMs: 10_001 })).toThrow(
    new RangeError(`${message} 10001`),
  );
  expect(() => setup.redlock({ restartGuard: { maxTtlMs: 5_000 } })).toThrow(RangeError);
  const redlock = await guarded(setup);
  const before = setup.sent().length;
  expect(await setup.failure(redlock.acquire("a", { ttlMs: 20_000 }))).toEqual(
    new RangeError(`${message} 20000`),
  );
  expect(setup.sent()).toHaveLength(before);
  const lease = await setup.run(redlock.acquire("a"));
  const held = setup.sent().length;
  expect(await setup.failure(lease.extend(10_001))).toEqual(new RangeError(`${message} 10001`));
  expect(await setup.failure(lease.extend({ addMs: 5_000 }))).toBeInstanceOf(RangeError);
  expect(setup.sent()).toHaveLength(held);
  expect(lease.isHeld()).toBe(true);
  await setup.run(lease.extend());
  const handle = lease.handOver();
  expect(await setup.failure(redlock.restore({ ...handle, ttlMs: 10_001 }))).toBeInstanceOf(
    RangeError,
  );
  await setup.release(await setup.run(redlock.restore(handle)));
});

it.each([
  5,
  null,
  {},
  { maxTtlMs: 9 },
  { maxTtlMs: 10.5 },
  { maxTtlMs: 10_000, durable: 1 },
  { maxTtlMs: 10_000, durble: true },
])("the restart guard %j is refused", (restartGuard) => {
  const wrong = () => createSetup(1).redlock({ restartGuard: restartGuard as never });
  expect(wrong).toThrow(/^restartGuard must be false, or \{ maxTtlMs, durable\? \}/);
});

it("trustNodes is refused without the restart guard", async () => {
  const setup = createSetup(1);
  expect(await setup.failure(setup.redlock().trustNodes())).toEqual(
    new TypeError("trustNodes() needs the option restartGuard"),
  );
});

it("a node gives a failed vote if clients have another restart guard, until trustNodes is called", async () => {
  const setup = createSetup(1);
  await guarded(setup);
  const other = setup.redlock({ restartGuard: { maxTtlMs: 20_000 } });
  expect(await findCause(setup, other)).toMatch(
    /^the restart guard differs from the one stored on this node \(10000 ms\): all clients need the same/,
  );
  const durable = setup.redlock({ restartGuard: { maxTtlMs: 10_000, durable: true } });
  expect(await findCause(setup, durable)).toMatch(/differs from the one/);
  await setup.run(other.trustNodes());
  expect(await isFree(setup, other)).toBe(true);
  expect(await findCause(setup, setup.redlock(REFUSE_UNGUARDED))).toMatch(/\(20000 ms\)/);
});

// That real servers give these answers is shown in test/real-servers/quorum.
it.each([
  ["unknown", /needs a master that answers INFO in scripts.*\+info.*Redis Cloud.*do not/],
  ["spread", /does not work on a Redis Cluster/],
  ["evicting", /needs maxmemory-policy noeviction/],
  [`${"f".repeat(40)} 0`, /or behind twemproxy/],
])(
  "a node on which the restart guard does not work gives a failed vote that says so: %s",
  async (answer, cause) => {
    const setup = createSetup(1);
    setup.node(0).fault = only("other", () => Promise.resolve(answer));
    expect(await findCause(setup, setup.redlock(REFUSE_UNGUARDED))).toMatch(cause);
  },
);

it("a cluster that does not even run the restart guard's script gives a failed vote that says so", async () => {
  const setup = createSetup(1);
  const message = "CROSSSLOT Keys in request don't hash to the same slot";
  setup.node(0).fault = only("acquire", () => Promise.reject(new Error(message)));
  expect(await findCause(setup, setup.redlock(REFUSE_UNGUARDED))).toMatch(
    /^the restart guard does not work on a Redis Cluster/,
  );
});

it("inspect shows nodes that abstain, for how long, and who holds the resource all the same", async () => {
  const setup = createSetup(3);
  const redlock = await guarded(setup);
  const lease = await setup.run(redlock.acquire("a"));
  setup.node(0).memory.restart();
  setup.node(1).memory.restart({ persistence: "all" });
  await setup.run(redlock.inspect("a"));
  await setup.clock.advance(1_000);
  expect(await setup.run(redlock.inspect("a"))).toMatchObject({
    verdict: "held",
    nodes: [
      { node: "node-1", state: "quarantined", quarantinedMs: 9_000 },
      { node: "node-2", state: "held", token: "t1", quarantinedMs: 9_000 },
      { node: "node-3", state: "held", token: "t1" },
    ],
  });
  await setup.release(lease);
  expect(await setup.run(redlock.inspect("a"))).toMatchObject({ verdict: "unreachable" });
  await setup.run(redlock.trustNodes());
  expect(await setup.run(redlock.inspect("a"))).toMatchObject({ verdict: "free" });
});

it("nodes that abstain are reported by one event at the beginning and one at the end", async () => {
  const setup = createSetup(1);
  const redlock = await guarded(setup);
  const failures = heard(redlock, "nodeFailed");
  const recoveries = heard(redlock, "nodeRecovered");
  setup.node(0).memory.restart();
  for (let attempt = 0; attempt < 5; attempt++) {
    expect(await isFree(setup, redlock)).toBe(false);
    await setup.clock.advance(1_000);
  }
  expect(failures).toMatchObject([
    {
      node: "node-1",
      cause: { message: expect.stringContaining("quarantined for another 10000 ms") },
    },
  ]);
  expect(recoveries).toEqual([]);
  await setup.run(redlock.trustNodes());
  expect(recoveries).toEqual([{ node: "node-1" }]);
});

it("trustNodes reports the nodes on which it did not work", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock(REFUSE_UNGUARDED);
  setup.node(0).fault = refused;
  const votes = await setup.run(redlock.trustNodes());
  expect(votes.map(({ outcome }) => outcome)).toEqual(["failed", "granted", "granted"]);
  setup.node(1).fault = lost;
  expect(await setup.failure(redlock.trustNodes())).toMatchObject({
    code: "QUORUM_UNREACHABLE",
    message: expect.stringMatching(/^no quorum for the restart guard: 1 of 3 nodes answered/),
  });
});
