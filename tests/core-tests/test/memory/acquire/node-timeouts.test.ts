import { once, type RedisNode, type Redlock, type RedlockOptions } from "@redlatch/core";
import { expect, it } from "vitest";
import { createLock, Deployment, KINDS } from "../deployment.ts";
import { storeNodeList } from "../stored-node-list.ts";

const connecting = (node: RedisNode): RedisNode => ({ ...node, notReady: "connecting" });

function stall({ servers, clock }: Deployment, ms: number): void {
  for (const server of servers) {
    server.hang();
    clock.after(ms, () => server.resume());
  }
}

/** Without this option, a try waits longer in any case. */
const TIMEOUT = { nodeTimeoutMs: 500 };
const UNREACHABLE = { code: "QUORUM_UNREACHABLE" };

it.each(KINDS)("a %s waits twice as long for servers that are being connected", async (kind) => {
  const world = new Deployment(3);
  stall(world, 900);
  const call = createLock(kind, world.redlock(TIMEOUT, connecting)).tryUsing(() => {});
  expect(await world.run(call)).toMatchObject({ ran: true });
});

it("connected servers get one timeout", async () => {
  const world = new Deployment(3);
  stall(world, 900);
  await expect(world.run(world.redlock(TIMEOUT).tryAcquire("a"))).rejects.toMatchObject(
    UNREACHABLE,
  );
});

it("tryAcquire ends after two timeouts if no connection opens", async () => {
  const world = new Deployment(3);
  stall(world, 60_000);
  const call = world.redlock(TIMEOUT, connecting).tryAcquire("a");
  await expect(world.clock.runUntil(call, 1_010)).rejects.toMatchObject(UNREACHABLE);
});

it.each([0, 200, 3_000])(
  "acquire ends one timeout after a waitMs of %i if no connection opens",
  async (waitMs) => {
    const world = new Deployment(3);
    stall(world, 60_000);
    const call = world.redlock({ ...TIMEOUT, waitMs }, connecting).acquire("a");
    await expect(world.clock.runUntil(call, waitMs + 510)).rejects.toMatchObject(UNREACHABLE);
  },
);

const CALLS = {
  using: (redlock: Redlock) => redlock.using("a", () => {}),
  once: (redlock: Redlock) => once(redlock, "a", { keepMs: 1_000 }, () => {}),
};

/** Makes a call that does not wait, while the connection takes `connectMs` to open. */
function startCold(
  name: keyof typeof CALLS,
  options: RedlockOptions,
  connectMs = 650,
): Promise<unknown> {
  const world = new Deployment(1);
  stall(world, connectMs);
  const redlock = world.redlock({ waitMs: 0, ...options }, connecting);
  return world.run<unknown>(CALLS[name](redlock));
}

it.each(["using", "once"] as const)(
  "%s with waitMs: 0 names nodeTimeoutMs if connecting takes too long, and raising it helps",
  async (name) => {
    await expect(startCold(name, {}, 2_500)).rejects.toThrow(
      "no answer within 2000 ms (if connecting is slow, raise nodeTimeoutMs): connecting",
    );
    await startCold(name, { nodeTimeoutMs: 3_000 }, 2_500);
  },
);

it("the error also names ttlMs if that limits the time to connect", async () => {
  await expect(startCold("using", { ttlMs: 1_000, nodeTimeoutMs: 1_000 })).rejects.toThrow(
    "500 ms, half of the TTL (if connecting is slow, raise ttlMs and nodeTimeoutMs)",
  );
  await startCold("using", { ttlMs: 2_000, nodeTimeoutMs: 1_000 });
});

it("the error does not name nodeTimeoutMs if that is Infinity, as in the replacements for other libraries", async () => {
  await expect(startCold("using", { ttlMs: 600, nodeTimeoutMs: Infinity })).rejects.toThrow(
    /no answer within 600 ms: connecting$/,
  );
});

it("a release ends after one timeout if no connection opens", async () => {
  const world = new Deployment(3);
  const lease = await world.run(world.redlock({}, connecting).acquire("a"));
  stall(world, 60_000);
  expect(await world.clock.runUntil(lease.release(), 510)).toBe("unreachable");
});

const ENDLESS = { nodeTimeoutMs: Infinity, waitMs: 0 };

it("with nodeTimeoutMs: Infinity, calls wait for a majority while the lease is valid", async () => {
  const world = new Deployment(3);
  stall(world, 6_000);
  const lease = await world.run(world.redlock(ENDLESS).acquire("a", { autoExtend: false }));
  stall(world, 3_000);
  await world.run(lease.extend());
  stall(world, 3_000);
  expect(await world.run(lease.release())).toBe("released");
});

it("with nodeTimeoutMs: Infinity, an attempt ends after the TTL", async () => {
  const world = new Deployment(3);
  stall(world, 60_000);
  const call = world.redlock(ENDLESS).acquire("a");
  await expect(world.clock.runUntil(call, 10_100)).rejects.toMatchObject(UNREACHABLE);
});

it("with nodeTimeoutMs: Infinity, a hung minority delays close by a second at most", async () => {
  const world = new Deployment(3);
  storeNodeList(world.servers);
  world.servers[0]!.hang();
  const redlock = world.redlock({ ...ENDLESS, ttlMs: 2 ** 32 });
  await world.run(redlock.using("a", (lease) => lease.extend()));
  await world.run(redlock.close());
  expect(world.clock.now).toBeLessThan(1_100);
});

it("with nodeTimeoutMs: Infinity, a hung server does not delay a repair until the deadline", async () => {
  const world = new Deployment(3);
  world.servers[0]!.kill();
  const lease = await world.run(world.redlock(ENDLESS).acquire("a"));
  await world.clock.advance(100);
  world.servers[0]!.restart({ persistence: "all" });
  world.servers[1]!.hang();
  await world.clock.advance(20_000);
  expect(lease.signal.reason).toBeUndefined();
});
