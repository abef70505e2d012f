import { expect, it } from "vitest";
import { first, only, slowReply } from "../../recording-node.ts";
import { heard } from "../../test-setup.ts";
import { CheckedSetup } from "../restarts/checked-setup.ts";
import {
  acquireMany,
  createBeatingRedlock,
  down,
  forgetCommands,
  releaseAll,
  untilBeat,
} from "./setup.ts";

/** Leases that have just had a beat, on nodes that report restarts. */
async function startWatching(nodes: number) {
  const setup = new CheckedSetup(nodes);
  const redlock = createBeatingRedlock(setup);
  heard(redlock, "nodeFailed");
  const leases = await acquireMany(setup, redlock, 3);
  await untilBeat(setup);
  forgetCommands(setup);
  return { setup, leases, losses: heard(redlock, "lost") };
}

it("after a restart with data, one beat confirms all leases", async () => {
  const { setup, leases } = await startWatching(1);
  await setup.restart(0, { keepsData: true });
  await setup.clock.advance(2_000);
  expect([setup.sent("beat").length, setup.sent("extend").length]).toEqual([1, 0]);
  await releaseAll(setup, leases);
});

it("after a restart without data, the leases of a heartbeat are told immediately", async () => {
  const { setup, leases, losses } = await startWatching(1);
  await setup.restart();
  expect(losses).toHaveLength(3);
  await releaseAll(setup, leases);
});

it("a beat that the old server has granted does not confirm its leases", async () => {
  const { setup, leases, losses } = await startWatching(1);
  setup.node(0).fault = only("beat", first(1, slowReply(setup.clock, 20)));
  await untilBeat(setup);
  await setup.restart();
  expect(losses).toHaveLength(3);
  await releaseAll(setup, leases);
});

it("a lease that gets no beat after a restart asks for its keys by itself", async () => {
  const { setup, leases, losses } = await startWatching(1);
  await releaseAll(setup, leases.slice(1));
  await setup.restart();
  expect(losses).toHaveLength(1);
  await releaseAll(setup, leases);
});

it("a restarted node of three that misses the beat gets its keys half a second later", async () => {
  const { setup, leases } = await startWatching(3);
  setup.node(0).fault = first(2, down);
  await setup.restart();
  expect(setup.values("lock:1")[0]).toBeNull();
  await setup.clock.advance(500);
  expect(setup.values("lock:1")).toEqual(Array(3).fill(leases[1]!.token));
  expect(setup.sent("extend")).toEqual([]);
  await releaseAll(setup, leases);
});

it("a restarted node of three that stays away causes only four more beats", async () => {
  const { setup, leases } = await startWatching(3);
  setup.node(0).fault = down;
  await setup.restart();
  await setup.clock.advance(3_000);
  expect(setup.node(1).sent.filter(({ kind }) => kind === "beat")).toHaveLength(4);
  setup.node(0).fault = undefined;
  await releaseAll(setup, leases);
});

it("two nodes that restart during a beat take no lease out of its heartbeat", async () => {
  const { setup, leases } = await startWatching(3);
  for (const node of setup.nodes) node.fault = only("beat", slowReply(setup.clock, 200));
  await untilBeat(setup);
  for (const index of [0, 1]) await setup.restart(index, { keepsData: true });
  await setup.clock.advance(1_000);
  expect([setup.sent("beat").length, setup.sent("extend").length]).toEqual([9, 0]);
  await releaseAll(setup, leases);
});
