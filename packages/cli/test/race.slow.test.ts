import { setTimeout as sleep } from "node:timers/promises";
import { LeaseLostError, Redlock } from "@redlatch/core";
import { expect, it } from "vitest";
import { embeddedNodes } from "../src/demo/nodes/embedded-nodes.ts";
import { Race, type RaceOptions, type Section } from "../src/demo/race.ts";
import { lockedSection, openSection } from "../src/demo/sections.ts";

const never = new AbortController().signal;

function createRace(section: Section, options: Partial<RaceOptions> = {}): Race {
  return new Race({
    workers: 4,
    section,
    pause: () => sleep(5),
    rest: () => sleep(1),
    nowMs: () => performance.now(),
    ...options,
  });
}

/** Says yes this many times. */
function budget(turns: number): () => boolean {
  let begun = 0;
  return () => begun++ < turns;
}

/** Each worker has a Redlock of its own over the same nodes. */
function lockOver(nodeSet = embeddedNodes()): Section {
  const redlocks = new Map<string, Redlock>();
  const createRedlock = (worker: string): Redlock =>
    redlocks.getOrInsertComputed(
      worker,
      () => new Redlock(nodeSet.connect(), { nodeTimeoutMs: 50 }),
    );
  return lockedSection(createRedlock, "race", 30_000);
}

it("the race loses no update under the lock", async () => {
  const race = createRace(lockOver());
  await race.run(budget(40), never);
  expect(race).toMatchObject({ updates: 40, counter: 40, lostUpdates: 0, mostInside: 1 });
  expect(race.tokensOutOfOrder).toBe(0);
});

it("the race notices a token that is not larger than all earlier ones", async () => {
  let token = 5;
  const race = createRace((_worker, work) => work({ assertHeld() {}, fencingToken: token-- }), {
    workers: 1,
  });
  await race.run(budget(3), never);
  expect(race.tokensOutOfOrder).toBe(2);
});

it("the race loses no update while one node is killed and another hangs", async () => {
  const nodeSet = embeddedNodes();
  nodeSet.nodes[1]?.kill();
  nodeSet.nodes[3]?.hang();
  const race = createRace(lockOver(nodeSet));
  await race.run(budget(20), never);
  expect(race).toMatchObject({ updates: 20, counter: 20, mostInside: 1 });
});

it("the race loses updates without the lock", async () => {
  const race = createRace(openSection);
  await race.run(budget(40), never);
  expect(race.updates).toBe(40);
  expect(race.lostUpdates).toBeGreaterThan(0);
  expect(race.counter + race.lostUpdates).toBe(40);
  expect(race.mostInside).toBe(4);
});

it("the race does not change the counter if the lease was lost", async () => {
  const lost = (): never => {
    throw new LeaseLostError(["race"], "was lost");
  };
  const race = createRace((_worker, work) => work({ assertHeld: lost }));
  await race.run(budget(3), never);
  expect(race).toMatchObject({ updates: 0, counter: 0, leasesLost: 3 });
});

it("the race counts a wait that its end cut short", async () => {
  const nodeSet = embeddedNodes();
  for (const node of nodeSet.nodes) node.kill();
  const race = createRace(lockOver(nodeSet));
  await race.run(() => true, AbortSignal.timeout(200));
  expect(race.updates).toBe(0);
  expect(race.longestWaitMs).toBeGreaterThan(150);
});

it("the race rejects with an error that its own end did not cause", async () => {
  const race = createRace(() => Promise.reject(new Error("broken")));
  await expect(race.run(() => true, never)).rejects.toThrow("broken");
});

it("the race reports for each turn who counted, and from which number", async () => {
  const turns: unknown[] = [];
  const race = createRace(lockOver(), { workers: 1, onTurn: (turn) => turns.push(turn) });
  await race.run(budget(2), never);
  expect(turns).toMatchObject([
    { worker: "worker-1", read: 0 },
    { worker: "worker-1", read: 1 },
  ]);
});
