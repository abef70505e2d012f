import {
  extendByOwner,
  type RedisNode,
  Redlock,
  releaseByOwner,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import { expect, it } from "vitest";
import { RELEASE } from "../../../../../packages/core/test/scripts.ts";
import { late, lost, refused } from "../recording-node.ts";
import { createSetup } from "../test-setup.ts";
import { alice, bob, createProcesses, readOwners } from "./processes.ts";

it("the undo of a failed attempt does not free a lock that its owner has taken since", async () => {
  const setup = createSetup(1);
  const [first, second] = createProcesses(setup);
  setup.occupy([0], 5_000, "t999:alice");
  await setup.run(tryAcquireOrExtendByOwner(first, "a", alice));
  setup.node(0).memory.execute(["EVAL", RELEASE.lua, "1", "lock:a", "t999:alice", "0"]);
  expect(readOwners(setup)).toEqual(["alice"]);
  await setup.run(releaseByOwner(second, "a", alice));
});

it("a slow node that has missed an extension gets the common token again, so a release finds its key", async () => {
  const setup = createSetup(3);
  const [first, second] = createProcesses(setup);
  await setup.run(tryAcquireOrExtendByOwner(first, "a", alice));
  setup.node(2).fault = refused;
  await setup.run(extendByOwner(first, "a", alice));
  setup.node(2).fault = late(setup.clock, 80);
  await setup.run(extendByOwner(first, "a", alice));
  await setup.clock.advance(400);
  expect(await setup.run(releaseByOwner(second, "a", alice))).toBe("released");
  await setup.clock.advance(80);
  expect(setup.values()).toEqual([null, null, null]);
});

it("an extension by owner sends one command to each node", async () => {
  const setup = createSetup(3);
  const [first] = createProcesses(setup);
  setup.occupy([0, 1, 2], 5_000, "t999:alice");
  await setup.run(extendByOwner(first, "a", alice));
  await setup.clock.advance(100);
  expect(setup.sent()).toHaveLength(3);
  await setup.run(releaseByOwner(first, "a", alice));
});

it.each([extendByOwner, tryAcquireOrExtendByOwner])(
  "a call by owner throws if it reads the answers to its extension after the deadline: %o",
  async (call) => {
    const setup = createSetup(1);
    const [first] = createProcesses(setup);
    setup.occupy([0], 5_000, "t999:alice");
    setup.node(0).fault = ({ command }, execute) =>
      execute().finally(() => setup.suspend(command.includes("seen") ? 11_000 : 0));
    const error = await setup.failure(call(first, "a", alice));
    expect(error).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  },
);

it("tryAcquireOrExtendByOwner throws a documented error if its lock expires before it is handed over", async () => {
  const setup = createSetup(1);
  const [first] = createProcesses(setup);
  first.on("acquired", () => setup.suspend(11_000));
  const error = await setup.failure(tryAcquireOrExtendByOwner(first, "a", alice));
  expect(error).toMatchObject({ code: "QUORUM_UNREACHABLE" });
});

it.each([extendByOwner, tryAcquireOrExtendByOwner])(
  "a server with two names has one vote for its owner: %o",
  async (call) => {
    const setup = createSetup(2);
    const token = "t".repeat(22);
    setup.occupy([0], 5_000, `${token}:alice`);
    setup.occupy([1]);
    const alias: RedisNode = { ...setup.node(0), name: "alias" };
    const redlock = new Redlock([setup.node(0), alias, setup.node(1)], { clock: setup.clock });
    const error = await setup.failure(call(redlock, "a", alice));
    expect(String(error)).toContain("are the same server");
    await setup.run(releaseByOwner(redlock, "a", alice));
  },
);

it('with onNodeListMismatch "refuse", a client with other nodes extends no lock by owner', async () => {
  const setup = createSetup(3);
  const [first] = createProcesses(setup);
  setup.occupy([0], 5_000, `${"t".repeat(22)}:alice`);
  await setup.run(tryAcquireOrExtendByOwner(first, "a", bob));
  await setup.clock.advance(100);
  const narrow = new Redlock([setup.node(0)], { clock: setup.clock, onNodeListMismatch: "refuse" });
  const error = await setup.failure(extendByOwner(narrow, "a", alice));
  expect(String(error)).toContain("a different list of Redis servers");
  await setup.run(releaseByOwner(first, "a", bob));
  await setup.run(releaseByOwner(narrow, "a", alice));
});

it("tryAcquireOrExtendByOwner aborts its command to a node that hangs", async () => {
  const setup = createSetup(3);
  const [first] = createProcesses(setup);
  setup.node(2).fault = lost;
  await setup.run(tryAcquireOrExtendByOwner(first, "a", alice));
  await setup.clock.advance(1_000);
  expect(setup.node(2).sent.map(({ options }) => options.signal.aborted)).toEqual([true]);
  await setup.run(releaseByOwner(first, "a", alice));
});

it("an extension by owner tells the driver that work may begin, so that it can update its client's reads", async () => {
  const setup = createSetup(1);
  const [first] = createProcesses(setup);
  setup.occupy([0], 5_000, "t999:alice");
  await setup.run(extendByOwner(first, "a", alice));
  expect(setup.sent()[0]?.options.acquisition?.startsWork("held 10000 t998:alice")).toBe(true);
  await setup.run(releaseByOwner(first, "a", alice));
});

it("an extension by owner gives all nodes the same token again", async () => {
  const setup = createSetup(3);
  const [first] = createProcesses(setup);
  for (const index of [0, 1, 2]) setup.occupy([index], 5_000, `t90${index}:alice`);
  expect(await setup.run(extendByOwner(first, "a", alice))).toBe(true);
  await setup.clock.settle();
  expect(await setup.run(first.inspect("a"))).toMatchObject({ verdict: "held" });
  await setup.run(releaseByOwner(first, "a", alice));
});

it("an owner gets its lock if its own key and a free one make a majority", async () => {
  const setup = createSetup(3);
  const [first] = createProcesses(setup);
  setup.occupy([0], 5_000, "t999:alice");
  setup.node(2).fault = refused;
  expect(await setup.run(tryAcquireOrExtendByOwner(first, "a", alice))).toBe(true);
  expect(readOwners(setup)).toEqual(["alice", "alice", undefined]);
  await setup.run(releaseByOwner(first, "a", alice));
});

it("an old key on a restarted node does not count for its owner, with the restart guard", async () => {
  const setup = createSetup(1);
  const [first] = createProcesses(setup, { restartGuard: { maxTtlMs: 10_000 } });
  setup.occupy([0], 5_000, "t999:alice");
  const error = await setup.failure(extendByOwner(first, "a", alice));
  expect(String(error)).toContain("quarantined for another");
  await setup.run(releaseByOwner(first, "a", alice));
});

it("refused heartbeats keep an owner's old key alive, and succeed after the quarantine", async () => {
  const setup = createSetup(1);
  const [first] = createProcesses(setup, { restartGuard: { maxTtlMs: 10_000 } });
  setup.occupy([0], 5_000, "t999:alice");
  const results: unknown[] = [];
  for (let heartbeat = 0; heartbeat < 5; heartbeat++) {
    results.push(await setup.run(extendByOwner(first, "a", alice)).catch(({ code }) => code));
    await setup.clock.advance(4_000);
  }
  expect(results.slice(0, 3)).toEqual(Array(3).fill("QUORUM_UNREACHABLE"));
  expect(results.at(-1)).toBe(true);
  await setup.run(releaseByOwner(first, "a", alice));
});

it.each([
  [9_890, true],
  [9_900, "QUORUM_UNREACHABLE"],
])(
  "the deadline of an extension by owner allows for the drift: after %i ms its result is %s",
  async (busyMs, result) => {
    const setup = createSetup(1);
    const [first] = createProcesses(setup);
    setup.occupy([0], 5_000, "o999:alice");
    setup.node(0).fault = (_, execute) => execute().finally(() => setup.suspend(busyMs));
    expect(await setup.run(extendByOwner(first, "a", alice)).catch(({ code }) => code)).toBe(
      result,
    );
    setup.node(0).memory.flush();
  },
);

it("tryAcquireOrExtendByOwner takes the lock anew if the owner's key expires before its extension", async () => {
  const setup = createSetup(1);
  const [first] = createProcesses(setup);
  setup.occupy([0], 15, "t999:alice");
  setup.node(0).fault = late(setup.clock, 10);
  expect(await setup.run(tryAcquireOrExtendByOwner(first, "a", alice))).toBe(true);
  expect(await setup.run(releaseByOwner(first, "a", alice))).toBe("released");
});

it("a lock by owner still reaches a slower node if its Redlock closes at once", async () => {
  const setup = createSetup(3);
  const [first, second] = createProcesses(setup);
  // A driver that is still connecting drops a command whose signal has aborted.
  setup.node(2).fault = (sent, execute) =>
    late(setup.clock, 50)(sent, () => (sent.options.signal.aborted ? Promise.reject() : execute()));
  await setup.run(tryAcquireOrExtendByOwner(first, "a", alice).then(() => first.close()));
  expect(readOwners(setup)).toEqual(["alice", "alice", "alice"]);
  setup.node(2).fault = undefined;
  await setup.run(releaseByOwner(second, "a", alice));
});
