import type { RedisNode } from "@redlatch/core";
import * as core from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { permit, plainLock, reader, result, writer } from "../../../tools/workloads/loads.ts";
import { type Lock, World } from "../../../tools/workloads/world.ts";
import { late, notSent, only, pause } from "../recording-node.ts";
import { createSetup } from "../test-setup.ts";

describe.each([
  ["the driver's full backlog", () => notSent("the server does not answer")],
  ["the server", () => new Error("BUSY Redis is busy running a script")],
])("if %s has refused every undo,", (_, createRefusal) => {
  /** The acquisition is answered after 20 s, when its undo is no longer repeated. */
  async function findKeysAfterHang(answer: (reply: unknown) => unknown) {
    const setup = createSetup(1);
    const node = setup.node(0);
    const ordered: RedisNode = { ...node, ordered: true };
    node.fault = async ({ kind }, execute) => {
      if (kind !== "acquire") throw createRefusal();
      await pause(setup.clock, 20_000);
      node.fault = undefined;
      return answer(await execute());
    };
    await setup.failure(new core.Redlock([ordered], { clock: setup.clock }).tryAcquire("a"));
    await setup.clock.advance(19_600);
    expect(node.fault).toBeUndefined();
    return setup.keys();
  }

  it("a grant that arrives after a long hang is released immediately", async () => {
    expect(await findKeysAfterHang((reply) => reply)).toEqual([]);
  });

  it("a key that too few replicas have got after a long hang is released immediately", async () => {
    const error = Object.assign(new Error("0 of 1 replicas have acknowledged"), { hasRun: true });
    expect(await findKeysAfterHang(() => Promise.reject(error))).toEqual([]);
  });
});

it("a late grant gets no further release while its undo waits behind it on the same connection", async () => {
  const setup = createSetup(1);
  const node = setup.node(0);
  node.fault = only(["acquire", "release"], late(setup.clock, 700));
  const redlock = new core.Redlock([{ ...node, ordered: true }], { clock: setup.clock });
  await setup.failure(redlock.tryAcquire("a", { nodeTimeoutMs: 500 }));
  await setup.clock.advance(2_000);
  expect(setup.sent("release")).toHaveLength(1);
});

const waitMs = 300_000;

describe.each<[string, (world: World, redlock: core.Redlock) => Lock]>([
  ["a lock", (_, redlock) => plainLock(redlock)],
  ["a permit", (world, redlock) => permit(world, redlock, 1)],
  ["a read lock", reader],
  ["a write lock", writer],
  ["once", result],
  [
    "an election",
    (_, redlock) => (work) => new core.Election(redlock, "job").run(work, { once: true }),
  ],
])("%s over HTTP:", (_, open) => {
  it.each([11_000, 23_000, 37_000, 61_000])(
    "a waiting call begins its work within 6 s after a hang of %i ms",
    async (hangMs) => {
      const world = new World(core, "pollers", [20], hangMs);
      const server = world.network.servers[0]!;
      const lock = open(world, world.start({ waitMs }));
      // The server knows only the scripts of calls that succeed.
      await world.run(world.call(lock));
      server.flush();
      world.startCounting();
      server.hang();
      world.sleep(hangMs).then(() => server.resume());
      await world.run(world.call(lock));
      expect(world.timeouts).toBe(0);
      expect(world.waitsMs[0]! - hangMs).toBeLessThan(6_000);
    },
  );
});

it.each([23_000, 37_000, 61_000])(
  "over HTTP, a call that already stood in line gets its permit within 6 s after a hang of %i ms",
  async (hangMs) => {
    const world = new World(core, "pollers", [20], hangMs);
    const server = world.network.servers[0]!;
    // This permit expires during the hang, so the server has never seen the script of a release.
    await world.run(new core.Semaphore(world.start(), "api", 1).acquire({ autoExtend: false }));
    const waiting = new core.Semaphore(world.start({ waitMs }), "api", 1).acquire();
    await world.clock.advance(1_000);
    server.hang();
    await world.clock.advance(hangMs);
    server.resume();
    const resumedMs = world.clock.now;
    await world.run(waiting);
    expect(world.clock.now - resumedMs).toBeLessThan(6_000);
  },
);
