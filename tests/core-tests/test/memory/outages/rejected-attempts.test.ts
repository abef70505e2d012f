import {
  Election,
  forget,
  once,
  ReadWriteLock,
  type Redlock,
  type RedlockOptions,
  runScheduled,
  Semaphore,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { type Fault, first, late, lost, only, pause, refused } from "../recording-node.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";
import { REJECTIONS } from "./rejections.ts";

const TTL_MS = 10_000;
const TIMEOUT_MS = 100;

/** Longer than the keys of any call could live. Those of a scheduled run stay for an hour. */
const UNTIL_QUIET_MS = 2 * 3_600_000;

const work = () => "done";

const CALLS: Record<string, (redlock: Redlock, signal: AbortSignal) => Promise<unknown>> = {
  using: (redlock) => redlock.using("a", work),
  tryUsing: (redlock) => redlock.tryUsing("a", work),
  "a call for two resources": (redlock) => redlock.using(["a", "b"], work),
  "a call with fencing": (redlock) => redlock.using("a", { fencing: true }, work),
  "a semaphore": (redlock) => new Semaphore(redlock, "a", 2).using(work),
  "a reader": (redlock) => new ReadWriteLock(redlock, "a").read.using(work),
  "a writer": (redlock) => new ReadWriteLock(redlock, "a").write.using(work),
  once: (redlock) => once(redlock, "a", { keepMs: 1_000 }, work),
  forget: (redlock) => forget(redlock, "a"),
  runScheduled: (redlock) => runScheduled(redlock, "a", "1", { outageWaitMs: 1_000 }, work),
  "a lock by owner": (redlock) =>
    tryAcquireOrExtendByOwner(redlock, "a", { owner: "tab", ttlMs: TTL_MS }),
  "a candidate": (redlock, signal) =>
    new Election(redlock, "a").run(() => {}, { once: true, signal }),
};

function start(nodes: number, traits = { atMostOnce: true }, options: RedlockOptions = {}) {
  const setup = createSetup(nodes);
  for (const node of setup.nodes) Object.assign(node, traits);
  const times = { ttlMs: TTL_MS, nodeTimeoutMs: TIMEOUT_MS, waitMs: 1_000 };
  return { setup, redlock: setup.redlock({ ...times, ...options }) };
}

/**
 * Makes a call, and waits until its background work is over. Resolves with its result or error. The signal stops a
 * candidate, which would otherwise campaign for ever.
 */
async function finish(
  setup: TestSetup,
  call: (signal: AbortSignal) => Promise<unknown>,
): Promise<unknown> {
  const shutdown = new AbortController();
  setup.clock.after(5_000, () => shutdown.abort());
  const result = await setup.run(call(shutdown.signal).catch((error) => error));
  await setup.clock.advance(UNTIL_QUIET_MS);
  return result;
}

const failWith =
  (message: string, marks = {}): Fault =>
  () =>
    Promise.reject(Object.assign(new Error(message), marks));

const afterWriting =
  (fault: Fault): Fault =>
  (sent, execute) =>
    execute().then(() => fault(sent, execute));

function countCommands(setup: TestSetup, index: number) {
  const kinds = setup.node(index).sent.map(({ kind }) => kind);
  const attempts = kinds.filter((kind) => kind === "acquire").length;
  return { attempts, releases: kinds.filter((kind) => kind === "release").length };
}

describe.each(Object.entries(REJECTIONS))("%s", (code, message) => {
  const reject = failWith(message);

  it.each(Object.entries(CALLS))(
    `%s sends nothing but its attempts to the only node, which answers ${code}`,
    async (_, call) => {
      const { setup, redlock } = start(1);
      setup.node(0).fault = reject;
      await finish(setup, (signal) => call(redlock, signal));
      expect(new Set(setup.sent().map(({ kind }) => kind))).toEqual(new Set(["acquire"]));
    },
  );

  it.each(Object.entries(CALLS))(
    `%s sends one of three nodes, which answers ${code}, as many commands as the others`,
    async (_, call) => {
      const { setup, redlock } = start(3);
      setup.node(0).fault = reject;
      expect(await finish(setup, (signal) => call(redlock, signal))).not.toBeInstanceOf(Error);
      const [rejecting, healthy] = [0, 1].map((index) => setup.node(index).sent);
      expect(rejecting!.map(({ kind }) => kind)).toEqual(healthy!.map(({ kind }) => kind));
      for (const { memory } of setup.nodes) memory.flush();
    },
  );

  it.each(Object.entries(CALLS))(
    `%s undoes each attempt once after ${code} if the driver may send commands twice`,
    async (_, call) => {
      const { setup, redlock } = start(1, { atMostOnce: false });
      setup.node(0).fault = only("acquire", reject);
      await finish(setup, (signal) => call(redlock, signal));
      const { attempts, releases } = countCommands(setup, 0);
      expect(attempts).toBeGreaterThan(0);
      expect(releases).toBe(attempts);
    },
  );

  it(`a waiter sends no undo to one of three nodes that answers ${code}`, async () => {
    const { setup, redlock } = start(3);
    setup.occupy([1, 2]);
    setup.node(0).fault = reject;
    const error = await finish(setup, () => redlock.acquire("a"));
    expect(error).toMatchObject({ code: "RESOURCE_HELD" });
    expect(countCommands(setup, 0).attempts).toBeGreaterThan(1);
    expect(countCommands(setup, 0).releases).toBe(0);
  });

  it(`an undo is not repeated once the node has answered the attempt late with ${code}`, async () => {
    const { setup, redlock } = start(1);
    setup.node(0).fault = only("acquire", async (sent, execute) => {
      await pause(setup.clock, 1.5 * TIMEOUT_MS);
      return reject(sent, execute);
    });
    await finish(setup, () => redlock.tryAcquire("a"));
    expect(countCommands(setup, 0)).toEqual({ attempts: 1, releases: 1 });
  });
});

/** A full server still answers the commands that need no memory. */
const full = only("acquire", failWith(REJECTIONS.OOM));

it("the key of a command's first copy is released once the node that rejected the second has loaded its data", async () => {
  const { setup, redlock } = start(1, { atMostOnce: false });
  const loading = failWith(REJECTIONS.LOADING);
  setup.node(0).fault = (sent, execute) =>
    (sent.kind === "acquire" ? afterWriting(loading) : loading)(sent, execute);
  await setup.failure(redlock.tryAcquire("a"));
  await setup.clock.advance(1_000);
  expect(setup.keys()).toHaveLength(1);

  setup.node(0).fault = undefined;
  const { releases } = countCommands(setup, 0);
  await setup.clock.advance(2 * TIMEOUT_MS);
  expect(setup.keys()).toEqual([]);
  await setup.clock.advance(TTL_MS);
  expect(countCommands(setup, 0).releases).toBe(releases + 1);
});

it.each([
  "not connected to locks-OOM test: Connection is closed.",
  "HTTP 502: LOADING the page has failed",
  "BUSYKEY Target key name already exists.",
  "ERR Error running script (call to f_1): @user_script:9: -OOM command not allowed",
  "Too many Cluster redirections. Last error: ReplyError: CLUSTERDOWN The cluster is down",
])("an attempt that fails with %j is undone even if it arrives later", async (message) => {
  const { setup, redlock } = start(1);
  setup.node(0).fault = only("acquire", (sent, execute) => {
    late(setup.clock, 1_000)(sent, execute);
    return failWith(message)(sent, execute);
  });
  await setup.failure(redlock.tryAcquire("a"));
  await setup.clock.advance(1_000);
  expect(setup.keys()).toHaveLength(1);
  await setup.clock.advance(1_000);
  expect(setup.keys()).toEqual([]);
});

it("an attempt whose error has the mark hasRun is undone, whatever its code", async () => {
  const { setup, redlock } = start(1);
  const notReplicated = failWith(REJECTIONS.NOREPLICAS, { hasRun: true });
  setup.node(0).fault = only("acquire", afterWriting(notReplicated));
  await setup.failure(redlock.tryAcquire("a"));
  await setup.clock.settle();
  expect(setup.keys()).toEqual([]);
});

it("a node gets no release after an error with the mark NOT_SENT, whatever its code", async () => {
  const { setup, redlock } = start(3, { atMostOnce: false });
  setup.node(0).fault = failWith(REJECTIONS.NOAUTH, { code: "NOT_SENT" });
  await finish(setup, () => redlock.using("a", work));
  expect(countCommands(setup, 0)).toEqual({ attempts: 1, releases: 0 });
});

it("a release finds that its lock was lost by asking the node that rejected it", async () => {
  const { setup, redlock } = start(3);
  setup.node(2).fault = full;
  const losses = heard(redlock, "lost");
  const lease = await setup.run(redlock.acquire("a"));
  setup.node(0).memory.flush();
  setup.occupy([0, 2]);
  expect(await setup.release(lease)).toBe("expired");
  expect(losses).toHaveLength(1);
});

it("`once` also stores its result on the node that rejected its lock", async () => {
  const { setup, redlock } = start(3);
  setup.node(2).fault = full;
  await setup.run(once(redlock, "a", { keepMs: 1_000 }, work));
  await setup.clock.settle();
  const copies = setup.keys().filter((key) => key.includes('"done"'));
  expect(copies).toHaveLength(3);
  for (const { memory } of setup.nodes) memory.flush();
});

it("a release is repeated on a node that has granted the lock and then rejected its repair", async () => {
  const { setup, redlock } = start(3);
  const lease = await setup.run(redlock.acquire("a"));
  setup.node(2).fault = (sent, execute) =>
    sent.kind === "extend" ? Promise.resolve(0) : failWith(REJECTIONS.OOM)(sent, execute);
  await setup.run(lease.extend());
  await setup.clock.settle();
  expect(countCommands(setup, 2).attempts).toBe(2);

  setup.node(2).fault = first(1, refused);
  await setup.release(lease);
  await setup.clock.advance(TIMEOUT_MS);
  expect(setup.keys()).toEqual([]);
});

/** The third node is full, and the first three releases on the second one fail. */
async function releaseBesideFullNode(options?: RedlockOptions): Promise<TestSetup> {
  const { setup, redlock } = start(3, undefined, options);
  setup.node(2).fault = full;
  setup.node(1).fault = only("release", first(3, refused));
  await setup.release(await setup.run(redlock.acquire("a")));
  expect(setup.keys()).toEqual(["node-2 lock:a=t1"]);
  return setup;
}

it("a Worker repeats a release whose key keeps others out because another node is full", async () => {
  vi.stubGlobal("WebSocketPair", class {});
  onTestFinished(() => void vi.unstubAllGlobals());
  const setup = await releaseBesideFullNode();
  await setup.clock.advance(10 * TIMEOUT_MS);
  expect(setup.keys()).toEqual([]);
});

it("waitUntil waits for a release whose key keeps others out because another node is full", async () => {
  const kept: Promise<unknown>[] = [];
  const setup = await releaseBesideFullNode({ waitUntil: (promise) => void kept.push(promise) });
  await setup.run(Promise.all(kept));
  expect(setup.keys()).toEqual([]);
});

it("an undo is repeated on a suspected node, because a full one does not count towards a majority of answers", async () => {
  const { setup, redlock } = start(3);
  setup.node(1).fault = lost;
  for (const name of ["x", "y", "z"]) await finish(setup, () => redlock.using(name, work));
  setup.node(2).fault = full;
  setup.node(1).sent.length = 0;
  await finish(setup, () => redlock.tryAcquire("a"));
  expect(countCommands(setup, 1).releases).toBeGreaterThan(3);
});
