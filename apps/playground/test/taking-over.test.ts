import { expect, it } from "vitest";
import { parseAddress, printAddress } from "../src/address/address.ts";
import type { Action } from "../src/address/interventions.ts";
import { NODE_FAULTS, WORKER_FAULTS } from "../src/cluster/fault.ts";
import { Session } from "../src/playback/session.ts";
import { STORIES } from "../src/stories/stories.ts";

const ACTIONS: readonly Action[] = [
  ...NODE_FAULTS.map((fault) => ({ node: 2, fault })),
  ...WORKER_FAULTS.map((fault) => ({ worker: "A", fault })),
];

/** Opens an address, and records the story's texts and all that happens. */
function watch(hash: string) {
  const session = new Session(parseAddress(hash));
  const { cluster, player } = session;
  const texts: string[] = [];
  const record: string[] = [];
  const note = (what: string) => record.push(`${cluster.clock.now.toFixed(3)} ${what}`);
  cluster.on((happening) => note(Object.values(happening).join(" ")));
  session.onText((text) => {
    texts.push(text);
    note(text);
  });

  /** Lets frames pass until a condition is true, and fails if it never is. */
  async function playUntil(isDone: () => boolean): Promise<void> {
    for (let frame = 0; frame < 3_000 && !isDone(); frame++) await player.play(50);
    expect(isDone()).toBe(true);
  }

  async function stepUntil(isDone: () => boolean): Promise<void> {
    for (let step = 0; step < 500 && !isDone(); step++) await player.step();
    expect(isDone()).toBe(true);
  }

  const states = () => cluster.nodes.map(({ state }) => state).join(" ");
  return { session, cluster, player, texts, record, playUntil, stepUntil, states };
}

/** Lets a run go on for a while, and expects its address to play the same without a click. */
async function expectReplay(sender: ReturnType<typeof watch>): Promise<void> {
  const endMs = sender.cluster.clock.now + 2_500;
  const lastActionMs = sender.session.address.interventions.at(-1)?.atMs ?? 0;
  await sender.player.advanceTo(endMs);
  const receiver = watch(printAddress({ ...sender.session.address, speed: "fast" }));
  await receiver.playUntil(() => receiver.cluster.clock.now >= lastActionMs);
  await receiver.player.advanceTo(endMs);
  expect(receiver.record).toEqual(sender.record);
}

it.each([
  ["2454.recover.1_4764.recover.4", 2, "up up up up up"],
  ["79.kill.2", 1, "up down up up up"],
])("the story of the minority stops at the first action of %s", async (actions, told, states) => {
  const run = watch(`#story=minority&do=${actions}&speed=fast`);
  await run.playUntil(() => run.cluster.clock.now > 12_000);
  expect(run.texts).toHaveLength(told);
  expect(run.states()).toBe(states);
  expect([run.session.isTelling, run.session.isInterrupted]).toEqual([false, true]);
});

it.each(ACTIONS)("a story stops when the user chooses $fault", async (action) => {
  const run = watch("#story=minority&speed=fast");
  await run.playUntil(() => run.cluster.clock.now > 500);
  await run.session.intervene(action);
  expect(run.session.isInterrupted).toBe(true);
  await run.playUntil(() => run.cluster.clock.now > 3_000);
  expect(run.texts).toHaveLength(1);
  expect(run.cluster.nodes[0]?.state).toBe("up");
});

it.each(STORIES)(
  "the story $id stops after any number of steps, and its address repeats the run",
  async ({ id, steps }) => {
    for (let told = 0; told <= steps.length; told++) {
      const run = watch(`#story=${id}`);
      await run.stepUntil(() => run.texts.length === told);
      await run.session.intervene({ node: 2, fault: "kill" });
      expect(run.session.isInterrupted).toBe(told < steps.length);
      await expectReplay(run);
      expect(run.texts).toHaveLength(told);
    }
  },
);

it("an action does not set off the fault that waits until a text has been read", async () => {
  const run = watch("#story=clocks&speed=real");
  // The second step is due as soon as A has the lock, long before the first text has been read.
  await run.playUntil(() => run.cluster.holders.length === 1);
  await run.session.intervene({ node: 2, fault: "kill" });
  expect(run.cluster.nodes[0]?.clockAheadMs).toBe(0);
  expect(run.texts).toHaveLength(1);
  await expectReplay(run);
});

it("time no longer slows down for a text of a story that has stopped", async () => {
  const run = watch("#story=minority&speed=real");
  await run.playUntil(() => run.texts.length === 1);
  await run.session.intervene({ node: 2, fault: "kill" });
  await run.player.play(500);
  expect(run.cluster.clock.now).toBeGreaterThan(499);
});

it("an action on a node or worker that is not there does not stop a story", async () => {
  const run = watch("#story=split-vote&do=1.kill.9_2.pause.Z_9000.kill.8&speed=fast");
  await run.playUntil(() => !run.player.isPlaying);
  expect(run.texts).toHaveLength(3);
  expect(run.cluster.clock.now).toBeLessThan(9_000);
});

it.each(["told=1", "told=x&do=9000.kill.1", "told=-1&do=9000.kill.1"])(
  "a story reaches its end with %s in its address",
  async (rest) => {
    const run = watch(`#story=split-vote&${rest}&speed=fast`);
    await run.playUntil(() => run.texts.length === 3);
    await run.session.intervene({ node: 2, fault: "kill" });
    await expectReplay(run);
  },
);

it("an address plays past the end of its story, and pauses after its last action", async () => {
  const run = watch("#story=split-vote&do=5000.kill.2_3000.kill.1&speed=fast");
  await run.playUntil(() => !run.player.isPlaying);
  expect(run.texts).toHaveLength(3);
  expect(run.states()).toBe("down down up up up");
  expect(run.cluster.clock.now).toBe(5_000);
  expect(run.session.isInterrupted).toBe(false);
});

it("the conclusion of a story can be read before the address plays on", async () => {
  const run = watch("#story=split-vote&do=3000.kill.1");
  await run.playUntil(() => run.texts.length === 3);
  const endMs = run.cluster.clock.now;
  await run.player.play(2_000);
  expect(run.cluster.clock.now).toBe(endMs);
  await run.playUntil(() => run.states() === "down up up up up");
});

it.each(["story=minority", "story=split-vote", "nodes=5"])(
  "an action replaces the actions that are still to come in an address with %s",
  async (start) => {
    const run = watch(`#${start}&do=3000.kill.3&speed=fast`);
    await run.playUntil(() => run.cluster.clock.now > 1_000);
    await run.session.intervene({ node: 2, fault: "kill" });
    expect(printAddress(run.session.address)).toMatch(/do=\d+\.kill\.2&/);
    expect(run.player.isPlaying).toBe(true);
    await expectReplay(run);
    expect(run.states()).toBe("up down up up up");
  },
);

it("an action takes effect in a cluster that is paused just before a full millisecond", async () => {
  const run = watch("#nodes=3");
  await run.cluster.clock.advanceTo(999.999_9);
  await run.session.intervene({ node: 2, fault: "kill" });
  expect(run.states()).toBe("up down up");
});

it("the address of a run with an unknown story keeps its settings", async () => {
  const run = watch("#story=none&nodes=3&workers=1");
  await run.session.intervene({ node: 2, fault: "kill" });
  await expectReplay(run);
});
