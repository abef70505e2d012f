import { setTimeout as sleep } from "node:timers/promises";
import { isRedlockError, type Lease, type Redlock } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { ioredis } from "../harness/ioredis.ts";
import { Testbed } from "../harness/testbed.ts";
import { upstash } from "../harness/upstash.ts";

const CALLS = 100;
const HOLD_MS = 2;
const LATENCY_MS = 3;

/** A call of `using`, and how it has ended. */
interface Call {
  token?: string;
  error?: unknown;
  isOver?: boolean;
}

/** Lets several tasks take turns. Returns their calls, in the order in which they got the lock. */
async function keepBusy(
  redlock: Redlock,
  tasks: number,
  beforeEnd?: (earlier: readonly Call[]) => unknown,
): Promise<Call[]> {
  const calls: Call[] = [];
  const runTask = async () => {
    for (let count = 0; count < CALLS / tasks; count++) {
      const call: Call = {};
      const work = async ({ token }: Lease) => {
        call.token = token;
        const earlier = [...calls];
        calls.push(call);
        await sleep(HOLD_MS);
        await beforeEnd?.(earlier);
      };
      await redlock.using("a", work).catch((error) => {
        call.error = error;
      });
      call.isOver = true;
    }
  };
  await Promise.all(Array.from({ length: tasks }, runTask));
  expect(calls).toHaveLength(CALLS);
  return calls;
}

// Commands keep their order over ioredis, but can overtake each other over HTTP.
for (const harness of [ioredis(60_000), upstash(60_000)]) {
  describe(`reused keys (${harness.title})`, () => {
    const bed = new Testbed(harness, 1);

    async function connect(retryDelayMs: number): Promise<Redlock> {
      const proxies = await bed.proxies();
      const nodes = await bed.connectedNodes(proxies);
      for (const proxy of proxies) proxy.delay(LATENCY_MS, { of: "requests" });
      return bed.redlock(nodes, { retryDelayMs, waitMs: 60_000, nodeTimeoutMs: 10_000 });
    }

    it("a lock that the tasks of one process keep busy with short holds reports no loss", async () => {
      // Streaks last half of this delay. Each ends with a release that follows the checks of its keys.
      const redlock = await connect(100);
      const losses: unknown[] = [];
      redlock.on("lost", ({ error }) => losses.push(error));
      const calls = await keepBusy(redlock, 4);
      expect(calls.filter(({ error }) => error)).toEqual([]);
      expect(losses).toEqual([]);
      expect(new Set(calls.map(({ token }) => token)).size).toBeLessThan(CALLS);
      await bed.expectNothingLeft();
    });

    it("a task whose key is deleted during a streak throws LEASE_LOST, although it passes the key on", async () => {
      // All calls queue at once, so the streak outlasts the deletion, also on a busy machine.
      const redlock = await connect(60_000);
      const victim = 5;
      const calls = await keepBusy(redlock, CALLS, async (earlier) => {
        if (earlier.length !== victim) return;
        // Otherwise the check of an earlier task could find the loss, which would end the streak.
        await expect.poll(() => earlier.every(({ isOver }) => isOver)).toBe(true);
        await bed.servers[0]!.command("DEL", "lock:a");
      });
      const { token, error } = calls[victim]!;
      expect([calls[victim - 1]!.token, calls[victim + 1]!.token]).toEqual([token, token]);
      expect(isRedlockError(error, "LEASE_LOST")).toBe(true);
      // Later tasks have no lock either, until one of them has new keys.
      const later = calls.slice(victim);
      expect(later.map((call) => isRedlockError(call.error, "LEASE_LOST"))).toEqual(
        later.map((call) => call.token === token),
      );
      expect(calls.at(-1)!.token).not.toBe(token);
      await bed.expectNothingLeft();
    });
  });
}
