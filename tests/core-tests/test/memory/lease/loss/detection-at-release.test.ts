import { describe, expect, it } from "vitest";
import { createLock, Deployment, KINDS } from "../../deployment.ts";
import { heard } from "../../test-setup.ts";

describe.each(KINDS)("%s", (kind) => {
  function loseKeys(count: number, flushed: number) {
    const world = new Deployment(count);
    const redlock = world.redlock();
    const work = async () => {
      await world.sleep(100);
      for (const server of world.servers.slice(0, flushed)) server.restart();
    };
    const result = world.run(createLock(kind, redlock).tryUsing(work));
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
  const redlock = world.redlock({ ttlMs: 1_000, autoExtend: false });
  const losses = heard(redlock, "lost");
  const lease = await world.run(redlock.acquire("a"));
  await world.clock.advance(lease.remainingMs() - 1);
  world.roundTripsMs[0] = 80;
  expect(await world.run(lease.release())).toBe("expired");
  expect(losses).toEqual([]);
});
