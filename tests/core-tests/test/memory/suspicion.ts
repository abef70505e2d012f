import type { Redlock } from "@redlatch/core";
import { lost } from "./recording-node.ts";
import type { TestSetup } from "./test-setup.ts";

export const LIMIT_MS = 50;

/** How many rounds in a burst ask a suspected node that they do not need. */
export const RATION = 32;

/** Returns a client that suspects the nodes with these indexes, which still lose all commands. Its ration is full. */
export async function suspecting(setup: TestSetup, indexes: readonly number[]): Promise<Redlock> {
  const redlock = setup.redlock({ nodeTimeoutMs: LIMIT_MS });
  for (const index of indexes) setup.node(index).fault = lost;
  // A Worker counts only one timeout at a time.
  for (let cycle = 0; cycle < 3; cycle++) {
    await setup.release(await setup.run(redlock.acquire("warm-up", { waitMs: 0 })));
    await setup.clock.advance(2 * LIMIT_MS);
  }
  await setup.clock.advance(60_000);
  forgetCommands(setup);
  return redlock;
}

export async function useUpRation(setup: TestSetup, redlock: Redlock): Promise<void> {
  for (let cycle = 0; cycle < RATION; cycle++) await setup.run(redlock.using("warm-up", () => {}));
  forgetCommands(setup);
}

export function forgetCommands({ nodes }: TestSetup): void {
  for (const node of nodes) node.sent.length = 0;
}

/** The kinds of the commands that a node has been sent. */
export const kindsAt = (setup: TestSetup, index: number): string[] =>
  setup.node(index).sent.map(({ kind }) => kind);
