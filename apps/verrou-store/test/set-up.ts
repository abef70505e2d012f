import { type RedisNode, Redlock } from "redlatch";
import { type MemoryNode, memoryNode, virtualClock } from "redlatch/testing";
import { Chance } from "redlatch/testing/simulator";
import { createStore } from "../src/verrou-store.ts";

export class NotOwned extends Error {}

/** Creates servers in virtual time. Each store that `startStore` returns stands for another process. */
export function setUp(count: number) {
  const clock = virtualClock();
  const chance = new Chance(1);
  const servers = Array.from({ length: count }, () => memoryNode({ clock }));
  /** By server. Each message varies by a fifth. */
  const roundTripsMs = servers.map(() => 1);
  const sleep = (ms: number) => new Promise<void>((resolve) => clock.after(ms, resolve));
  let tokens = 1_000;
  // The calls by owner recognise a key only if its token is as long as their own.
  const random = { uniform: () => 0.5, token: () => `t${++tokens}` };

  /** Delays the messages of one direction, and keeps their order. */
  function createDelay(index: number): () => Promise<void> {
    let arrivalMs = 0;
    return () => {
      const delayMs = roundTripsMs[index]! * chance.between(0.4, 0.6);
      arrivalMs = Math.max(arrivalMs + 0.001, clock.now + delayMs);
      return sleep(arrivalMs - clock.now);
    };
  }

  function connect(server: MemoryNode, index: number): RedisNode {
    const [there, back] = [createDelay(index), createDelay(index)];
    return {
      name: server.name,
      ordered: true,
      send: (command) => there().then(() => server.send(command).finally(back)),
    };
  }

  return {
    clock,
    servers,
    roundTripsMs,
    sleep,
    run: <Value>(promise: Promise<Value>) => clock.runUntil(promise, 120_000),
    startStore: () => createStore(new Redlock(servers.map(connect), { clock, random }), NotOwned),
    stopRedis() {
      for (const server of servers) server.kill();
    },
  };
}
