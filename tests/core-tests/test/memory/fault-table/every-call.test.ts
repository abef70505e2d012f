import * as core from "@redlatch/core";
import { reentrant } from "@redlatch/reentrant";
import { memoryNode, virtualClock } from "@redlatch/testing";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { chooseOptions, nameRow, ROWS, type Row, readOutcome } from "./calls.ts";
import { FAULTS, type Fault } from "./faults.ts";
import { findCell } from "./outcomes.ts";
import { Server } from "./servers.ts";

/* Every public call meets every fault. `calls.ts` has the rows, `faults.ts` the columns, and `outcomes.ts` the cells. */

beforeAll(() => void vi.spyOn(console, "warn").mockImplementation(() => {}));
afterAll(() => void vi.restoreAllMocks());

async function runCell(row: Row, fault: Fault, count: number) {
  const clock = virtualClock();
  const sleep = (ms: number) => new Promise<void>((resolve) => clock.after(ms, resolve));
  const servers = Array.from({ length: count }, (_, index) => new Server(`node-${index}`, clock));
  const nodes = servers.map((server) => server.createNode());
  let tokens = 1_000;
  const random = { uniform: () => 0.5, token: () => `t${tokens++}` };
  const options = chooseOptions(row);
  const redlock = new core.Redlock(nodes, { clock, random, ...options });
  const firstUse = options.restartGuard ? redlock.trustNodes() : redlock.using("earlier", () => {});
  await clock.runUntil<unknown>(firstUse);
  await clock.advance(3_000);

  const process = { redlock, node: nodes[0]!, clock, random, name: "a", sleep };
  const call = await clock.runUntil(Promise.resolve(row.prepare(process)), 60_000);
  await clock.advance(100);
  const startMs = clock.now;
  FAULTS[fault](servers);
  const outcome = await clock.runUntil(readOutcome(call), 60_000);
  return { outcome, tookMs: clock.now - startMs };
}

describe.each([1, 3])("on %i servers,", (count) => {
  const rows = ROWS.filter(({ api }) => count === 1 || !api.startsWith("CounterElection"));

  it.each(rows.map((row) => [nameRow(row), row] as const))(
    "%s has its outcome under each fault, and ends in time",
    async (_, row) => {
      for (const fault of Object.keys(FAULTS) as Fault[]) {
        const { outcome, withinMs } = findCell(row.outcomes, fault, count);
        const result = await runCell(row, fault, count);
        expect.soft(result.outcome, fault).toBe(outcome);
        expect.soft(result.tookMs, fault).toBeLessThanOrEqual(withinMs);
      }
    },
  );
});

/** The public calls that send no command. */
const LOCAL_CALLS = [
  ...["behindTwemproxy", "defineNode", "fenceGuard", "isRedlockError"],
  ...["FenceGate.fenceOf", "FenceGate.forget", "FenceGate.pass"],
  ...["Lease.assertHeld", "Lease.handOver", "Lease.isHeld", "Lease.remainingMs", "Lease.toJSON"],
  ...["Redlock.on", "Semaphore.setPermits", "Election.on", "CounterElection.on"],
  // These only abort the work. `run` then gives the lock up.
  ...["Election.resign", "CounterElection.resign"],
];

/** The methods that are marked as internal. */
const INTERNAL_METHODS = [
  "constructor",
  "~state",
  "~leaseState",
  "campaign",
  "report",
  "createWait",
];

/** Lists the methods of a prototype and of its base classes. */
function listMethods(owner: string, prototype: object | null): string[] {
  if (!prototype || prototype === Object.prototype) return [];
  const names = Reflect.ownKeys(prototype)
    .filter((key) => typeof Object.getOwnPropertyDescriptor(prototype, key)?.value === "function")
    .filter((key) => typeof key === "string" || key === Symbol.asyncDispose)
    .map((key) => (key === Symbol.asyncDispose ? "asyncDispose" : String(key)))
    .filter((name) => !INTERNAL_METHODS.includes(name));
  const base = Object.getPrototypeOf(prototype);
  const baseOwner = owner === "Semaphore" ? "NamedLock" : owner;
  return [...names.map((name) => `${owner}.${name}`), ...listMethods(baseOwner, base)];
}

it("every public call that talks to Redis has a row in the table of faults", async () => {
  const redlock = new core.Redlock([memoryNode()]);
  const exported = Object.entries(core).flatMap(([name, value]) => {
    if (name.endsWith("Error") && name !== "isRedlockError") return [];
    return /^[A-Z]/.test(name) ? listMethods(name, value.prototype) : [name];
  });
  const calls = new Set([
    ...exported,
    ...(await redlock.using("a", (lease) => listMethods("Lease", Object.getPrototypeOf(lease)))),
    ...Object.keys(reentrant(redlock)).map((name) => `reentrant.${name}`),
  ]);
  await redlock.close();
  expect(calls).toEqual(new Set([...ROWS.map(({ api }) => api), ...LOCAL_CALLS]));
});
