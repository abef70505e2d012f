import {
  Election,
  extendByOwner,
  once,
  ReadWriteLock,
  Redlock,
  runScheduled,
  Semaphore,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { expect, it, onTestFinished, vi } from "vitest";
import { Deployment } from "../deployment.ts";
import { type Fault, lost } from "../recording-node.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";

const KEY = "node-list:lock:";
const OWN_LIST = "node-1\nnode-2\nnode-3";
const REFUSAL = {
  code: "QUORUM_UNREACHABLE",
  message: expect.stringMatching(/^no quorum for .*": other clients use .*list of Redis servers/),
};
const OWNER = { owner: "ada", ttlMs: 1_000 };
const denied: Fault = () => Promise.reject(new Error("NOPERM No permissions to access a key"));

/** Three servers with these lists, and a client of all of them. */
function createServers(lists: readonly string[]) {
  const setup = createSetup(3);
  for (const [index, list] of lists.entries())
    if (list) setup.node(index).memory.execute(["SET", KEY, list]);
  const redlock = new Redlock(setup.nodes, { clock: setup.clock });
  return { setup, redlock, mismatches: heard(redlock, "nodeListMismatch") };
}

/** Takes a lock, and returns how long that took. */
async function timeLock(setup: TestSetup, redlock: Redlock): Promise<number> {
  const startMs = setup.clock.now;
  await setup.run(redlock.using("a", () => {}));
  return setup.clock.now - startMs;
}

it.each<[string, (redlock: Redlock, work: () => void) => Promise<unknown>]>([
  ["using", (redlock, work) => redlock.using("a", work)],
  ["tryUsing", (redlock, work) => redlock.tryUsing("a", { outageWaitMs: 5_000 }, work)],
  ["a semaphore", (redlock, work) => new Semaphore(redlock, "a", 2).using(work)],
  ["a read lock", (redlock, work) => new ReadWriteLock(redlock, "a").read.using(work)],
  ["once", (redlock, work) => once(redlock, "a", { keepMs: 1_000 }, work)],
  ["a lock by owner", (redlock) => tryAcquireOrExtendByOwner(redlock, "a", OWNER)],
])("by default, %s refuses a client with other servers, and leaves no lock", async (_, call) => {
  const { setup, redlock } = createServers(["node-1"]);
  const work = vi.fn();
  expect(await setup.failure(call(redlock, work))).toMatchObject(REFUSAL);
  expect(setup.clock.now).toBe(0);
  expect(work).not.toHaveBeenCalled();
  await setup.clock.settle();
  expect(setup.keys()).toEqual([]);
});

it("a refused client sends no attempt for a scheduled run, so that others do not skip it", async () => {
  const { setup, redlock } = createServers(["node-1"]);
  expect(await setup.failure(runScheduled(redlock, "a", "1", () => {}))).toMatchObject(REFUSAL);
  expect(setup.sent()).toEqual([]);
});

it("a client is told, but not refused, if a majority stores its list, and the stray one is refused next", async () => {
  const { setup, redlock, mismatches } = createServers(["node-1", OWN_LIST, OWN_LIST]);
  expect(await timeLock(setup, redlock)).toBe(0);
  await setup.clock.settle();
  expect(mismatches).toHaveLength(1);
  const stray = new Redlock([setup.node(0)], { clock: setup.clock });
  expect(await setup.failure(stray.acquire("a"))).toMatchObject(REFUSAL);
  await setup.clock.settle();
});

it.each([
  ["spells their names differently", ["node-1", "x\ny\nz", "x\ny\nz"], undefined],
  ["may include a server that hangs", ["node-1", OWN_LIST], lost],
  ["may include a server that denies the key", ["node-1", OWN_LIST], denied],
])("a stray list refuses no client whose majority %s", async (_, lists, fault) => {
  const { setup, redlock, mismatches } = createServers(lists);
  setup.node(2).listFault = fault;
  await timeLock(setup, redlock);
  await setup.clock.advance(1_000);
  expect(await timeLock(setup, redlock)).toBe(0);
  await setup.clock.advance(1_000);
  expect(mismatches).toHaveLength(1);
});

it("a client with one other server gets no lock while that server is slow to answer", async () => {
  const otherList = "node-1\nnode-2\nnode-4";
  const { setup, redlock } = createServers([otherList, otherList]);
  setup.node(2).listFault = async (_, execute) => {
    await new Promise<void>((resolve) => setup.clock.after(300, resolve));
    return execute();
  };
  expect(await setup.failure(redlock.acquire("a"))).toMatchObject(REFUSAL);
  await setup.clock.settle();
});

it.each([1, 2, 3])("if the lists of %i servers hang, only the first lock waits", async (count) => {
  const { setup, redlock } = createServers([]);
  for (const node of setup.nodes.slice(0, count)) node.listFault = lost;
  expect(await timeLock(setup, redlock)).toBe(500);
  for (let call = 0; call < 20; call++) {
    expect(await timeLock(setup, redlock)).toBe(0);
    await setup.clock.advance(300);
  }
  await setup.clock.advance(1_000);
});

it("the first lock after an outage still waits for the lists", async () => {
  const { setup, redlock } = createServers(["node-1"]);
  const down: Fault = () => Promise.reject(new Error("connect ECONNREFUSED"));
  for (const node of setup.nodes) Object.assign(node, { fault: down, listFault: down });
  await setup.failure(redlock.acquire("a", { waitMs: 0 }));
  for (const node of setup.nodes) Object.assign(node, { fault: undefined, listFault: undefined });
  expect(await setup.failure(redlock.acquire("b"))).toMatchObject(REFUSAL);
  await setup.clock.advance(20_000);
});

it.each<[string, (redlock: Redlock) => Promise<unknown>]>([
  ["lock", (redlock) => redlock.acquire("b", { ttlMs: 1_000 })],
  ["extension by owner", (redlock) => extendByOwner(redlock, "a", OWNER)],
])("a client's first %s takes as long as without the comparison", async (_, call) => {
  const durations: number[] = [];
  for (const onNodeListMismatch of ["ignore", undefined] as const) {
    const world = new Deployment(3, 40);
    await world.run(tryAcquireOrExtendByOwner(world.redlock(), "a", OWNER));
    const startMs = world.clock.now;
    await world.run(call(world.redlock({ onNodeListMismatch })));
    durations.push(world.clock.now - startMs);
  }
  // The network has jitter, but another round trip would take 40 ms.
  expect(durations[1]).toBeLessThan(durations[0]! + 15);
});

it("a refusal prints nothing, except for a candidate whose errors nobody hears", async () => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const node = memoryNode();
  node.execute(["SET", KEY, "x\ny\nz"]);
  const redlock = new Redlock([node]);
  await expect(redlock.acquire("a")).rejects.toMatchObject(REFUSAL);
  expect(warn).not.toHaveBeenCalled();
  const running = new Election(redlock, "a").run(() => {}).catch(() => {});
  await vi.waitFor(() => expect(warn).toHaveBeenCalledOnce());
  expect(warn.mock.lastCall?.[0]).toContain("other clients use x, y, z");
  await redlock.close();
  await running;
});
