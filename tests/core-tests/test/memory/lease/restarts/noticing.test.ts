import { behindTwemproxy, Redlock } from "@redlatch/core";
import { expect, it } from "vitest";
import { first, only, refused } from "../../recording-node.ts";
import { heard } from "../../test-setup.ts";
import { CheckedSetup } from "./checked-setup.ts";

it("a lease ends as soon as its only server has restarted without its keys", async () => {
  const setup = new CheckedSetup();
  const lease = await setup.redlock().acquire("a", { ttlMs: 60_000 });
  await setup.restart();
  expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST" });
  expect(await setup.release(lease)).toBe("expired");
});

it("a lease whose server has kept its keys goes on, and does not get longer", async () => {
  const setup = new CheckedSetup();
  const redlock = setup.redlock();
  const extended = heard(redlock, "extended");
  const lease = await redlock.acquire("a", { ttlMs: 5_000 });
  const { deadline } = lease;
  await setup.clock.advance(3_000);
  await setup.restart(0, { keepsData: true });
  expect(setup.sent("extend")).toHaveLength(1);
  expect([lease.isHeld(), lease.deadline, extended]).toEqual([true, deadline, []]);
  expect(setup.ttlMs).toBe(5_000 - 3_051);
  expect(await setup.release(lease)).toBe("released");
});

it("a key from an old snapshot lasts as long as its lease", async () => {
  const setup = new CheckedSetup();
  const lease = await setup.redlock().acquire("a", { ttlMs: 1_000 });
  const snapshot = setup.node(0).memory.snapshot();
  await lease.extend(8_000);
  setup.node(0).memory.restoreSnapshot(snapshot);
  await setup.restart(0, { keepsData: true });
  expect(setup.ttlMs).toBeGreaterThan(lease.remainingMs() * 1.01);
  await setup.release(lease);
});

it("a lease that a majority still has goes on, and the restarted node gets its key", async () => {
  const setup = new CheckedSetup(3);
  const lease = await setup.redlock().acquire("a", { ttlMs: 5_000 });
  await setup.restart();
  expect(lease.isHeld()).toBe(true);
  expect(setup.values()).toEqual([lease.token, lease.token, lease.token]);
  await setup.release(lease);
});

it("a lease asks again if the new server has not answered", async () => {
  const setup = new CheckedSetup();
  const lease = await setup.redlock().acquire("a", { ttlMs: 60_000 });
  setup.node(0).fault = only("extend", first(2, refused));
  await setup.restart();
  expect(lease.isHeld()).toBe(true);
  await setup.clock.advance(1_000);
  expect([lease.isHeld(), setup.values()]).toEqual([false, [lease.token]]);
  await setup.release(lease);
});

it("a lease that the others have confirmed asks the new server again, but only a few times", async () => {
  const setup = new CheckedSetup(3);
  const lease = await setup.redlock().acquire("a", { ttlMs: 60_000 });
  setup.node(0).fault = only("extend", first(2, refused));
  await setup.restart();
  await setup.clock.advance(1_100);
  expect(setup.values()).toEqual([lease.token, lease.token, lease.token]);

  setup.node(0).fault = only("extend", refused);
  await setup.restart();
  await setup.clock.advance(3_000);
  const sent = setup.sent().length;
  await setup.clock.advance(30_000);
  expect(setup.sent()).toHaveLength(sent);
  await setup.release(lease);
});

it("only the leases on the replaced master of a Cluster are asked about", async () => {
  const setup = new CheckedSetup();
  const redlock = setup.redlock();
  const leases = [await redlock.acquire("a"), await redlock.acquire("b")];
  await setup.restart(0, { keepsData: true, isOnServer: (key) => key === "lock:b" });
  expect(setup.sent("extend").map(({ options }) => options.key)).toEqual(["lock:b"]);
  for (const lease of leases) await setup.release(lease);
});

it("a restart that the adapter cannot see is found by the next extension", async () => {
  const setup = new CheckedSetup();
  const { lease, finish } = await setup.startWork();
  await setup.restart(0, { isHidden: true });
  expect([lease.isHeld(), setup.values()]).toEqual([true, [null]]);
  await setup.clock.advance(3_400);
  expect([lease.isHeld(), setup.values()]).toEqual([false, [lease.token]]);
  await finish();
});

it("a node behind twemproxy still tells its holders of a restart", async () => {
  const setup = new CheckedSetup();
  const redlock = new Redlock([behindTwemproxy(setup.node(0))], { clock: setup.clock });
  const { lease, finish } = await setup.startWork({}, redlock);
  await setup.restart();
  expect(setup.values()).toEqual([lease.token]);
  await finish();
});

it("with restartGuard: false, a lease notices a restart only at its extension, and no key comes back", async () => {
  const setup = new CheckedSetup();
  const { lease, finish } = await setup.startWork({}, setup.redlock({ restartGuard: false }));
  expect(setup.listenerCount).toBe(0);
  await setup.restart();
  expect(lease.isHeld()).toBe(true);
  await setup.clock.advance(3_400);
  expect([lease.isHeld(), setup.values()]).toEqual([false, [null]]);
  await finish();
});

it("a held lease sends the same commands as without the check, while its server stays up", async () => {
  const listCommands = async (restartGuard?: false) => {
    const setup = new CheckedSetup(3);
    const { finish } = await setup.startWork({}, setup.redlock({ restartGuard }));
    await setup.clock.advance(30_000);
    await finish();
    return setup.sent().map(({ command, atMs }) => [command, atMs]);
  };
  expect(await listCommands()).toEqual(await listCommands(false));
});

it("a Redlock listens to its nodes only while it has a lease", async () => {
  const setup = new CheckedSetup(3);
  const redlock = setup.redlock();
  expect(setup.listenerCount).toBe(0);
  const released = await redlock.acquire("a");
  const handedOver = await redlock.acquire("b", { ttlMs: 1_000 });
  await redlock.acquire("c", { ttlMs: 1_000 });
  await setup.release(released);
  handedOver.handOver();
  expect(setup.listenerCount).toBe(3);
  await setup.clock.advance(1_001);
  expect(setup.listenerCount).toBe(0);
});

it("a lost lease that nobody releases leaves no listener after its deadline", async () => {
  const setup = new CheckedSetup();
  await setup.redlock({ onLost: "return" }).acquire("a");
  await setup.restart();
  expect(setup.listenerCount).toBe(1);
  await setup.clock.advance(10_000);
  expect(setup.listenerCount).toBe(0);
});

it("a closed Redlock leaves no listener, although it has a lease and lost work", async () => {
  const setup = new CheckedSetup();
  const redlock = setup.redlock();
  const { finish } = await setup.startWork({}, redlock);
  await setup.restart();
  const lease = await redlock.acquire("b");
  await setup.run(redlock.close({ graceMs: 0 }));
  expect(setup.listenerCount).toBe(0);
  await setup.release(lease);
  await finish();
  expect(setup.listenerCount).toBe(0);
});
