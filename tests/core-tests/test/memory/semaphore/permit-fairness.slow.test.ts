import { type RedisNode, Redlock, Semaphore } from "@redlatch/core";
import { expect, it } from "vitest";
import { Chance } from "../../../../../packages/testing/src/simulator/random.ts";
import { createClients, pause } from "../telling-nodes.ts";
import { createSetup, type TestSetup } from "../test-setup.ts";

const HOLD_MS = 20;

/** Lets a message take some time each way. */
function addLatency(setup: TestSetup, ms: number): void {
  for (const node of setup.nodes) {
    const { subscribe } = node;
    Object.assign(node, { ordered: true });
    if (subscribe)
      node.subscribe = (channel, listener) =>
        subscribe(channel, () => void setup.clock.after(ms, listener));
    node.fault = async (_, execute) => {
      await pause(setup, ms);
      const reply = await execute();
      await pause(setup, ms);
      return reply;
    };
  }
}

/** Has a task use permits one after the other until `endMs`. Gives how often it got one. */
async function useUntil(setup: TestSetup, semaphore: Semaphore, endMs: number): Promise<number> {
  let turns = 0;
  while (setup.clock.now < endMs) {
    await semaphore.using({ waitMs: 60_000 }, () => pause(setup, HOLD_MS));
    turns++;
  }
  return turns;
}

/** Connects a process to the nodes. Latencies differ from connection to connection and from message to message. */
function connect(setup: TestSetup, chance: Chance): Redlock {
  const nodes = setup.nodes.map(({ name, memory }): RedisNode => {
    const leastMs = chance.between(0.05, 0.15);
    /** One direction of a connection, which keeps messages in order. */
    const createPipe = (): (() => Promise<void>) => {
      let lastMs = 0;
      return () => {
        lastMs = Math.max(lastMs, setup.clock.now + leastMs - 0.1 * Math.log(1 - chance.uniform()));
        return pause(setup, lastMs - setup.clock.now);
      };
    };
    const [toNode, fromNode, published] = [createPipe(), createPipe(), createPipe()];
    return {
      name,
      ordered: true,
      async send(command) {
        await toNode();
        try {
          return await memory.send(command);
        } finally {
          await fromNode();
        }
      },
      subscribe: (channel, listener) =>
        memory.subscribe(channel, () => void published().then(listener)),
    };
  });
  const random = { uniform: () => chance.uniform(), token: () => `t${chance.below(2 ** 32)}` };
  return new Redlock(nodes, { clock: setup.clock, random });
}

it("permits are in use for 95 % of the time while twice as many processes compete, and all get as many", async () => {
  const permits = 4;
  const { setup, redlocks } = createClients(2 * permits);
  addLatency(setup, 0.15);
  const endMs = 1_500;
  const semaphores = redlocks.map((redlock) => new Semaphore(redlock, "api", permits));
  const turns = await setup.run(
    Promise.all(semaphores.map((semaphore) => useUntil(setup, semaphore, endMs))),
  );
  const usedMs = turns.reduce((sum, count) => sum + count * HOLD_MS, 0);
  expect(usedMs / permits / setup.clock.now).toBeGreaterThan(0.95);
  expect(Math.max(...turns) - Math.min(...turns)).toBeLessThan(0.2 * Math.max(...turns));
  await setup.clock.advance(50);
});

it("permits stay free for little longer than a hand-over takes although releases overlap", async () => {
  const permits = 10;
  const setup = createSetup(3);
  const chance = new Chance(1);
  const [startMs, endMs] = [1_000, 2_000];
  let heldMs = 0;
  const work = async (semaphore: Semaphore): Promise<void> => {
    while (setup.clock.now < endMs)
      await semaphore.using({ waitMs: 60_000 }, async () => {
        const sinceMs = Math.max(startMs, setup.clock.now);
        await pause(setup, HOLD_MS);
        heldMs += Math.max(0, Math.min(endMs, setup.clock.now) - sinceMs);
      });
  };
  const semaphores = Array.from(
    { length: 2 * permits },
    () => new Semaphore(connect(setup, chance), "api", permits),
  );
  await setup.run(Promise.all(semaphores.map(work)));
  // The messages of a hand-over take 4 % of the time.
  expect(heldMs / permits / (endMs - startMs)).toBeGreaterThan(0.94);
  await setup.clock.advance(50);
});

it("a process that polls does not rest while nobody waits, however long its other permits are held", async () => {
  const setup = createSetup(3);
  const semaphore = new Semaphore(setup.redlock(), "api", 2);
  const long = await setup.run(semaphore.acquire({ ttlMs: 30_000 }));
  const short = await setup.run(semaphore.acquire({ ttlMs: 30_000 }));
  await setup.clock.advance(10_000);
  await setup.release(short);
  const startMs = setup.clock.now;
  const next = await setup.run(semaphore.acquire());
  expect(setup.clock.now - startMs).toBeLessThan(10);
  await setup.release(next);
  await setup.release(long);
});

it("a process that polls gets a permit although tasks of another one wait for all of them", async () => {
  const setup = createSetup(3);
  addLatency(setup, 0.2);
  const busy = new Semaphore(setup.redlock(), "api", 2);
  const endMs = 1_000;
  const working = Array.from({ length: 8 }, () => useUntil(setup, busy, endMs));
  const other = setup.watch(new Semaphore(setup.redlock(), "api", 2).acquire({ waitMs: endMs }));
  await setup.run(Promise.all(working));
  expect(other.state).toBe("resolved");
  expect(other.atMs).toBeLessThan(endMs);
  await setup.release(other.value);
});
