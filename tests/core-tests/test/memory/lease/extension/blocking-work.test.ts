import { Redlock } from "@redlatch/core";
import { expect, it } from "vitest";
import { Deployment } from "../../deployment.ts";

/** A process whose commands are executed at once, and which reads the replies of a server only when told to. */
async function startBusyProcess() {
  const world = new Deployment(3);
  const { clock, servers } = world;
  await world.run(world.redlock().using("loads-the-scripts", (lease) => lease.extend()));
  const unread = servers.map((): (() => void)[] => []);
  const nodes = servers.map((server, index) => ({
    name: server.name,
    ordered: true,
    send: (command: readonly string[]) =>
      server.send(command).finally(() => new Promise<void>((read) => unread[index]!.push(read))),
  }));
  async function read(...indexes: number[]) {
    for (const index of indexes) {
      await clock.settle();
      for (const deliver of unread[index]!.splice(0)) deliver();
    }
    await clock.settle();
  }
  /** Blocks for 55 % of the TTL, and lets the lease's timer run. */
  async function block() {
    clock.freeze(5_500);
    for (let due = clock.pendingTimers; due > 0 && clock.nextTimerAtMs! < clock.now; due--) {
      clock.runNext();
      await clock.settle();
    }
  }
  const redlock = new Redlock(nodes, { clock, onNodeListMismatch: "ignore" });
  return { clock, servers, read, block, acquired: redlock.acquire("a") };
}

it("a lease outlasts steps that block, although no reply is read between them", async () => {
  const { acquired, read, block } = await startBusyProcess();
  await read(0, 1, 2);
  await block();
  await block();
  await read(0, 1, 2);
  expect((await acquired).isHeld()).toBe(true);
});

it("a lease outlasts steps that block if the first begins just after an extension was sent", async () => {
  const { acquired, read, block, clock } = await startBusyProcess();
  await read(0, 1, 2);
  await clock.advance(3_400);
  await block();
  await block();
  await read(0, 1, 2);
  expect((await acquired).isHeld()).toBe(true);
});

it("a lease outlasts steps that block if the last server to grant is the first to extend", async () => {
  const { acquired, read, block } = await startBusyProcess();
  await read(0, 1);
  await block();
  await block();
  await read(2, 0, 1);
  expect((await acquired).isHeld()).toBe(true);
});

it("a lease outlasts steps that block if the servers do not know the scripts yet", async () => {
  const { acquired, read, block, servers } = await startBusyProcess();
  await read(0, 1, 2);
  for (const server of servers) server.flushScripts();
  await block();
  await block();
  await read(0, 1, 2, 0, 1, 2);
  expect((await acquired).isHeld()).toBe(true);
});
