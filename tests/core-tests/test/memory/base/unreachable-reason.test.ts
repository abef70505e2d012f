import {
  behindTwemproxy,
  extendByOwner,
  once,
  QuorumUnreachableError,
  Redlock,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import { expect, it } from "vitest";
import {
  markOwnError,
  markQuarantined,
} from "../../../../../packages/core/src/base/error-kinds.ts";
import { type Fault, lost, only, refused } from "../recording-node.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";

const OOM = "OOM command not allowed when used memory > 'maxmemory'.";
const NOPERM = "NOPERM No permissions to access a key";

const rejecting =
  (error: Error): Fault =>
  () =>
    Promise.reject(error);
const saying = (message: string): Fault => rejecting(new Error(message));
const paused = rejecting(markQuarantined(new Error("it has restarted"), 2_000));
const nearlyFull = rejecting(markOwnError(new Error("it may evict"), "nearly full"));
const working: Fault = (_, execute) => execute();

/** One node for each fault, which only its acquisitions meet. */
function createFailing(...faults: Fault[]): TestSetup {
  const setup = createSetup(faults.length);
  for (const [index, fault] of faults.entries()) setup.node(index).fault = only("acquire", fault);
  return setup;
}

function storeOtherList(setup: TestSetup): void {
  setup.node(0).memory.execute(["SET", "node-list:lock:", "x\ny\nz"]);
}

/** The answer arrives after the machine has slept for longer than the TTL. */
const afterSleep =
  (setup: TestSetup): Fault =>
  async (_, execute) => {
    const reply = await execute();
    setup.suspend(20_000);
    return reply;
  };

it.each<[string, string, Fault[]]>([
  ["a refused connection", "outage", [refused]],
  ["a timeout", "outage", [lost]],
  ["a replica", "outage", [saying("READONLY You can't write against a read only replica.")]],
  ["a restart", "pause", [paused]],
  ["Redis' OOM", "full_server", [saying(OOM)]],
  ["a risk of eviction", "full_server", [nearlyFull]],
  ["a full database on Upstash", "full_server", [saying("ERR DB capacity quota exceeded")]],
  ["an ACL", "configuration", [saying(NOPERM)]],
  ["a wrong password", "configuration", [saying("not connected to a: WRONGPASS invalid user")]],
  ["a missing database", "configuration", [saying("ERR DB index is out of range")]],
  ["a key of another type", "configuration", [saying("WRONGTYPE Operation against a key")]],
  ["a pause beside an outage", "outage", [paused, refused, working]],
  ["a pause beside a full server", "full_server", [paused, nearlyFull, working]],
  ["an outage beside a full server", "full_server", [refused, saying(OOM), working]],
  ["a full server beside an ACL", "configuration", [saying(OOM), saying(NOPERM), working]],
])("after %s, the error and the event have the reason %s", async (_, reason, faults) => {
  const setup = createFailing(...faults);
  const redlock = setup.redlock();
  const refusals = heard(redlock, "refused");
  const error = await setup.failure(redlock.acquire("a", { waitMs: 0 }));
  expect(error).toMatchObject({ code: "QUORUM_UNREACHABLE", reason });
  expect(refusals).toMatchObject([{ code: "QUORUM_UNREACHABLE", reason }]);
});

it("a client with another list of servers gets the reason other_servers, also from extendByOwner", async () => {
  const setup = createSetup(1);
  storeOtherList(setup);
  const redlock = setup.redlock();
  const expected = { reason: "other_servers" };
  expect(await setup.failure(redlock.acquire("a"))).toMatchObject(expected);
  const options = { owner: "me", ttlMs: 1_000 };
  const unchecked = setup.redlock({ onNodeListMismatch: "ignore" });
  await setup.run(tryAcquireOrExtendByOwner(unchecked, "a", options));
  expect(await setup.failure(extendByOwner(redlock, "a", options))).toMatchObject(expected);
  await setup.clock.advance(2_000);
});

it("a grant that comes too late has the reason busy_process, even if a minority is full", async () => {
  const setup = createFailing(saying(OOM), working, working);
  setup.node(2).fault = only("acquire", afterSleep(setup));
  const error = await setup.failure(setup.redlock().acquire("a", { waitMs: 0 }));
  expect(error).toMatchObject({ reason: "busy_process" });
});

it("calls that give up in the queue of their process get the reason of the call in front", async () => {
  const setup = createFailing(nearlyFull);
  const redlock = setup.redlock();
  const first = setup.failure(redlock.acquire("a", { waitMs: 2_000 }));
  const second = setup.watch(redlock.acquire("a", { waitMs: 500 }));
  await first;
  expect(second.error).toMatchObject({ reason: "full_server" });
});

it("concurrent calls of once all get the reason of the attempt that they share", async () => {
  const setup = createSetup(1);
  storeOtherList(setup);
  const redlock = setup.redlock();
  const calls = [1, 2, 3, 4].map(() => once(redlock, "a", { keepMs: 1_000, waitMs: 0 }, () => 1));
  expect(await setup.run(Promise.allSettled(calls))).toMatchObject(
    calls.map(() => ({ reason: { reason: "other_servers" } })),
  );
});

it("a failed extension has a reason, which is also in the cause of the loss that follows", async () => {
  const setup = createSetup(1);
  const lease = await setup.run(setup.redlock().acquire("a", { ttlMs: 1_000 }));
  setup.node(0).fault = only("extend", saying(OOM));
  expect(await setup.failure(lease.extend(1_000))).toMatchObject({ reason: "full_server" });
  await setup.clock.advance(1_000);
  expect(lease.signal.reason).toMatchObject({ cause: { reason: "full_server" } });
});

it("the TypeError for a feature that the servers deny is reported with the reason configuration", async () => {
  const setup = createFailing(saying(NOPERM));
  const redlock = setup.redlock({ fencing: true });
  const refusals = heard(redlock, "refused");
  expect(await setup.failure(redlock.acquire("a"))).toBeInstanceOf(TypeError);
  expect(refusals).toMatchObject([{ code: "QUORUM_UNREACHABLE", reason: "configuration" }]);
});

it("several resources behind twemproxy are refused immediately, with the reason configuration", async () => {
  const setup = createSetup(1);
  const redlock = new Redlock([behindTwemproxy(setup.node(0))], { clock: setup.clock });
  const error = await setup.failure(redlock.acquire(["a", "b"]));
  expect(error).toMatchObject({ reason: "configuration" });
  expect(setup.clock.now).toBe(0);
});

it("the event for a lock that is held has no reason", async () => {
  const setup = createSetup(1);
  setup.occupy([0]);
  const redlock = setup.redlock();
  const refusals = heard(redlock, "refused");
  await setup.run(redlock.tryAcquire("a"));
  expect(refusals).toHaveLength(1);
  expect(refusals[0]).not.toHaveProperty("reason");
});

it.each<[string, Fault[]]>([
  ["1 of 1 nodes answered, but 1 abstained (the quorum is 1); node-1: it has restarted", [paused]],
  ["1 of 1 nodes answered, but 1 abstained (the quorum is 1); node-1: it may evict", [nearlyFull]],
  ["2 of 3 nodes answered, but 1 abstained (the quorum is 2); ", [working, paused, lost]],
  ["0 of 1 nodes answered, 1 needed; node-1: ECONNREFUSED", [refused]],
])("the message counts a node that abstains as one that has answered: %s", async (text, faults) => {
  const setup = createFailing(...faults);
  const error = await setup.failure(setup.redlock().acquire("a", { waitMs: 0 }));
  expect((error as Error).message).toContain(`no quorum for "a": ${text}`);
});

it("an error that a test constructs is an outage, unless it is given another reason", () => {
  const cause = new Error("a test");
  expect(new QuorumUnreachableError(["a"], [], 1)).toMatchObject({ reason: "outage" });
  expect(new QuorumUnreachableError(["a"], [], 1, { cause })).toMatchObject({
    reason: "outage",
    cause,
  });
  const error = new QuorumUnreachableError(["a"], [], 1, { reason: "pause" });
  expect(error.reason).toBe("pause");
  expect(error).not.toHaveProperty("cause");
});
