import type { RedisNode } from "@redlatch/core";
import { getRedlockState } from "@redlatch/core/internal";
import {
  type Fault,
  type HistoryEntry,
  type RedlockClass,
  type SimulationResult,
  simulate,
} from "@redlatch/testing/simulator";
import { selectInvariants } from "../../../../packages/testing/src/simulator/checks/select-invariants.ts";
import { addOutages } from "../../../../packages/testing/src/simulator/faults/draw-outages.ts";
import {
  drawPlan,
  drawWeights,
  planEndMs,
} from "../../../../packages/testing/src/simulator/faults/draw-plan.ts";
import { Chance } from "../../../../packages/testing/src/simulator/random.ts";
import { holdManyLocks, SHARED_RESOURCES, TTL_MS, type Workload } from "./many-locks.ts";

export interface HeartbeatOptions {
  readonly seed: number;
  /** The class to simulate. */
  readonly Redlock?: RedlockClass | undefined;
  /** By default the seed decides this and the faults. */
  readonly nodes?: number | undefined;
  readonly faults?: readonly Fault[] | undefined;
}

export interface HeartbeatResult extends SimulationResult {
  /** How often a node has executed a beat with several leases. */
  readonly beats: number;
}

const CLIENTS = 2;
const HORIZON_MS = TTL_MS * 6;

/** The other invariants concern the order and the duration of calls. */
const INVARIANTS = [
  "exclusion",
  "backing",
  "renewal",
  "validity",
  "deadline",
  "loss",
  "handle",
  "lost keys",
  "terms",
  "leftover",
  "progress",
  "agreement",
  "fencing",
  "error",
];

/** Simulates clients that hold several locks each, and start heartbeats at a few leases instead of 500. */
export async function simulateHeartbeats(options: HeartbeatOptions): Promise<HeartbeatResult> {
  const { seed } = options;
  const chance = new Chance(seed, "heartbeats");
  const drawnNodes = chance.pick([1, 3, 3, 5]);
  const { nodes = drawnNodes } = options;
  const checksServers = chance.odds(0.5);
  const maxOwnTimers = chance.pick([0, 0, 2, 4]);
  const hasProxies = chance.odds(0.2);
  const faults = options.faults ?? drawFaults(new Chance(seed, "plan"), nodes, checksServers);
  const workload: Workload = { endMs: HORIZON_MS, isHealthy: faults.length === 0, handles: [] };
  const result = await simulate({
    seed,
    nodes,
    clients: CLIENTS,
    faults,
    Redlock: options.Redlock,
    options: { ttlMs: TTL_MS, nodeTimeoutMs: 50, retryDelayMs: 100, fencing: chance.odds(0.05) },
    traits: {
      checksServers,
      resources: SHARED_RESOURCES,
      // Otherwise a node does not say that it is ordered.
      tells: true,
      link: {
        leastDelayMs: 0.2,
        typicalDelayMs: chance.pick([0.3, 1, 5]),
        ordered: chance.odds(0.95),
        honoursAbort: chance.odds(0.25),
        rejects: chance.pick([0, 0.5, 1]),
      },
    },
    async program(client) {
      const { platform, nodes } = getRedlockState(client.redlock).engine.nodeGroup;
      Object.assign(platform, { maxOwnTimers });
      if (hasProxies) nodes.forEach(keepOutdatedCopies);
      await holdManyLocks(client, workload);
      // The simulation waits for the end of the last fault, even if that was skipped.
      while (client.nowMs < planEndMs(faults)) await client.sleep(TTL_MS);
    },
  });
  return { ...selectInvariants(result, INVARIANTS), beats: countBeats(result.history) };
}

/** One seed in ten has no faults, so that it must lose no lease. */
function drawFaults(chance: Chance, nodes: number, checksServers: boolean): readonly Fault[] {
  if (chance.odds(0.1)) return [];
  const frame = { nodes, clients: CLIENTS, ttlMs: TTL_MS, horizonMs: HORIZON_MS };
  const faults = drawPlan(chance, frame, chance.whole(2, 10), drawWeights(chance));
  return checksServers && chance.odds(0.4) ? addOutages(chance, frame, faults) : faults;
}

/**
 * Makes a node act like a proxy that sends a beat to a server with outdated copies: the script confirms every key, even
 * one that other commands no longer find.
 */
function keepOutdatedCopies(node: RedisNode): void {
  const send = node.send.bind(node);
  const confirmAll = (reply: unknown): unknown =>
    typeof reply === "string" && /^[yn]+$/.test(reply) ? "y".repeat(reply.length) : reply;
  node.send = (command, options) => send(command, options).then(confirmAll);
}

/** The history has a line for each lease of a beat. */
function countBeats(history: readonly HistoryEntry[]): number {
  const lines = history.filter(([, , what]) => what === "beat");
  const beats = Map.groupBy(lines, ([atMs, node]) => `${atMs} ${node}`);
  return [...beats.values()].filter(({ length }) => length > 1).length;
}
