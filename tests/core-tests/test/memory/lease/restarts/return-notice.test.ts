import { behindTwemproxy, type RedlockOptions } from "@redlatch/core";
import { type VirtualClock, virtualClock } from "@redlatch/testing";
import { beforeEach, expect, it, vi } from "vitest";
import { Warnings } from "../../../../../../packages/core/src/base/warnings.ts";
import { heard } from "../../test-setup.ts";
import { createRedlock, SupervisedServer } from "./supervised-server.ts";

let clock: VirtualClock;
let server: SupervisedServer;
beforeEach(() => {
  clock = virtualClock();
  server = new SupervisedServer(clock);
});

const run = <Value>(promise: Promise<Value>) => clock.runUntil(promise, 30_000);

/** Starts a process whose key needs `repairMs` to come back. */
async function hold(resource: string, repairMs: number, options?: RedlockOptions) {
  const holder = server.start(options);
  const lease = await run(holder.redlock.acquire(resource));
  return Object.assign(holder, { repairMs, lease });
}

async function measureMs(promise: Promise<unknown>): Promise<number> {
  const startMs = clock.monotonicMs();
  await run(promise);
  return clock.monotonicMs() - startMs;
}

it("a new process does not get a lock whose holder needs seconds to put it back", async () => {
  const { lease } = await hold("a", 4_000);
  await server.restart();
  const acquiring = server.start().redlock.acquire("a", { waitMs: 6_000 });
  await expect(run(acquiring)).rejects.toThrow();
  expect(server.memory.execute(["GET", "lock:a"])).toBe(lease.token);
  expect(server.hasNotice).toBe(false);
});

it("a return notice counts as a pause: a try throws, a wait ends after waitMs, and one event names the holders", async () => {
  await hold("a", 4_000);
  await server.restart();
  const { redlock } = server.start();
  const failures = heard(redlock, "nodeFailed");
  const refusal = {
    code: "QUORUM_UNREACHABLE",
    reason: "pause",
    message: expect.stringContaining("returning holders"),
  };
  await expect(run(redlock.tryAcquire("b"))).rejects.toMatchObject(refusal);
  const acquiring = redlock.acquire("b", { waitMs: 1_000 });
  expect(await measureMs(acquiring.catch(() => {}))).toBeLessThan(1_050);
  await expect(acquiring).rejects.toMatchObject(refusal);
  expect(failures).toHaveLength(1);
});

it("the warning about a return notice names the holders, and does not present the next poll as its end", async () => {
  await hold("a", 4_000);
  await server.restart();
  const { votes } = await run(server.start().redlock.tryAcquire("b")).catch((error) => error);
  using warn = vi.spyOn(console, "warn").mockReturnValue();
  // A Redlock with a virtual clock prints no warnings.
  new Warnings(true).printPause(votes[0], "nodeFailed");
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining("returning holders"));
  expect(warn).not.toHaveBeenCalledWith(expect.stringContaining(`${votes[0].quarantinedMs} ms`));
});

it("a waiting call gets its lock soon after the last holder's keys are back", async () => {
  await hold("a", 500);
  await hold("b", 3_000);
  await server.restart();
  const waitedMs = await measureMs(server.start().redlock.acquire("c"));
  expect(waitedMs).toBeGreaterThan(2_900);
  expect(waitedMs).toBeLessThan(3_400);
});

it("a thousand waiting calls ask less often than a few, and get their locks within two seconds", async () => {
  await hold("a", 3_000);
  await server.restart();
  const { redlock, commands } = server.start();
  const calls = Array.from({ length: 1_000 }, (_, index) => redlock.acquire(`${index}`));
  expect(await measureMs(Promise.all(calls))).toBeLessThan(5_000);
  expect(commands.length).toBeLessThan(7_000);
});

it("the holder's own process waits for its keys after a short pause, and no longer", async () => {
  const { redlock } = await hold("a", 3_000);
  await server.restart();
  const waitedMs = await measureMs(redlock.acquire("b", { ttlMs: 1_000 }));
  expect(waitedMs).toBeGreaterThan(2_900);
  expect(waitedMs).toBeLessThan(3_400);
});

it("a notice ends after 10 seconds even if the keys never come back", async () => {
  await hold("a", 60_000);
  await server.restart();
  const waitedMs = await measureMs(server.start().redlock.acquire("b", { waitMs: 20_000 }));
  expect(waitedMs).toBeGreaterThan(9_900);
  expect(waitedMs).toBeLessThan(10_300);
});

it("the notice of a holder that has died lives for a second", async () => {
  const holder = await hold("a", 60_000);
  await server.restart();
  holder.isDead = true;
  expect(await measureMs(server.start().redlock.acquire("b"))).toBeLessThan(1_300);
});

it("a holder that closes removes its notice", async () => {
  const { redlock } = await hold("a", 400);
  await server.restart();
  expect(server.hasNotice).toBe(true);
  await run(redlock.close({ graceMs: 0 }));
  await clock.advance(1);
  expect(server.hasNotice).toBe(false);
});

it("a holder keeps its notice over a new connection", async () => {
  const holder = await hold("a", 4_000);
  await server.restart();
  holder.cut();
  await clock.advance(2_000);
  expect(server.hasNotice).toBe(true);
});

it("a holder removes its notice if another token has taken the place of its key", async () => {
  await hold("a", 300);
  await server.restart();
  server.memory.execute(["SET", "lock:a", "rival", "PX", "60000"]);
  await clock.advance(500);
  expect(server.hasNotice).toBe(false);
});

it("a holder removes its notice from a server that has kept its keys", async () => {
  const { lease } = await hold("a", 4_000);
  await server.restart({ persistence: "all" });
  await clock.advance(100);
  expect([lease.isHeld(), server.hasNotice]).toEqual([true, false]);
});

it.each(["none", "all"] as const)(
  "with persistence %s, a holder whose leases share a heartbeat keeps its notice just until all keys are back",
  async (persistence) => {
    const { redlock } = Object.assign(server.start(), { repairMs: 300 });
    const names = Array.from({ length: 700 }, (_, index) => `${index}`);
    const leases = await run(
      Promise.all(names.map((name) => redlock.acquire(name, { autoExtend: true }))),
    );
    await clock.advance(25_000);
    await server.restart({ persistence });
    expect(await measureMs(server.start().redlock.acquire("free"))).toBeLessThan(1_000);
    const values = server.memory.execute(["MGET", ...names.map((name) => `lock:${name}`)]);
    expect(values).toEqual(leases.map(({ token }) => token));
  },
);

it("a restarted minority has a notice until it is repaired", async () => {
  const others = ["b", "c"].map((name) => new SupervisedServer(clock, { name }).connect().node);
  const link = Object.assign(server.connect(), { repairMs: 400 });
  const lease = await run(createRedlock(clock, [link.node, ...others]).acquire("a"));
  await server.restart();
  await clock.advance(300);
  expect(server.hasNotice).toBe(true);
  await clock.advance(200);
  expect([lease.isHeld(), server.hasNotice]).toEqual([true, false]);
});

it("a process without locks leaves no notice", async () => {
  const { redlock, lease } = await hold("a", 4_000);
  await run(lease.release());
  await server.restart();
  await run(redlock.tryAcquire("a").catch(() => {}));
  expect(server.hasNotice).toBe(false);
});

it.each<RedlockOptions>([{ keyPrefix: "other:" }, { restartGuard: false }])(
  "a process with %j does not wait for a notice",
  async (options) => {
    await hold("a", 4_000);
    await server.restart();
    expect(await run(server.start(options).redlock.tryAcquire("b"))).not.toBeNull();
  },
);

it("a holder with the restart guard neither leaves a notice nor looks for one", async () => {
  const { redlock, commands } = server.start({ restartGuard: { maxTtlMs: 60_000 } });
  await run(redlock.trustNodes());
  await run(redlock.acquire("a"));
  await server.restart();
  expect(commands.flat().filter((word) => word.includes("returning-holders"))).toEqual([]);
});

it("a holder behind twemproxy leaves no notice", async () => {
  const link = Object.assign(server.connect(), { repairMs: 400 });
  await run(createRedlock(clock, [behindTwemproxy(link.node)]).acquire("a"));
  await server.restart();
  expect(server.hasNotice).toBe(false);
});

it("on a server that refuses undeclared keys, locks work, pause and come back without the notice", async () => {
  server = new SupervisedServer(clock, { declaredKeysOnly: true });
  const { redlock, lease } = await hold("a", 0);
  await server.restart();
  expect(server.memory.execute(["GET", "lock:a"])).toBe(lease.token);
  await expect(run(redlock.tryAcquire("b"))).rejects.toMatchObject({ reason: "pause" });
  expect(await run(server.start().redlock.tryAcquire("b"))).not.toBeNull();
});

it("a holder whose new server refuses undeclared keys still notices the restart", async () => {
  const { lease } = await hold("a", 0);
  const strict = new SupervisedServer(clock, { name: "strict", declaredKeysOnly: true }).memory;
  Object.assign(server, { memory: strict });
  await server.restart();
  expect(strict.execute(["GET", "lock:a"])).toBe(lease.token);
});
