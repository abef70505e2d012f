import type { RedisNode } from "@redlatch/core";
import { expect, it } from "vitest";
import { createLock, Deployment, KINDS } from "../../deployment.ts";

/** Under steady traffic, the round trip to the only server grows to `roundTripMs`. */
async function slowDown(roundTripMs: number) {
  const world = new Deployment(1, 0);
  let delayMs = 0;
  const delay = (node: RedisNode): RedisNode => ({
    ...node,
    async send(command, options) {
      await world.sleep(delayMs);
      return node.send(command, options);
    },
  });
  const redlock = world.redlock({ waitMs: 0 }, delay);
  // The server gets to know the scripts that acquire and release, but not those that extend.
  for (const kind of KINDS) await world.run(createLock(kind, redlock, kind).tryUsing(() => {}));
  const tick = (count: number): void => {
    delayMs = Math.min(roundTripMs, count * 40);
    redlock.forceRelease("traffic");
    world.clock.after(100, () => tick(count + 1), true);
  };
  tick(0);
  await world.run(world.sleep(20_000));
  return { world, redlock };
}

it.each(KINDS.flatMap((kind) => [2_000, 3_000, 4_000, 4_800].map((ms) => [kind, ms] as const)))(
  "a %s that is granted after a round trip of %i ms keeps its lease",
  async (kind, roundTripMs) => {
    const { world, redlock } = await slowDown(roundTripMs);
    const call = createLock(kind, redlock).tryUsing(() => world.sleep(20_000));
    expect(await world.run(call)).toMatchObject({ ran: true });
  },
);

it.each([600, 900, 1_200, 1_900])(
  "without other traffic, a lease that is granted after a round trip of %i ms is kept",
  async (roundTripMs) => {
    const world = new Deployment(1, 0);
    await world.run(world.redlock().using("earlier", () => {}));
    const redlock = world.redlock({ waitMs: 0 }, (node) => ({
      ...node,
      send: (command, options) => world.sleep(roundTripMs).then(() => node.send(command, options)),
    }));
    await expect(world.run(redlock.using("a", () => world.sleep(40_000)))).resolves.toBeUndefined();
  },
);

it("a lease that is restored after a round trip of 4 seconds is kept", async () => {
  const { world, redlock } = await slowDown(4_000);
  const sender = world.redlock();
  const handle = (await world.run(sender.acquire("a"))).handOver();
  // The command arrives after 4 seconds, when the keys must still have their whole TTL.
  world.servers[0]!.execute(["PEXPIRE", "lock:a", "14000"]);
  const lease = await world.run(redlock.restore(handle));
  await world.run(world.sleep(20_000));
  expect(lease.isHeld()).toBe(true);
});
