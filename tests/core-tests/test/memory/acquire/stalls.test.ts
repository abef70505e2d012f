import {
  once,
  type RedisNode,
  type RedlockOptions,
  runScheduled,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { fenceKey } from "../../../../../packages/core/test/scripts.ts";
import { createLock, Deployment, KINDS } from "../deployment.ts";
import { late, notSent, only } from "../recording-node.ts";
import { createSetup, heard } from "../test-setup.ts";

function stall({ servers, clock }: Deployment, ms: number, count = servers.length): void {
  for (const server of servers.slice(0, count)) {
    server.hang();
    clock.after(ms, () => server.resume(), true);
  }
}

/** How long a try takes to fail if the only server hangs. */
async function measureFailure(
  options: RedlockOptions,
  extras: Partial<RedisNode> = {},
): Promise<number> {
  const world = new Deployment(1);
  const redlock = world.redlock({ onNodeListMismatch: "ignore", ...options }, (node) => ({
    ...node,
    ...extras,
  }));
  stall(world, 60_000);
  await expect(world.run(redlock.tryAcquire("a"))).rejects.toMatchObject({ reason: "outage" });
  return world.clock.now;
}

describe.each([1, 3])("on %i servers,", (count) => {
  it.each(KINDS)("a try for a %s outlasts a stall with a single attempt", async (kind) => {
    const world = new Deployment(count);
    const redlock = world.redlock();
    const attempts = heard(redlock, "attempt");
    stall(world, 1_900);
    const result = await world.run(createLock(kind, redlock).tryUsing(() => {}));
    expect(result).toMatchObject({ ran: true });
    expect(attempts).toHaveLength(1);
  });

  it("two tries that meet a stall do not take turns", async () => {
    const world = new Deployment(count);
    const machines = [world.redlock(), world.redlock()];
    await world.run(Promise.all(machines.map((redlock) => redlock.using("earlier", () => {}))));
    stall(world, 1_500);
    const tries = machines.map(async (redlock, index) => {
      await world.sleep(index * 700);
      return (await redlock.tryUsing("job", () => world.sleep(20))).ran;
    });
    expect(await world.run(Promise.all(tries))).toEqual([true, false]);
  });

  it("a try outlasts a stall in which other calls have timed out", async () => {
    const world = new Deployment(count);
    const redlock = world.redlock();
    stall(world, 1_900);
    for (const name of ["a", "b", "c"]) redlock.acquire(name, { waitMs: 0 }).catch(() => {});
    await world.run(world.sleep(600));
    expect(await world.run(redlock.tryUsing("d", () => {}))).toMatchObject({ ran: true });
  });
});

it("a lock by owner outlasts a stall", async () => {
  const world = new Deployment(1);
  stall(world, 1_900);
  const call = tryAcquireOrExtendByOwner(world.redlock(), "a", { owner: "ann", ttlMs: 10_000 });
  expect(await world.run(call)).toBe(true);
});

it("a try outlasts a stall while it stores its fencing token", async () => {
  const setup = createSetup(1);
  // A fence that is ahead of the clock makes a second round necessary.
  const aheadUs = (setup.clock.wallMs() + 1_000) * 1_000;
  setup.node(0).memory.execute(["SET", fenceKey("lock:a"), String(aheadUs)]);
  setup.node(0).fault = only("extend", late(setup.clock, 1_500));
  const result = await setup.run(setup.redlock({ fencing: true }).tryUsing("a", () => {}));
  expect(result).toMatchObject({ ran: true });
  expect(setup.sent("extend")).toHaveLength(1);
});

it.each([
  ["the defaults", 2_000, {}, {}],
  ["a long TTL", 2_000, { ttlMs: 600_000 }, {}],
  ["a short TTL", 1_500, { ttlMs: 3_000 }, {}],
  ["a short minHoldMs", 1_200, { minHoldMs: 2_400 }, {}],
  ["nodeTimeoutMs", 500, { nodeTimeoutMs: 500 }, {}],
  ["the timeoutMs of Upstash", 2_000, {}, { timeoutMs: 1_000 }],
  ["a shorter timeoutMs", 200, {}, { timeoutMs: 200 }],
  ["a longer timeoutMs", 3_000, {}, { timeoutMs: 3_000 }],
  ["a connection that does not open", 2_000, {}, { notReady: "connecting" }],
])("with %s, a try gives up on a hung server after %i ms", async (_, ms, options, extras) => {
  expect(await measureFailure(options, extras)).toBe(ms);
});

it("a try fails at once if its connection is refused", async () => {
  const send = () => Promise.reject(notSent());
  expect(await measureFailure({}, { send })).toBe(0);
});

it("a hung minority does not delay a try", async () => {
  const world = new Deployment(3);
  const [holder, rival] = [world.redlock(), world.redlock()];
  stall(world, 60_000, 1);
  expect(await world.run(holder.tryAcquire("a"))).not.toBeNull();
  expect(await world.run(rival.tryAcquire("a"))).toBeNull();
  expect(world.clock.now).toBeLessThan(600);
});

it("a try does not wait out a hung minority after the others have split the vote", async () => {
  const world = new Deployment(3);
  world.servers[1]!.execute(["SET", "lock:a", "stale", "PX", "60000"]);
  stall(world, 60_000, 1);
  expect(await world.run(world.redlock().tryAcquire("a"))).toBeNull();
  expect(world.clock.now).toBeLessThanOrEqual(3 * 500);
});

it("a waiting call and the last attempt of once get no more time in a stall", async () => {
  const world = new Deployment(1);
  const redlock = world.redlock({ waitMs: 0 });
  stall(world, 60_000);
  const calls = [
    redlock.acquire("a"),
    ...[1, 2].map(() => once(redlock, "b", { keepMs: 1_000 }, () => 1)),
  ];
  const results = await world.run(Promise.allSettled(calls));
  expect(results.map(({ status }) => status)).not.toContain("fulfilled");
  expect(world.clock.now).toBeLessThanOrEqual(2 * 500);
});

it("close does not wait out the stall for a try", async () => {
  const world = new Deployment(1);
  const redlock = world.redlock();
  stall(world, 60_000);
  redlock.tryAcquire("a").catch(() => {});
  await world.run(world.sleep(600).then(() => redlock.close()));
  expect(world.clock.now).toBeLessThanOrEqual(600 + 500);
});

it.each([1_000, 1_400, 1_800])(
  "a run with a minHoldMs of %i is not repeated by a command that arrives after that time",
  async (minHoldMs) => {
    const world = new Deployment(1);
    const delay = (node: RedisNode): RedisNode => ({
      ...node,
      send: async (command, options) => {
        if (options.key.includes("scheduled:")) await world.sleep(minHoldMs + 100);
        return node.send(command, options);
      },
    });
    let runs = 0;
    const calls = [world.redlock(), world.redlock({}, delay)].map((redlock) =>
      runScheduled(redlock, "job", "today", { minHoldMs }, () => runs++),
    );
    await world.run(Promise.allSettled(calls));
    expect(runs).toBe(1);
  },
);
