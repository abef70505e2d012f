import {
  once,
  ReadWriteLock,
  type RedisNode,
  Redlock,
  type RedlockOptions,
  releaseByOwner,
  runScheduled,
  Semaphore,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { Deployment } from "../deployment.ts";
import { notSent } from "../recording-node.ts";
import { heard } from "../test-setup.ts";

const NO_LIST: RedlockOptions = { onNodeListMismatch: "ignore" };
/** A chosen timeout turns the wait in a stall off. */
const ONE_TIMEOUT: RedlockOptions = { ...NO_LIST, waitMs: 0, nodeTimeoutMs: 500 };

/** Makes a node take `stepMs` for each command, one after the other. Commands for the shard `{hung}` get no answer. */
function slowDown(world: Deployment, stepMs: number, extras: Partial<RedisNode> = {}) {
  return (node: RedisNode): RedisNode => {
    let freeAtMs = 0;
    const send: RedisNode["send"] = async (command, options) => {
      if (options.key.includes("{hung}")) return new Promise(() => {});
      freeAtMs = Math.max(freeAtMs, world.clock.now) + stepMs;
      await world.sleep(freeAtMs - world.clock.now);
      return node.send(command, options);
    };
    return { ...node, send, ...extras };
  };
}

const startBatch = <Value>(count: number, call: (name: string) => Promise<Value>) =>
  Array.from({ length: count }, (_, index) => call(`job-${index}`));

const work = () => {};
/** Locks by owner need tokens of one length. */
const random = { uniform: () => 0.5, token: () => crypto.randomUUID() };
const OWNER = { owner: "ann", ttlMs: 10_000 };

/** Each resolves with true if it has succeeded. */
const CALLS: Record<string, (redlock: Redlock, name: string) => Promise<boolean>> = {
  using: (redlock, name) => redlock.using(name, { waitMs: 0 }, () => true),
  tryUsing: async (redlock, name) => (await redlock.tryUsing(name, work)).ran,
  "fenced locks": (redlock, name) => redlock.using(name, { fencing: true }, () => true),
  permits: (redlock, name) => new Semaphore(redlock, name, 2).using(() => true),
  readers: (redlock, name) => new ReadWriteLock(redlock, name).read.using(() => true),
  writers: (redlock, name) => new ReadWriteLock(redlock, name).write.using(() => true),
  once: async (redlock, name) => (await once(redlock, name, { keepMs: 60_000 }, work)).ran,
  runScheduled: async (redlock, name) => (await runScheduled(redlock, name, "today", work)).ran,
  forceRelease: async (redlock, name) => (await redlock.forceRelease(name)) === "expired",
  "locks by owner": async (redlock, name) =>
    (await tryAcquireOrExtendByOwner(redlock, name, OWNER)) &&
    (await releaseByOwner(redlock, name, { owner: "ann" })) === "released",
};

describe.each([
  { nodes: 1, ordered: true },
  { nodes: 1, ordered: false },
  { nodes: 3, ordered: true },
])("on servers without our scripts, %j,", ({ nodes, ordered }) => {
  it.each(Object.keys(CALLS))("a batch of %s outlasts the timeout", async (kind) => {
    const world = new Deployment(nodes);
    const redlock = world.redlock({ nodeTimeoutMs: 200, random }, slowDown(world, 40, { ordered }));
    const [failures, attempts] = [heard(redlock, "nodeFailed"), heard(redlock, "attempt")];
    const releases = heard(redlock, "released");

    const calls = startBatch(20, (name) => CALLS[kind]!(redlock, name));

    expect(await world.run(Promise.all(calls))).not.toContain(false);
    expect(failures).toEqual([]);
    expect(attempts.filter(({ verdict }) => verdict !== "won")).toEqual([]);
    expect(releases.filter(({ outcome }) => outcome !== "released")).toEqual([]);
  });
});

it("a lease is extended behind a batch", async () => {
  const world = new Deployment(1);
  const redlock = world.redlock({}, slowDown(world, 40));
  const lease = await world.run(redlock.acquire("a"));
  startBatch(50, (name) => redlock.using(name, work));
  await world.run(lease.extend());
  expect(world.clock.now).toBeGreaterThan(2_000);
});

it("the calls of several Redlocks on one client count as one batch", async () => {
  const world = new Deployment(1);
  const node = slowDown(world, 40, { client: {} })(world.servers[0]!);
  const calls = startBatch(30, (name) =>
    new Redlock([{ ...node }], { ...NO_LIST, clock: world.clock, waitMs: 0 }).using(name, () => 1),
  );
  expect(await world.run(Promise.all(calls))).toHaveLength(30);
});

it("a command times out one timeout after the last answer to an earlier one", async () => {
  const world = new Deployment(1, 0);
  const redlock = world.redlock(ONE_TIMEOUT, slowDown(world, 100));
  await world.run(redlock.using("earlier", work));
  const startMs = world.clock.now;
  startBatch(12, (name) => redlock.acquire(name));

  const error = await world.run(redlock.acquire("{hung}").catch((error) => error));

  expect(error).toMatchObject({ reason: "outage" });
  expect(error.message).toContain("no answer within 500 ms");
  expect(world.clock.now - startMs).toBeCloseTo(12 * 100 + 500, -1);
});

it("answers to later commands give a hung shard no more time", async () => {
  const world = new Deployment(1);
  const redlock = world.redlock(ONE_TIMEOUT, slowDown(world, 40));
  const hung = redlock.acquire("{hung}");
  startBatch(50, (name) => redlock.using(name, work));
  await expect(world.run(hung)).rejects.toMatchObject({ reason: "outage" });
  expect(world.clock.now).toBe(500);
});

it("a driver's own errors for earlier commands are no answers", async () => {
  const world = new Deployment(1);
  let errors = 0;
  const send: RedisNode["send"] = async () => {
    await world.sleep(++errors * 100);
    throw errors % 2 ? notSent() : new Error("Command timed out");
  };
  const redlock = world.redlock(ONE_TIMEOUT, (node) => ({ ...node, send }));
  await world.run(Promise.allSettled(startBatch(20, (name) => redlock.acquire(name))));
  expect(world.clock.now).toBe(500);
});

it("a batch that takes over half of the TTL fails with busy_process, and leaves no keys", async () => {
  const world = new Deployment(1);
  const redlock = world.redlock(
    { ...NO_LIST, ttlMs: 4_000, autoExtend: false },
    slowDown(world, 40),
  );
  await world.run(redlock.using("earlier", work));
  const startMs = world.clock.now;

  const calls = startBatch(60, (name) => redlock.tryAcquire(name).catch((error) => error));
  const errors = (await world.run(Promise.all(calls))).filter((value) => value instanceof Error);

  expect(world.clock.now - startMs).toBeCloseTo(2_000, -1);
  expect(errors).toHaveLength(11);
  for (const error of errors) {
    expect(error).toMatchObject({ code: "QUORUM_UNREACHABLE", reason: "busy_process" });
    expect(error.message).toMatch(/still answering earlier commands after 2000 ms .*raise ttlMs/);
  }
  await world.run(world.sleep(1_500));
  expect(Object.keys(world.servers[0]!.dump())).not.toContain("lock:job-59");
});

it("a try with minHoldMs waits behind a batch for half of that time, and its error does not blame the TTL", async () => {
  const world = new Deployment(1);
  const redlock = world.redlock(NO_LIST, slowDown(world, 40));
  startBatch(100, (name) => redlock.using(name, work));
  const call = redlock.tryUsing("last", { minHoldMs: 2_000 }, work);
  await expect(world.run(call)).rejects.toThrow("after 1000 ms (start fewer calls concurrently)");
});

it("a hung shard is an outage even if its timeout is half of the TTL", async () => {
  const world = new Deployment(1);
  const redlock = world.redlock({ ...NO_LIST, ttlMs: 1_000 }, slowDown(world, 10));
  redlock.using("earlier", work);
  await expect(world.run(redlock.tryAcquire("{hung}"))).rejects.toMatchObject({ reason: "outage" });
});

it("a slow minority times out although it answers, so it delays neither a try nor close", async () => {
  const world = new Deployment(3);
  const slow = slowDown(world, 100);
  const redlock = world.redlock(NO_LIST, (node) => (node.name === "s2" ? slow(node) : node));
  const failures = heard(redlock, "nodeFailed");
  await world.run(Promise.all(startBatch(40, (name) => redlock.using(name, work))));
  world.servers[0]!.execute(["SET", "lock:a", "other", "PX", "60000"]);

  expect(await world.run(redlock.tryAcquire("a"))).toBeNull();
  expect(world.clock.now).toBeLessThan(1_100);
  await world.run(redlock.close());
  expect(world.clock.now).toBeLessThan(1_700);
  expect(failures).toMatchObject([{ node: "s2" }]);
});

it("while one of three nodes hangs, the others keep their time for a backlog after a stall", async () => {
  const world = new Deployment(3);
  world.servers[2]!.hang();
  const redlock = world.redlock(NO_LIST, slowDown(world, 40));
  for (const name of ["a", "b", "c"]) await world.run(redlock.using(name, work));
  world.servers[1]!.hang();
  await world.run(redlock.acquire("d", { waitMs: 0 }).catch(() => {}));
  world.servers[1]!.resume();

  // The first calls would show a recovery if they were answered in time.
  for (const call of startBatch(15, (name) => redlock.inspect(name))) call.catch(() => {});
  const calls = startBatch(40, (name) => redlock.acquire(name, { waitMs: 0 }));
  expect(await world.run(Promise.all(calls))).toHaveLength(40);
});

it("a node that is a little slower than the others does not time out in a batch", async () => {
  const world = new Deployment(3);
  const adapt = (node: RedisNode) => slowDown(world, node.name === "s2" ? 45 : 30)(node);
  const redlock = world.redlock(NO_LIST, adapt);
  const failures = heard(redlock, "nodeFailed");
  await world.run(Promise.all(startBatch(40, (name) => redlock.acquire(name))));
  await world.run(redlock.close());
  expect(failures).toEqual([]);
});

it("the command of a hung node is aborted when a slow node has answered, too", async () => {
  const world = new Deployment(3);
  const signals: AbortSignal[] = [];
  const hang: RedisNode["send"] = (_, { signal }) => new Promise(() => signals.push(signal));
  const redlock = world.redlock(NO_LIST, (node) => {
    if (node.name === "s0") return { ...node, send: hang };
    return slowDown(world, 100)(node);
  });
  await world.run(Promise.all(startBatch(10, (name) => redlock.inspect(name))));
  expect(signals.map(({ aborted }) => aborted)).toEqual(Array(10).fill(true));
});

it.each([
  { options: { restartGuard: { maxTtlMs: 10_000 } }, holdMs: 10_000 },
  { options: { ttlMs: 60_000 }, holdMs: 8_000 },
])("a machine behind a backlog does not repeat a run: %j", async ({ options, holdMs }) => {
  const world = new Deployment(1);
  const [idle, busy] = [world.redlock(options), world.redlock(options, slowDown(world, 100))];
  if ("restartGuard" in options) await world.run(idle.trustNodes());
  let runs = 0;
  const run = (redlock: Redlock, id: string) =>
    runScheduled(redlock, "job", id, { minHoldMs: holdMs }, () => runs++);
  await world.run(run(busy, "yesterday"));

  await world.run(run(idle, "today"));
  // As late as the manual's bound allows.
  await world.run(world.sleep(holdMs / 2 - 5 * 500));
  for (const call of startBatch(holdMs / 100, (name) => busy.inspect(name))) call.catch(() => {});
  await world.run(run(busy, "today").catch(() => {}));

  expect(runs).toBe(2);
});
