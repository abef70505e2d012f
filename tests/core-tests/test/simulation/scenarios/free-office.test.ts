import { Election } from "@redlatch/core";
import { type Fault, simulate } from "@redlatch/testing/simulator";
import { expect, it } from "vitest";

const RETRY_PERIOD_MS = 2_000;

const LINK = {
  leastDelayMs: 0.5,
  typicalDelayMs: 0.3,
  ordered: true,
  honoursAbort: false,
  rejects: 0,
};

/** Two of three nodes are sent the first leader's release a bit later. */
const FAULTS = [1, 2].map(
  (node): Fault => ({
    kind: "message",
    atMs: 0,
    client: 0,
    node,
    command: "release",
    nth: 1,
    delayRequestMs: 20,
  }),
);

/** One candidate leads for 5 s and resigns. Gives for how long nobody leads then. */
async function vacancyMs(seed: number): Promise<number> {
  let resignedMs = Infinity;
  let electedMs = Infinity;
  await simulate({
    seed,
    nodes: 3,
    faults: FAULTS,
    traits: { tells: true, skew: "none", drift: "none", link: LINK },
    options: { ttlMs: 15_000, nodeTimeoutMs: 500, driftFactor: 0.01, fencing: true },
    program: async (client) => {
      const isFirst = client.index === 0;
      if (!isFirst) await client.sleep(1_000);
      const election = new Election(client.redlock, "office", { retryPeriodMs: RETRY_PERIOD_MS });
      const work = async (): Promise<void> => {
        if (isFirst) {
          await client.sleep(5_000);
          resignedMs = client.nowMs;
        } else electedMs = Math.min(electedMs, client.nowMs);
      };
      await election.run(work, { once: true });
    },
  });
  return electedMs - resignedMs;
}

it("a free office is taken soon after its leader resigned, even if most nodes publish it late", async () => {
  // In which order notices come, and which get lost, is for chance to say.
  for (let seed = 0; seed < 10; seed++) {
    expect(await vacancyMs(seed), `seed ${seed}`).toBeLessThan(4 * RETRY_PERIOD_MS);
  }
});
