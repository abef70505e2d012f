import {
  once,
  type RedisNode,
  type RedlockOptions,
  releaseByOwner,
  runScheduled,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { fenceKey } from "../../../../../packages/core/test/scripts.ts";
import { createLock, Deployment, KINDS } from "../deployment.ts";
import { late, lost, notSent, only } from "../recording-node.ts";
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

it("the last attempt of once gets no further time for a stall", async () => {
  const world = new Deployment(1);
  const redlock = world.redlock({ waitMs: 0 });
  stall(world, 60_000);
  const calls = [
    redlock.acquire("a"),
    ...[1, 2].map(() => once(redlock, "b", { keepMs: 1_000 }, () => 1)),
  ];
  const results = await world.run(Promise.allSettled(calls));
  expect(results.map(({ status }) => status)).not.toContain("fulfilled");
  expect(world.clock.now).toBeLessThanOrEqual(2_000 + 500);
});

it.each([
  [0, 2_000],
  [700, 2_000],
  [1_900, 2_000],
  [5_000, 5_500],
])("with a waitMs of %i, a call gives up on a hung server within %i ms", async (waitMs, ms) => {
  const world = new Deployment(1);
  stall(world, 60_000);
  const call = world.redlock().acquire("a", { waitMs });
  await expect(world.run(call)).rejects.toMatchObject({ reason: "outage" });
  expect(world.clock.now).toBeGreaterThanOrEqual(Math.max(waitMs, 2_000));
  expect(world.clock.now).toBeLessThanOrEqual(ms + 500);
});

it.each([1, 3])(
  "on %i servers without our scripts, a short wait outlasts a stall with one attempt",
  async (count) => {
    const world = new Deployment(count);
    const redlock = world.redlock();
    const attempts = heard(redlock, "attempt");
    stall(world, 1_500);
    expect((await world.run(redlock.acquire("a", { waitMs: 700 }))).isHeld()).toBe(true);
    expect(attempts).toHaveLength(1);
  },
);

it.each([700, 1_000, 1_900])(
  "a call that waits %i ms behind one in a stall does not blame a holder",
  async (waitMs) => {
    const world = new Deployment(1);
    const redlock = world.redlock({ waitMs });
    stall(world, 60_000);
    const calls = [1, 2].map(() => redlock.using("a", () => {}).catch((error) => error.reason));
    expect(await world.run(Promise.all(calls))).toEqual(["outage", "outage"]);
  },
);

it("after a stall, a call behind a holder of its own process blames that holder", async () => {
  const world = new Deployment(1);
  const redlock = world.redlock({ waitMs: 700 });
  stall(world, 1_500);
  await world.run(redlock.acquire("a"));
  await expect(world.run(redlock.acquire("a"))).rejects.toMatchObject({ code: "RESOURCE_HELD" });
});

it("concurrent calls of once with waitMs: 0 all get a stored result after a stall", async () => {
  const world = new Deployment(1);
  const redlock = world.redlock({ waitMs: 0 });
  const ask = () => once(redlock, "a", { keepMs: 60_000 }, () => 1);
  await world.run(ask());
  stall(world, 1_500);
  const calls = [0, 0, 800].map((ms) => world.sleep(ms).then(ask));
  expect(await world.run(Promise.all(calls))).toEqual(Array(3).fill({ value: 1, ran: false }));
});

it("a call whose waitMs ends while its connection opens outlasts a stall", async () => {
  const world = new Deployment(1);
  const redlock = world.redlock({}, (node) => ({
    ...node,
    ordered: false,
    notReady: "connecting",
  }));
  stall(world, 1_900);
  expect((await world.run(redlock.acquire("a", { waitMs: 700 }))).isHeld()).toBe(true);
});

it("a call that goes on waiting repeats a lost command after the node's timeout", async () => {
  const setup = createSetup(1);
  setup.node(0).fault = only("acquire", lost);
  const call = setup.redlock({ retryDelayMs: 10 }).acquire("a");
  await setup.clock.advance(100);
  setup.node(0).fault = undefined;
  const lease = await setup.run(call);
  expect(setup.clock.now).toBeLessThan(2_000);
  await setup.release(lease);
});

it.each([100, 1_000])(
  "extend outlasts a stall that an automatic extension met %i ms earlier",
  async (laterMs) => {
    const world = new Deployment(1);
    const lease = await world.run(world.redlock().acquire("a"));
    await world.run(world.sleep(3_250));
    stall(world, 1_900);
    await world.run(world.sleep(50 + laterMs).then(() => lease.extend()));
    expect(lease.remainingMs()).toBeGreaterThan(8_000);
  },
);

it("extensions that fail in a row wait for a stall only once", async () => {
  const world = new Deployment(1);
  const lease = await world.run(world.redlock().acquire("a", { ttlMs: 10_000 }));
  stall(world, 60_000);
  const durationsMs = [];
  for (let call = 0; call < 3; call++) {
    const startMs = world.clock.now;
    await expect(world.run(lease.extend())).rejects.toMatchObject({ reason: "outage" });
    durationsMs.push(Math.round(world.clock.now - startMs));
  }
  expect(durationsMs).toEqual([2_000, 500, 500]);
});

it("extend outlasts a stall long after an earlier extension has failed", async () => {
  const world = new Deployment(1);
  const lease = await world.run(world.redlock().acquire("a", { ttlMs: 60_000 }));
  stall(world, 2_500);
  await expect(world.run(lease.extend())).rejects.toMatchObject({ reason: "outage" });
  await world.run(world.sleep(10_000));
  stall(world, 1_900);
  await expect(world.run(lease.extend())).resolves.toBeUndefined();
});

it("releaseByOwner outlasts a stall with a short outageWaitMs", async () => {
  const world = new Deployment(1);
  const redlock = world.redlock();
  await world.run(tryAcquireOrExtendByOwner(redlock, "a", { owner: "ann", ttlMs: 10_000 }));
  stall(world, 1_900);
  const release = releaseByOwner(redlock, "a", { owner: "ann", outageWaitMs: 600 });
  expect(await world.run(release)).toBe("released");
});

it.each([1, 3])("on %i servers, once stores its result after a stall", async (count) => {
  const world = new Deployment(count);
  const call = once(world.redlock(), "a", { keepMs: 60_000 }, () => stall(world, 1_900));
  expect(await world.run(call)).toMatchObject({ ran: true });
});

it("a vote that is in doubt waits for its comparison in a stall", async () => {
  const world = new Deployment(3);
  const compareLate = (node: RedisNode): RedisNode => ({
    ...node,
    async send(command, options) {
      if (/^:\d$/.test(command.at(-2) ?? "")) await world.sleep(1_500);
      // A server that has a command twice answers like one with two names.
      else await node.send(command, options).catch(() => {});
      return node.send(command, options);
    },
  });
  const redlock = world.redlock({}, compareLate);
  expect((await world.run(redlock.acquire("a", { waitMs: 0 }))).isHeld()).toBe(true);
  expect(world.clock.now).toBeGreaterThan(1_500);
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
