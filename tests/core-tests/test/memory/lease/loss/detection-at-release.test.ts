import { type Lease, Redlock } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { afterEach, describe, expect, it, vi } from "vitest";
import { createLock, Deployment, KINDS } from "../../deployment.ts";
import { heard } from "../../test-setup.ts";

afterEach(() => vi.restoreAllMocks());

describe.each(KINDS)("%s", (kind) => {
  function loseKeys(count: number, flushed: number) {
    const world = new Deployment(count);
    const redlock = world.redlock();
    const work = async () => {
      await world.sleep(100);
      for (const server of world.servers.slice(0, flushed)) server.restart();
    };
    const result = world.run(createLock(kind, redlock).tryUsing({ onLost: "throw" }, work));
    return { result, losses: heard(redlock, "lost") };
  }

  it.each([1, 3, 5])("a release reports keys that most of %i servers have lost", async (count) => {
    const { result, losses } = loseKeys(count, (count + 1) / 2);
    await expect(result).rejects.toMatchObject({ code: "LEASE_LOST" });
    expect(losses).toHaveLength(1);
  });

  it("a release reports no loss if only a minority has lost the keys", async () => {
    const { result, losses } = loseKeys(5, 2);
    expect(await result).toMatchObject({ ran: true });
    expect(losses).toEqual([]);
  });
});

it("a release that the driver has sent twice reports no loss", async () => {
  const world = new Deployment(1);
  const redlock = world.redlock({}, (node) => ({
    name: node.name,
    send: (...request) => node.send(...request).then(() => node.send(...request)),
  }));
  const losses = heard(redlock, "lost");
  const lease = await world.run(redlock.acquire("a"));
  expect(await world.run(lease.release())).toBe("expired");
  expect(losses).toEqual([]);
});

it("a release that begins in time and arrives after the deadline reports no loss", async () => {
  const world = new Deployment(1);
  const redlock = world.redlock({ ttlMs: 1_000 });
  const losses = heard(redlock, "lost");
  const lease = await world.run(redlock.acquire("a"));
  await world.clock.advance(lease.remainingMs() - 1);
  world.roundTripsMs[0] = 80;
  expect(await world.run(lease.release())).toBe("expired");
  expect(losses).toEqual([]);
});

/** Uses the real clock, because nothing is printed in virtual time. */
function watchConsole() {
  const node = memoryNode();
  const warn = vi.spyOn(console, "warn").mockReturnValue();
  return { redlock: new Redlock([node]), lose: () => node.flush(), warn };
}

it.each(KINDS)("the loss of a %s that nobody can have seen is printed once", async (kind) => {
  const { redlock, lose, warn } = watchConsole();
  await createLock(kind, redlock).tryUsing(lose);
  await createLock(kind, redlock).tryUsing(lose);
  expect(warn.mock.calls).toEqual([[expect.stringContaining("lease.signal")]]);
});

it.each(["lost", "error"] as const)("a loss is not printed if %s has a listener", async (event) => {
  const { redlock, lose, warn } = watchConsole();
  const events = heard(redlock, event);
  await redlock.using("a", lose);
  expect(events).toHaveLength(1);
  expect(warn).not.toHaveBeenCalled();
});

it.each(["return", "throw"] as const)("a loss is not printed with onLost: %s", async (onLost) => {
  const { redlock, lose, warn } = watchConsole();
  await Promise.allSettled([redlock.using("a", { onLost }, lose)]);
  expect(warn).not.toHaveBeenCalled();
});

it("work that watches its signal learns of a loss there, and nothing is printed", async () => {
  const { redlock, lose, warn } = watchConsole();
  const signal = await redlock.using("a", (lease: Lease) => {
    lose();
    return lease.signal;
  });
  expect(signal.reason).toMatchObject({ code: "LEASE_LOST" });
  expect(warn).not.toHaveBeenCalled();
});
