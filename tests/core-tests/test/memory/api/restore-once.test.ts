import { inspect } from "node:util";
import { Redlock, Semaphore } from "@redlatch/core";
import { expect, it } from "vitest";
import { type Fault, first, late, notSent, only, refused, slowReply } from "../recording-node.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";

const LOST = { code: "LEASE_LOST" };

const handOver = async (setup: TestSetup) =>
  (await setup.run(setup.redlock().acquire("a"))).handOver();

it.each([1, 3])("on %i nodes, only the first of two receivers gets the lock", async (count) => {
  const setup = createSetup(count);
  const handle = await handOver(setup);
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.restore(handle));
  expect(await setup.failure(setup.redlock().restore(handle))).toMatchObject(LOST);
  expect(await setup.failure(redlock.restore(handle))).toMatchObject(LOST);
  await setup.clock.advance(60_000);
  // Each loser attempts twice.
  expect(setup.sent("restore")).toHaveLength(5 * count);
  expect(await setup.release(lease)).toBe("released");
});

it("a permit can be restored only once", async () => {
  const setup = createSetup(3);
  const permit = await setup.run(new Semaphore(setup.redlock(), "a", 2).acquire());
  const handle = permit.handOver();
  const lease = await setup.run(setup.redlock().restore(handle));
  expect(await setup.failure(setup.redlock().restore(handle))).toMatchObject(LOST);
  await setup.release(lease);
});

it("a handle is worthless while minHoldMs keeps its released lock taken", async () => {
  const setup = createSetup(1);
  const handle = await handOver(setup);
  await setup.release(await setup.run(setup.redlock().restore(handle, { minHoldMs: 5_000 })));
  expect(await setup.failure(setup.redlock().restore(handle))).toMatchObject(LOST);
  await setup.clock.advance(5_001);
});

it("each handle of a chain works once, and all leases have the same fencing token and owner", async () => {
  const setup = createSetup(3);
  let lease = await setup.run(setup.redlock().acquire("a", { fencing: true, owner: "me" }));
  const { fencingToken } = lease;
  for (let step = 0; step < 3; step++) {
    const handle = lease.handOver();
    lease = await setup.run(setup.redlock().restore(handle, { fencing: true }));
    expect(await setup.failure(setup.redlock().restore(handle))).toMatchObject(LOST);
    expect(lease.fencingToken).toBe(fencingToken);
    expect(setup.values()).toEqual(Array(3).fill(`${lease.token}:me`));
  }
  await setup.release(lease);
});

it("if two receivers split three nodes, the one with the majority soon has all of them", async () => {
  const setup = createSetup(3);
  const handle = await handOver(setup);
  setup.node(2).fault = only("restore", first(1, late(setup.clock, 20)));
  const [winner, loser] = [setup.redlock().restore(handle), setup.redlock().restore(handle)];
  expect(await setup.failure(loser)).toMatchObject(LOST);
  const lease = await setup.run(winner);
  await setup.clock.advance(4_000);
  expect(setup.values()).toEqual(Array(3).fill(lease.token));
  await setup.release(lease);
});

it("a restore that has timed out on a stalled server can be repeated", async () => {
  const setup = createSetup(1);
  const handle = await handOver(setup);
  const redlock = setup.redlock();
  setup.node(0).memory.hang();
  expect(await setup.failure(redlock.restore(handle))).toMatchObject({ reason: "outage" });
  setup.clock.after(100, () => setup.node(0).memory.resume());
  const lease = await setup.run(redlock.restore(handle));
  await setup.clock.advance(20_000);
  expect(await setup.release(lease)).toBe("released");
});

it("a restore that is aborted after its command has run leaves the handle valid", async () => {
  const setup = createSetup(3);
  const handle = await handOver(setup);
  const caller = new AbortController();
  for (const node of setup.nodes) node.fault = slowReply(setup.clock, 50);
  setup.clock.after(20, () => caller.abort("stop"));
  const aborted = setup.redlock().restore(handle, { signal: caller.signal });
  expect(await setup.failure(aborted)).toBe("stop");
  await setup.release(await setup.run(setup.redlock().restore(handle)));
});

it("a node that has missed the restore gets the new token, so the lease survives the next failure", async () => {
  const setup = createSetup(3);
  const handle = await handOver(setup);
  setup.node(2).fault = refused;
  const lease = await setup.run(setup.redlock().restore(handle));
  setup.node(2).fault = undefined;
  await setup.clock.advance(1_000);
  setup.node(0).fault = refused;
  await setup.clock.advance(30_000);
  expect(lease.isHeld()).toBe(true);
  expect(await setup.release(lease)).toBe("released");
});

/** The command runs, but its connection closes before the reply. */
const disconnected: Fault = async (_, execute) => {
  await execute();
  throw Object.assign(new Error("the connection has closed"), { isConnectionLost: true });
};

it("a restore whose reply is lost with its connection succeeds on the next one", async () => {
  const setup = createSetup(1);
  const handle = await handOver(setup);
  setup.node(0).fault = only("restore", first(1, disconnected));
  expect(await setup.release(await setup.run(setup.redlock().restore(handle)))).toBe("released");
});

it("a restore is undone if its reply is lost and the server then refuses connections for a while", async () => {
  const setup = createSetup(1);
  const handle = await handOver(setup);
  const node = setup.node(0);
  node.fault = (sent, execute) => {
    node.fault = () => Promise.reject(notSent());
    return disconnected(sent, execute);
  };
  expect(await setup.failure(setup.redlock().restore(handle))).toMatchObject({ reason: "outage" });
  node.fault = undefined;
  await setup.clock.advance(1_000);
  await setup.release(await setup.run(setup.redlock().restore(handle)));
});

it("the errors of a restore show neither token, even if the driver quotes its command", async () => {
  const setup = createSetup(1);
  const redlock = new Redlock(setup.nodes, { clock: setup.clock });
  const failures = heard(redlock, "nodeFailed");
  const handle = (await setup.run(redlock.acquire("a"))).handOver();
  setup.node(0).fault = ({ command }) => Promise.reject(new Error(`cannot send ${command}`));
  const error = await setup.failure(redlock.restore(handle));
  const [, , , , newToken] = setup.sent("restore")[0]!.command;
  const log = inspect([error, failures], { depth: 9 });
  expect(log).toContain("cannot send");
  expect(log).not.toContain(handle.token);
  expect(log).not.toContain(newToken);
  await setup.clock.advance(10_001);
});
