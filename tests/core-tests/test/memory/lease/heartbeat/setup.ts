import type { Lease, Redlock, RedlockOptions } from "@redlatch/core";
import { getRedlockState } from "@redlatch/core/internal";
import { expect } from "vitest";
import { type Fault, notSent, type Sent } from "../../recording-node.ts";
import { createSetup, type TestSetup } from "../../test-setup.ts";

/** With the default TTL, a beat comes after at most this long. */
export const INTERVAL_MS = 3_334;

/** Nodes with one connection to each. */
export function createOrderedSetup(nodes = 1): TestSetup {
  const setup = createSetup(nodes);
  for (const node of setup.nodes) Object.assign(node, { ordered: true });
  return setup;
}

/** A Redlock whose heartbeats begin with its first lease, so that a test needs only a few. */
export function createBeatingRedlock(setup: TestSetup, options?: RedlockOptions): Redlock {
  const redlock = setup.redlock(options);
  Object.assign(getRedlockState(redlock).engine.nodeGroup.platform, { maxOwnTimers: 0 });
  return redlock;
}

/** Acquires the locks `0`, `1`, and so on. */
export const acquireMany = (setup: TestSetup, redlock: Redlock, count: number): Promise<Lease[]> =>
  setup.run(Promise.all(Array.from({ length: count }, (_, index) => redlock.acquire(`${index}`))));

export const releaseAll = (setup: TestSetup, leases: readonly Lease[]): Promise<unknown> =>
  setup.run(Promise.all(leases.map((lease) => lease.release())));

/** Three leases that have had one beat. The nodes have forgotten the commands so far. */
export async function startBeating(nodes = 1, options?: RedlockOptions) {
  const setup = createOrderedSetup(nodes);
  const redlock = createBeatingRedlock(setup, options);
  const leases = (await acquireMany(setup, redlock, 3)) as [Lease, Lease, Lease];
  await untilBeat(setup);
  forgetCommands(setup);
  return { setup, redlock, leases };
}

/** Runs virtual time until the next beat has been sent. */
export async function untilBeat(setup: TestSetup): Promise<void> {
  const beats = setup.sent("beat").length;
  const endMs = setup.clock.now + INTERVAL_MS;
  while (setup.sent("beat").length === beats && setup.clock.now <= endMs)
    await setup.clock.advance((setup.clock.nextTimerAtMs ?? endMs + 1) - setup.clock.now);
  expect(setup.sent("beat").length).toBeGreaterThan(beats);
}

export function forgetCommands(setup: TestSetup): void {
  for (const node of setup.nodes) node.sent.length = 0;
}

/** The keys of a script. */
export const readKeys = ({ command }: Sent): string[] => command.slice(3, 3 + Number(command[2]));

/** A server that accepts no connection, as an adapter reports it. */
export const down: Fault = () => Promise.reject(notSent());

/** Limits a fault to the MGET of a beat. */
export const onlyMget =
  (fault: Fault): Fault =>
  (sent, execute) =>
    sent.command[0] === "MGET" ? fault(sent, execute) : execute();

/** The process computes for so long. Then its event loop runs the timers that are due, but none that they set. */
export function block(setup: TestSetup, ms: number): void {
  setup.clock.freeze(ms);
  while ((setup.clock.nextTimerAtMs ?? Infinity) < setup.clock.now) setup.clock.runNext();
}

/** Fails if a lease counts on a longer life than its key has on a majority of the nodes. */
export function expectBacked(setup: TestSetup, leases: readonly Lease[]): void {
  const dumps = setup.nodes.map(({ memory }) => memory.dump());
  for (const lease of leases) {
    const leftMs = lease.remainingMs();
    const keys = dumps.map((dump) => dump[`lock:${lease.resources[0]}`]);
    const backing = keys.filter((key) => key?.value === lease.token && key.remainingMs! >= leftMs);
    if (leftMs > 0) expect(backing.length).toBeGreaterThan(dumps.length / 2);
  }
}
