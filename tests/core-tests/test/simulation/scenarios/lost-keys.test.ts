import type { Fault, SimulationResult } from "@redlatch/testing/simulator";
import { expect, it } from "vitest";
import { expectKept, findTime, historyLines, type Part, TTL_MS } from "../scenario.ts";

const SERVER_CHECK = { nodes: 3, traits: { checksServers: true } };
const NODES = [0, 1, 2];

const restartAll = (atMs: number): Fault[] =>
  NODES.map((node) => ({ kind: "crash-node", atMs, node, durationMs: 5, survives: "none" }));

const flushAll = (atMs: number): Fault[] => NODES.map((node) => ({ kind: "flush", atMs, node }));

/** Works for four TTLs, whatever happens to its lease. */
const worker: Part = (client) =>
  client.using("a", { autoExtend: true, onLost: "return" }, () => client.sleep(TTL_MS * 4));

const createRival =
  (fromMs: number): Part =>
  async (client) => {
    await client.sleep(fromMs);
    await client.using("a", { waitMs: TTL_MS * 10 }, async () => {});
  };

const countReturnedKeys = (result: SimulationResult): number =>
  historyLines(result).filter((line) => line.includes("gets back the keys of")).length;

it("keys that come back after each of two restarts keep a rival out until the work returns", async () => {
  const faults = [...restartAll(30), ...restartAll(TTL_MS * 1.5)];
  const result = await expectKept([worker, createRival(TTL_MS * 2.5)], faults, SERVER_CHECK);
  expect(countReturnedKeys(result)).toBe(NODES.length * 2);
  expect(findTime(result, /c2 holds/)).toBeGreaterThan(findTime(result, /c1 releases/));
});

it("keys that have come back and are then deleted stay away", async () => {
  const faults = [...restartAll(30), ...flushAll(TTL_MS)];
  const result = await expectKept([worker, createRival(TTL_MS * 2)], faults, SERVER_CHECK);
  expect(countReturnedKeys(result)).toBe(NODES.length);
  expect(findTime(result, /c2 holds/)).toBeLessThan(findTime(result, /c1 releases/));
});

it("the keys of a lost lease from acquire come back only until its deadline", async () => {
  const forgetful: Part = async (client) => {
    await client.acquire("a", { autoExtend: true });
    await client.sleep(TTL_MS * 4);
  };
  const rival = createRival(TTL_MS * 0.6);
  const result = await expectKept([forgetful, rival], restartAll(30), SERVER_CHECK);
  expect(countReturnedKeys(result)).toBe(NODES.length);
  expect(findTime(result, /c2 holds/)).toBeGreaterThan(TTL_MS * 0.9);
  expect(findTime(result, /c2 holds/)).toBeLessThan(TTL_MS * 1.2);
});

it("keys that come back after the work has stopped at its signal stay for minHoldMs", async () => {
  const options = { autoExtend: true, onLost: "return", minHoldMs: TTL_MS * 0.9 } as const;
  const stopping: Part = (client) =>
    client.using("a", options, async ({ lease }) => {
      await new Promise((resolve) => lease.signal.addEventListener("abort", resolve));
    });
  const rival = createRival(TTL_MS * 0.6);
  const result = await expectKept([stopping, rival], restartAll(30), SERVER_CHECK);
  expect(findTime(result, /gets back the keys/)).toBeGreaterThan(findTime(result, /c1 releases/));
  expect(findTime(result, /c2 holds/)).toBeGreaterThan(options.minHoldMs);
});

it("running work gets its keys back before a waiter if a failover brings back an earlier holder's key", async () => {
  const earlier: Part = (client) => client.using("a", {}, () => client.sleep(20));
  const later: Part = (client) => client.sleep(25).then(() => worker(client));
  const faults: Fault[] = NODES.map((node) => ({ kind: "fail-over", atMs: 40, node, lagMs: 30 }));
  const result = await expectKept([earlier, later, createRival(50)], faults, SERVER_CHECK);
  expect(findTime(result, /gets back the keys/)).toBeGreaterThan(TTL_MS);
  expect(findTime(result, /c3 holds/)).toBeGreaterThan(findTime(result, /c2 releases/));
});
