import {
  type Fault,
  reportOf,
  type SimulatedClient,
  type SimulationOptions,
  type SimulationResult,
  simulate,
  type Traits,
} from "@redlatch/testing/simulator";
import { expect } from "vitest";

/** The network of a scenario: each message takes a millisecond, unless the plan says otherwise. */
export const LINK: Traits["link"] = {
  leastDelayMs: 1,
  typicalDelayMs: 0,
  ordered: false,
  honoursAbort: false,
  rejects: 0,
};
export const TTL_MS = 200;
export const NODE_TIMEOUT_MS = 20;

/** What one client of a scenario does. */
export type Part = (client: SimulatedClient) => Promise<unknown>;

/** A small world in which nothing happens by chance: five nodes, and one client per part. */
export function play(
  parts: readonly Part[],
  faults: readonly Fault[] = [],
  options: Partial<SimulationOptions> = {},
): Promise<SimulationResult> {
  return simulate({
    seed: 1,
    nodes: 5,
    clients: parts.length,
    faults,
    program: async (client) => {
      await parts[client.index]?.(client);
    },
    ...options,
    options: {
      ttlMs: TTL_MS,
      waitMs: 1_000,
      nodeTimeoutMs: NODE_TIMEOUT_MS,
      retryDelayMs: 10,
      retryJitter: 0,
      driftFactor: 0.01,
      fencing: false,
      // Scenarios count their extensions, and let leases expire.
      autoExtend: false,
      ...options.options,
    },
    traits: {
      drift: "none",
      resources: ["a"],
      link: LINK,
      ...options.traits,
    },
  });
}

/** Plays it, and expects that no promise is broken. */
export async function expectKept(...args: Parameters<typeof play>): Promise<SimulationResult> {
  const result = await play(...args);
  if (result.violations.length > 0) expect.fail(reportOf(result));
  return result;
}

/** Lines of a history, as `who what …`, of one actor or of all. Without commands that are not about a lock. */
export function historyLines({ history }: SimulationResult, who?: string): string[] {
  return history
    .filter(([, subject, word]) => (!who || subject === who) && word !== "other")
    .map((entry) => entry.slice(1).join(" "));
}

/** When a line that matches happened first, in milliseconds of true time. */
export function findTime({ history }: SimulationResult, pattern: RegExp): number {
  const entry = history.find(([, ...words]) => pattern.test(words.join(" ")));
  if (!entry) throw new Error(`nothing in the history matches ${pattern}`);
  return entry[0];
}
