import type { Redlock } from "@redlatch/core";
import { createSetup, type TestSetup } from "./test-setup.ts";

/** Nodes that publish releases, and clients in processes of their own. */
export function createClients(
  clients: number,
  nodes = 3,
): { setup: TestSetup; redlocks: readonly [Redlock, ...Redlock[]] } {
  const setup = createSetup(nodes, { canSubscribe: true });
  const redlocks = Array.from({ length: clients }, () => setup.redlock());
  return { setup, redlocks: redlocks as [Redlock, ...Redlock[]] };
}

export const pause = (setup: TestSetup, ms: number): Promise<void> =>
  new Promise((resolve) => void setup.clock.after(ms, resolve));
