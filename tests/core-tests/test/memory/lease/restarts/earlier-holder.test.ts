// A restarted server has loaded older data, with the key of a holder that has left long ago.
import {
  type Lease,
  ReadWriteLock,
  type Redlock,
  Semaphore,
  type UsingOptions,
} from "@redlatch/core";
import { expect, it } from "vitest";
import { only, slowReply } from "../../recording-node.ts";
import { CheckedSetup } from "./checked-setup.ts";

type Call = (
  redlock: Redlock,
  options: UsingOptions<never>,
  work: (lease: Lease) => Promise<void>,
) => Promise<unknown>;

const lock =
  (...resources: string[]): Call =>
  (redlock, options, work) =>
    redlock.using(resources, options, work);
const permits =
  (limit: number, weight = 1): Call =>
  (redlock, options, work) =>
    new Semaphore(redlock, "a", limit).using({ ...options, weight }, work);
const read: Call = (redlock, options, work) =>
  new ReadWriteLock(redlock, "a").read.using(options, work);

/** Restarts all servers with another token in these keys. A holder then sees a free key later than any waiter. */
async function restartWithKeys(setup: CheckedSetup, resources: readonly string[], ttlMs = 5_000) {
  for (const [index, node] of setup.nodes.entries()) {
    node.memory.execute(["FLUSHALL"]);
    for (const resource of resources) setup.occupy([index], ttlMs, "other", `lock:${resource}`);
    node.fault = only("extend", slowReply(setup.clock, 400));
  }
  for (const index of setup.nodes.keys()) await setup.restart(index, { keepsData: true });
  // Other processes pause for longer.
  await setup.clock.advance(1_500);
}

function startWaiter(setup: CheckedSetup, call: Call) {
  return setup.watch(call(setup.redlock(), { waitMs: 60_000, retryDelayMs: 10 }, async () => {}));
}

it.each<[string, number, Call, Call]>([
  ["a lock", 1, lock("a"), lock("a")],
  ["a lock on three servers", 3, lock("a"), lock("a")],
  ["a free resource of the same lease", 1, lock("a", "b"), lock("b")],
  ["a permit", 1, permits(1), permits(1)],
  ["two of three permits", 1, permits(3, 2), permits(3, 2)],
  ["a reader's lock", 1, read, lock("a")],
  ["a writer's lock", 1, lock("a"), read],
])("a waiter for %s stays behind the running work", async (_, nodes, hold, wait) => {
  const setup = new CheckedSetup(nodes);
  const { lease, finish } = await setup.startCall((work) => hold(setup.redlock(), {}, work));
  await restartWithKeys(setup, lease.resources.slice(0, 1));
  const waiter = startWaiter(setup, wait);
  await setup.clock.advance(30_000);
  expect(waiter.state).toBe("pending");
  expect(await finish()).toBe("LEASE_LOST");
  await setup.clock.advance(2_000);
  expect(waiter.state).toBe("resolved");
});

it("each holder of a semaphore keeps a permit from the waiters", async () => {
  const setup = new CheckedSetup();
  const redlock = setup.redlock();
  const start = () => setup.startCall((work) => permits(2)(redlock, {}, work));
  const holders = [await start(), await start()];
  await restartWithKeys(
    setup,
    holders.flatMap(({ lease }) => lease.resources),
  );
  const waiter = startWaiter(setup, permits(2));
  await setup.clock.advance(30_000);
  expect(waiter.state).toBe("pending");
  for (const { finish } of holders) await finish();
  await setup.clock.advance(2_000);
  expect(waiter.state).toBe("resolved");
});

it("running work passes a waiter that was in the line first, when a live holder releases the lock", async () => {
  const setup = new CheckedSetup();
  const { lease, finish } = await setup.startWork();
  await setup.restart(0, { isHidden: true });
  const live = await setup.run(setup.redlock().acquire("a"));
  const waiter = startWaiter(setup, lock("a"));
  await setup.clock.advance(20_000);
  expect(setup.values()).toEqual([live.token]);
  await setup.release(live);
  await setup.clock.advance(20_000);
  expect([waiter.state, setup.values()]).toEqual(["pending", [lease.token]]);
  await finish();
  await setup.clock.advance(2_000);
});

it("the keys come back as soon as the earlier key has expired, because a try ignores the line", async () => {
  const setup = new CheckedSetup();
  const { lease, finish } = await setup.startWork();
  setup.occupy([0], 5_400);
  await setup.restart(0, { keepsData: true });
  await setup.clock.advance(setup.ttlMs + 2);
  expect(setup.values()).toEqual([lease.token]);
  await finish();
});

it.each([
  ["its keys have come back", 3_600],
  ["its work has returned", 0],
])("a lost lease leaves the line when %s", async (_, workMs) => {
  const setup = new CheckedSetup();
  const redlock = setup.redlock();
  const { finish } = await setup.startWork();
  await restartWithKeys(setup, ["a"], 4_000);
  expect(await redlock.inspect("a")).toMatchObject({ waiters: 1 });
  await setup.clock.advance(workMs);
  if (workMs === 0) await finish();
  expect(await redlock.inspect("a")).toMatchObject({ waiters: 0 });
  await finish();
});

it("the place of a process that is cut off keeps a waiter out for at most three seconds", async () => {
  const setup = new CheckedSetup();
  const { lease, finish } = await setup.startWork();
  await restartWithKeys(setup, ["a"], 2_000);
  setup.node(0).fault = (sent, execute) =>
    sent.command.includes(lease.token) ? Promise.reject(new Error("ECONNRESET")) : execute();
  const waiter = startWaiter(setup, lock("a"));
  await setup.clock.advance(3_100);
  expect(waiter.state).toBe("resolved");
  await finish();
});
