import {
  extendByOwner,
  type Lease,
  type Redlock,
  type RedlockOptions,
  releaseByOwner,
  tryAcquireOrExtendByOwner,
  type Vote,
} from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { createProcesses } from "../by-owner/processes.ts";
import { type Fault, lost, only, pause, refused, slowReply } from "../recording-node.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";

/** Three nodes, of which the first two are one server under two names. */
function createPair(): TestSetup {
  const setup = createSetup(3);
  const [server, otherName] = [setup.node(0), setup.node(1)];
  otherName.fault = ({ command }) => server.memory.send(command);
  return setup;
}

const failures = (votes: readonly Vote[]) =>
  votes.flatMap((vote) => (vote.outcome === "failed" ? [[vote.node, vote.cause.message]] : []));

/** Test keys are the only ones with a value that begins with a colon. */
const comparisons = (setup: TestSetup): number =>
  setup.sent("acquire").filter(({ command }) => command.some((arg) => arg.startsWith(":"))).length;

/** Acquires a lock, and waits until all nodes have answered. */
async function acquire(setup: TestSetup, redlock: Redlock): Promise<Lease> {
  const lease = await setup.run(redlock.acquire("a"));
  await setup.clock.advance(20);
  return lease;
}

const BOTH = /^node-1 and node-2 are the same server/;
const KINDS: readonly RedlockOptions[] = [
  {},
  { fencing: true },
  { restartGuard: { maxTtlMs: 30_000 } },
  { fencing: true, restartGuard: { maxTtlMs: 30_000 } },
];

describe.each(KINDS)("one server under two names, with %o", (options) => {
  const createRedlock = async (setup: TestSetup): Promise<Redlock> => {
    const redlock = setup.redlock(options);
    if (options.restartGuard) await setup.run(redlock.trustNodes());
    return redlock;
  };

  it.each([0, 1])("has one vote, whichever name is slower: node %i", async (slower) => {
    const setup = createPair();
    const redlock = await createRedlock(setup);
    const failed = heard(redlock, "nodeFailed");
    const { fault } = setup.node(1);
    setup.node(slower).fault = async (sent, execute) => {
      await new Promise<void>((resolve) => void setup.clock.after(5, resolve, true));
      return slower === 1 ? fault?.(sent, execute) : execute();
    };
    await setup.release(await acquire(setup, redlock));
    const lease = await acquire(setup, redlock);
    expect(failures(lease.votes)).toEqual([["node-2", expect.stringMatching(BOTH)]]);
    expect(failed.map(({ cause }) => cause.message)).toContainEqual(expect.stringMatching(BOTH));
    expect(await setup.release(lease)).toBe("released");
  });

  it("lets nobody else in when it has lost its data", async () => {
    const setup = createPair();
    const lease = await setup.run((await createRedlock(setup)).acquire("a"));
    setup.node(0).memory.execute(["DEL", "lock:a"]);
    expect(await setup.run((await createRedlock(setup)).tryAcquire("a"))).toBeNull();
    expect(lease.isHeld()).toBe(true);
    await setup.release(lease);
  });

  it("is no majority when the third node is away", async () => {
    const setup = createPair();
    const redlock = await createRedlock(setup);
    setup.node(2).fault = only("acquire", refused);
    const error = await setup.failure(redlock.acquire("a", { waitMs: 1_000 }));
    expect(error).toMatchObject({
      code: "QUORUM_UNREACHABLE",
      message: expect.stringMatching(/node-1 and node-2 are the same server/),
    });
  });
});

it("one server under two names is found even if the lock is released before its second answer", async () => {
  const setup = createPair();
  const { fault } = setup.node(1);
  setup.node(1).fault = (sent, execute) =>
    slowReply(setup.clock, 5)(sent, async () => fault?.(sent, execute));
  const redlock = setup.redlock();
  await setup.run(redlock.using("a", () => {}));
  await setup.clock.advance(20);
  const lease = await setup.run(redlock.acquire("a"));
  expect(failures(lease.votes)).toEqual([["node-2", expect.stringMatching(BOTH)]]);
  await setup.release(lease);
});

it("has its votes back when the second name leads to a server of its own", async () => {
  const setup = createPair();
  const redlock = setup.redlock();
  const recovered = heard(redlock, "nodeRecovered");
  await setup.release(await acquire(setup, redlock));
  setup.node(1).fault = undefined;
  await setup.clock.advance(10_000);
  await setup.release(await acquire(setup, redlock));
  const lease = await acquire(setup, redlock);
  expect(recovered).toContainEqual({ node: "node-2" });
  expect(setup.values()).toEqual([expect.any(String), expect.any(String), expect.any(String)]);
  await setup.release(lease);
});

it("separate servers keep their votes if the driver sends everything twice", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const failed = heard(redlock, "nodeFailed");
  for (const node of setup.nodes) {
    node.fault = async (_, execute) => {
      await execute();
      return execute();
    };
  }
  for (let cycle = 0; cycle < 20; cycle++) {
    const lease = await setup.run(redlock.acquire("a"));
    expect(failures(lease.votes)).toEqual([]);
    lease.release();
    await setup.clock.advance(100);
  }
  expect(failed).toEqual([]);
  expect(comparisons(setup)).toBe(20 * 3);
});

it("separate servers are compared again if some did not answer", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  let answers = false;
  for (const node of setup.nodes) {
    node.fault = async ({ command }, execute) => {
      const isComparison = command.some((arg) => arg.startsWith(":"));
      if (isComparison && !answers) throw new Error("ECONNRESET");
      await execute();
      return execute();
    };
  }
  expect(await setup.failure(redlock.tryAcquire("a"))).toMatchObject({
    code: "QUORUM_UNREACHABLE",
  });
  answers = true;
  const lease = await setup.run(redlock.acquire("a", { waitMs: 1_000 }));
  expect(failures(lease.votes)).toEqual([]);
  lease.release();
  await setup.clock.advance(1_000);
});

it("separate servers are not compared if a script has to be sent again, or keys are repaired", async () => {
  const setup = createSetup(3);
  for (const { memory } of setup.nodes) memory.execute(["SCRIPT", "FLUSH"]);
  const lease = await setup.run(setup.redlock().acquire("a"));
  setup.node(0).memory.execute(["DEL", "lock:a"]);
  await setup.run(lease.extend());
  await setup.clock.advance(100);
  expect(setup.values()).not.toContain(null);
  await setup.run(lease.extend());
  await setup.release(lease);
  expect(comparisons(setup)).toBe(0);
});

it("one server under two names is no majority for a restored lease", async () => {
  const setup = createPair();
  const handle = (await acquire(setup, setup.redlock())).handOver();
  setup.node(2).fault = refused;
  const error = await setup.failure(setup.redlock().restore(handle));
  expect(error).toMatchObject({
    code: "QUORUM_UNREACHABLE",
    message: expect.stringMatching(/node-1 and node-2 are the same server/),
  });
  await setup.clock.advance(10_000);
});

it.each([0, 1])(
  "one server under two names has one vote for a restored lease, whichever name is slower: node %i",
  async (slower) => {
    const setup = createPair();
    const handle = (await acquire(setup, setup.redlock())).handOver();
    const { fault } = setup.node(1);
    setup.node(slower).fault = async (sent, execute) => {
      await new Promise<void>((resolve) => void setup.clock.after(5, resolve, true));
      return slower === 1 ? fault?.(sent, execute) : execute();
    };
    const restored = await setup.run(setup.redlock().restore(handle));
    await setup.run(restored.extend());
    setup.node(2).fault = refused;
    expect(await setup.failure(restored.extend())).toMatchObject({ code: "QUORUM_UNREACHABLE" });
    setup.node(2).fault = undefined;
    await setup.release(restored);
  },
);

it("restoring compares separate servers without another round trip", async () => {
  const setup = createSetup(3);
  const handle = (await acquire(setup, setup.redlock())).handOver();
  for (const node of setup.nodes) node.fault = slowReply(setup.clock, 20);
  const startMs = setup.clock.monotonicMs();
  const restored = await setup.run(setup.redlock().restore(handle));
  expect(setup.clock.monotonicMs() - startMs).toBe(20);
  await setup.release(restored);
});

it("restoring does not wait for a node that hangs", async () => {
  const setup = createSetup(3);
  const handle = (await acquire(setup, setup.redlock())).handOver();
  setup.node(1).fault = lost;
  const startMs = setup.clock.monotonicMs();
  const restored = await setup.run(setup.redlock().restore(handle));
  expect(setup.clock.monotonicMs()).toBe(startMs);
  setup.node(1).fault = undefined;
  await setup.clock.advance(1_000);
  await setup.release(restored);
});

it.each([0, 1])(
  "a name that was away when the lock was acquired does not extend it a second time: node %i",
  async (away) => {
    const setup = createPair();
    const { fault } = setup.node(away);
    setup.node(away).fault = refused;
    const lease = await acquire(setup, setup.redlock());
    setup.node(away).fault = fault;
    setup.node(2).fault = refused;
    expect(await setup.failure(lease.extend())).toMatchObject({ code: "QUORUM_UNREACHABLE" });
    setup.node(2).fault = undefined;
    await setup.run(lease.extend());
    await setup.run(lease.extend());
    await setup.release(lease);
  },
);

it("a name that leads to another server after a failure does not extend a lock a second time", async () => {
  const setup = createSetup(3);
  const lease = await acquire(setup, setup.redlock());
  const [server, moved, third] = [setup.node(0), setup.node(1), setup.node(2)];
  moved.fault = refused;
  await setup.run(lease.extend());
  moved.fault = ({ command }) => server.memory.send(command);
  third.fault = refused;
  expect(await setup.failure(lease.extend())).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  third.fault = undefined;
  await setup.release(lease);
  moved.memory.execute(["DEL", "lock:a"]);
});

it("a name that leads to another server after a comparison does not acquire a lock a second time", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const first = await acquire(setup, redlock);
  const [server, moved, third] = [setup.node(0), setup.node(1), setup.node(2)];
  moved.fault = refused;
  await setup.run(first.extend());
  moved.fault = undefined;
  await setup.run(first.extend());
  expect(comparisons(setup)).toBe(3);
  await setup.release(first);
  await setup.clock.advance(3_000);
  moved.fault = ({ command }) => server.memory.send(command);
  third.fault = refused;
  expect(await setup.failure(redlock.acquire("a", { waitMs: 0 }))).toMatchObject({
    code: "QUORUM_UNREACHABLE",
  });
  third.fault = undefined;
});

it("servers without free memory refuse the comparison, but keep the locks that they have", async () => {
  const setup = createSetup(3);
  const handle = (await acquire(setup, setup.redlock())).handOver();
  const full: Fault = () => Promise.reject(new Error("OOM command not allowed"));
  for (const node of setup.nodes) node.fault = only("acquire", full);
  const restored = await setup.run(setup.redlock().restore(handle));
  await setup.run(restored.extend());
  await setup.release(restored);
});

it("nodes that need more than half their timeout extend a lock at once after an interruption", async () => {
  const setup = createSetup(3);
  const lease = await acquire(setup, setup.redlock({ nodeTimeoutMs: 100 }));
  for (const node of setup.nodes) node.fault = refused;
  await setup.failure(lease.extend());
  for (const node of setup.nodes) node.fault = slowReply(setup.clock, 60);
  await setup.run(lease.extend());
  await setup.release(lease);
});

it("a node whose connection fails only after the timeout is compared before its next vote counts", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock({ ttlMs: 4_000 }).acquire("a"));
  const { promise: hanging, reject: fail } = Promise.withResolvers<never>();
  setup.node(1).fault = only("extend", () => hanging);
  await setup.run(lease.extend());
  await setup.clock.advance(1_000);
  fail(new Error("ECONNRESET"));
  await setup.clock.settle();
  // The driver reconnects, and the name leads to the server of the first node. The third one is gone.
  setup.node(1).fault = ({ command }) => setup.node(0).memory.send(command);
  setup.node(2).fault = refused;
  expect(await setup.failure(lease.extend())).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  for (const node of setup.nodes) node.fault = undefined;
  await setup.release(lease);
  // The second node is left out for a while, so its old server keeps the key until that expires.
  await setup.clock.advance(4_000);
});

it("an extension does not wait for a node that hangs if another one has to be compared", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock({ ttlMs: 1_000 }).acquire("a"));
  setup.node(1).fault = refused;
  await setup.run(lease.extend());
  setup.node(1).fault = undefined;
  setup.node(2).fault = lost;
  const startMs = setup.clock.monotonicMs();
  await setup.run(lease.extend());
  expect(setup.clock.monotonicMs()).toBe(startMs);
  setup.node(2).fault = undefined;
  await setup.release(lease);
  await setup.clock.advance(1_000);
});

it("a lock is acquired while one node hangs and the driver sends everything twice", async () => {
  const setup = createSetup(3);
  for (const node of setup.nodes) {
    node.fault = async (_, execute) => {
      await execute();
      return execute();
    };
  }
  setup.node(2).fault = lost;
  const lease = await setup.run(setup.redlock().acquire("a", { waitMs: 0 }));
  setup.node(2).fault = undefined;
  lease.release();
  await setup.clock.advance(1_000);
});

it.each([
  [0, 1],
  [1, 0],
])(
  "a name that hung when the other one was compared does not extend a lock a second time: nodes %i and %i",
  async (away, hanging) => {
    const setup = createPair();
    const faults = setup.nodes.map(({ fault }) => fault);
    setup.node(away).fault = refused;
    const lease = await acquire(setup, setup.redlock());
    setup.node(away).fault = faults[away];
    setup.node(hanging).fault = lost;
    await setup.run(lease.extend());
    await setup.clock.advance(1_000);
    setup.node(hanging).fault = faults[hanging];
    setup.node(2).fault = refused;
    expect(await setup.failure(lease.extend())).toMatchObject({ code: "QUORUM_UNREACHABLE" });
    setup.node(2).fault = undefined;
    await setup.release(lease);
  },
);

it("a name that leads to another server during a comparison does not extend a lock a second time", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 4_000 });
  const lease = await acquire(setup, redlock);
  const other = await setup.run(redlock.acquire("b"));
  const [server, moved, third] = [setup.node(0), setup.node(1), setup.node(2)];
  moved.fault = refused;
  await setup.run(other.extend());
  moved.fault = undefined;
  // The third node keeps the comparison open.
  third.fault = lost;
  await setup.run(other.extend());
  moved.fault = refused;
  third.fault = refused;
  await setup.failure(lease.extend());
  moved.fault = ({ command }) => server.memory.send(command);
  expect(await setup.failure(lease.extend())).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  for (const node of setup.nodes) node.fault = undefined;
  await setup.release(lease);
  await setup.release(other);
  // The second node is left out for a while, so its old server keeps the keys until they expire.
  await setup.clock.advance(4_000);
});

it("a name does not extend a lock a second time if its comparison was not over in time", async () => {
  const setup = createSetup(3);
  const lease = await acquire(setup, setup.redlock());
  const [moved, away, server] = [setup.node(0), setup.node(1), setup.node(2)];
  moved.fault = refused;
  await setup.run(lease.extend());
  moved.fault = (sent) => slowReply(setup.clock, 5)(sent, () => server.memory.send(sent.command));
  server.fault = only("acquire", lost);
  await setup.run(lease.extend());
  await setup.clock.advance(1_000);
  server.fault = undefined;
  away.fault = refused;
  expect(await setup.failure(lease.extend())).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  for (const node of setup.nodes) node.fault = undefined;
  await setup.release(lease);
  // One of the names is left out for a while, so its server keeps the key until that expires.
  await setup.clock.advance(10_000);
});

const listTestKeys = ({ nodes }: TestSetup): string[] =>
  nodes.flatMap(({ memory }) => Object.keys(memory.dump())).filter((key) => /^lock:a:t/.test(key));

const ann = { owner: "ann", ttlMs: 60_000 };

describe.each([2_000, 50_000])("after a pause of %i ms", (pauseMs) => {
  it.each<[string, (redlock: Redlock, setup: TestSetup) => Promise<unknown>]>([
    ["tryAcquire", (redlock) => redlock.tryAcquire("a", ann)],
    ["tryAcquireOrExtendByOwner", (redlock) => tryAcquireOrExtendByOwner(redlock, "a", ann)],
    [
      "extendByOwner",
      (redlock, setup) => {
        setup.occupy([0], ann.ttlMs, "t000:ann");
        return extendByOwner(redlock, "a", ann);
      },
    ],
  ])("one server under two names is no majority for %s", async (_, call) => {
    const setup = createPair();
    const { memory } = setup.node(0);
    setup.node(2).fault = refused;
    // The process stops after it has set the test key under the first name.
    setup.node(1).fault = async ({ command }) => {
      await pause(setup.clock, 1);
      if (command.includes(":1")) setup.clock.freeze(pauseMs);
      return memory.send(command);
    };
    const [redlock] = createProcesses(setup);
    expect(await setup.failure(call(redlock, setup))).toMatchObject({
      code: "QUORUM_UNREACHABLE",
      message: expect.stringContaining("are the same server"),
    });
    await setup.clock.advance(2 * ann.ttlMs);
  });
});

it.each([
  [10_000, 10_000],
  [86_400_000, 60_000],
])("beside a lock with a TTL of %i ms, the test key expires after %i ms", async (ttlMs, keptMs) => {
  const setup = createPair();
  await setup.release(await acquire(setup, setup.redlock({ ttlMs })));
  await setup.clock.advanceTo(keptMs - 1);
  expect(listTestKeys(setup)).toHaveLength(2);
  await setup.clock.advanceTo(keptMs + 1);
  expect(listTestKeys(setup)).toEqual([]);
});

it.each([1, 3])("ordinary locks on %i servers create no test key", async (servers) => {
  const setup = createSetup(servers);
  const [holder, rival] = createProcesses(setup);
  const lease = await acquire(setup, holder);
  expect(await setup.run(rival.tryAcquire("a"))).toBeNull();
  await setup.run(lease.extend());
  await setup.release(lease);
  expect(await setup.run(tryAcquireOrExtendByOwner(holder, "a", ann))).toBe(true);
  expect(await setup.run(extendByOwner(rival, "a", ann))).toBe(true);
  expect(await setup.run(releaseByOwner(holder, "a", ann))).toBe("released");
  expect(listTestKeys(setup)).toEqual([]);
});

it("a second name has no vote if the first one does not answer the comparison, however long the round waits", async () => {
  const setup = createPair();
  setup.node(0).fault = (sent, execute) =>
    sent.command.includes(":0") ? lost(sent, execute) : execute();
  setup.node(2).fault = refused;
  const error = await setup.failure(setup.redlock().tryAcquire("a"));
  expect(error).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  setup.node(2).fault = undefined;
});

const COMPARISON_ERRORS = [
  "ECONNRESET",
  "BUSY Redis is busy running a script",
  "LOADING Redis is loading the dataset in memory",
  "NOPERM No permissions to access a key",
];

describe.each(COMPARISON_ERRORS)("if a comparison fails with %s", (message) => {
  /** Breaks the comparison of one name of a pair, and makes the third node refuse everything. */
  function breakComparison(setup: TestSetup, index: number): void {
    const { memory } = setup.node(0);
    setup.node(index).fault = ({ command }) =>
      command.includes(`:${index}`) ? Promise.reject(new Error(message)) : memory.send(command);
    setup.node(2).fault = refused;
  }

  it.each([0, 1])(
    "one server under two names is no majority for a lock: node %i",
    async (index) => {
      const setup = createPair();
      breakComparison(setup, index);
      const error = await setup.failure(setup.redlock().tryAcquire("a"));
      expect(error).toMatchObject({
        code: "QUORUM_UNREACHABLE",
        message: expect.stringContaining(message),
      });
      setup.node(2).fault = undefined;
    },
  );

  it.each([0, 1])(
    "one server under two names is no majority for an extension: node %i",
    async (index) => {
      const setup = createPair();
      const { fault } = setup.node(1);
      setup.node(1).fault = refused;
      const lease = await acquire(setup, setup.redlock());
      setup.node(1).fault = fault;
      breakComparison(setup, index);
      expect(await setup.failure(lease.extend())).toMatchObject({ code: "QUORUM_UNREACHABLE" });
      setup.node(2).fault = undefined;
      await setup.release(lease);
    },
  );

  it("the vote of the other name says whose comparison has failed", async () => {
    const setup = createPair();
    breakComparison(setup, 0);
    const { votes } = (await setup.failure(setup.redlock().tryAcquire("a"))) as { votes: Vote[] };
    expect(failures(votes)).toContainEqual([
      "node-2",
      `it may be the same server as node-1, which failed the comparison: ${message}`,
    ]);
    setup.node(2).fault = undefined;
  });
});
