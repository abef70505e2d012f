import { setTimeout as sleep } from "node:timers/promises";
import type { RedisNode } from "@redlatch/core";
import { pollUntil } from "@redlatch/test-servers";
import { describe, expect, it } from "vitest";
import type { Harness } from "../harness/harness.ts";
import { Testbed } from "../harness/testbed.ts";
import { wrapped } from "../harness/wrapped-node.ts";

/**
 * Lets each of `clients` be the first at the node with its own number. Nobody undoes or repeats its attempt before all
 * nodes have answered the first ones.
 */
function splitVotes(clients: readonly (readonly RedisNode[])[]): RedisNode[][] {
  let answers = 0;
  return clients.map((nodes, mine) =>
    nodes.map((node, index) => {
      let commands = 0;
      return wrapped(node, async (send) => {
        if (commands++ > 0)
          await pollUntil("all have asked", () => answers >= clients.length * nodes.length);
        else if (index !== mine)
          await pollUntil("each has its own node", () => answers >= clients.length);
        return send().finally(() => answers++);
      });
    }),
  );
}

/** The quick tier runs these tests on ioredis, and the full tier on the other adapters. */
export function describeContention(harness: Harness): void {
  describe(`contention (${harness.title})`, () => {
    const bed = new Testbed(harness);
    const retryDelayMs = 50;
    /** Long enough that a test notices a call that waits for the keys to expire. */
    const ttlMs = 10_000;

    it("a waiting call without notifications gets the lock soon after a release, not a whole TTL later", async () => {
      const [holder, waiter] = await Promise.all([
        bed.client({ ttlMs }),
        bed.client({ ttlMs, retryDelayMs }),
      ]);
      const lease = await holder.acquire("a");
      const acquired = waiter.acquire("a").then((next) => ({ next, atMs: performance.now() }));
      await sleep(50);
      const releasedAtMs = performance.now();
      await lease.release();
      const { next, atMs } = await acquired;
      // Backoff by then: 50, 100 or 200 ms, half as much again at the most.
      expect(atMs - releasedAtMs).toBeLessThan(ttlMs / 2);
      await next.release();
      await bed.expectNothingLeft();
    });

    it("four clients that split the votes all get the lock soon", async () => {
      const losses = [0, 0, 0, 0];
      const clients = await Promise.all(losses.map(() => bed.connectedNodes()));
      const redlocks = splitVotes(clients).map((nodes, mine) => {
        const redlock = bed.redlock(nodes, { ttlMs, retryDelayMs });
        redlock.on("attempt", ({ verdict }) => {
          if (verdict === "lost") losses[mine]!++;
        });
        return redlock;
      });
      let inside = 0;
      const startedMs = performance.now();
      const work = async () => {
        expect(++inside).toBe(1);
        await sleep(20);
        inside--;
      };
      await Promise.all(redlocks.map((redlock) => redlock.using("a", work)));
      // Each had one vote, the fifth node's made two: nobody could win at first.
      expect(losses.every((count) => count > 0)).toBe(true);
      // Nobody waited for somebody's keys to expire.
      expect(performance.now() - startedMs).toBeLessThan(ttlMs);
      await bed.expectNothingLeft();
    });

    it("eight clients that race for one resource lose no update", async () => {
      // One after another: a busy machine cannot open forty connections within the time for one.
      const redlocks = [];
      while (redlocks.length < 8) redlocks.push(await bed.client({ retryDelayMs }));
      let count = 0;
      const increment = async () => {
        const read = count;
        await sleep(1);
        count = read + 1;
      };
      await Promise.all(
        redlocks.flatMap((redlock) =>
          Array.from({ length: 5 }, () =>
            redlock.using("a", { waitMs: Number.POSITIVE_INFINITY }, increment),
          ),
        ),
      );
      expect(count).toBe(40);
      await bed.expectNothingLeft();
    });

    // The driver plays no part in the remaining tests.
    if (!harness.runsCoreTests) return;

    it("two tasks that share one Redlock exclude each other", async () => {
      const redlock = await bed.client();
      let inside = 0;
      const work = async () => {
        expect(++inside).toBe(1);
        await sleep(5);
        inside--;
      };
      await Promise.all(Array.from({ length: 20 }, () => redlock.using("a", work)));
      await bed.expectNothingLeft();
    });

    it("two tasks that share one Redlock get the lock in the order of their calls", async () => {
      const redlock = await bed.client();
      const order: number[] = [];
      const numbers = Array.from({ length: 20 }, (_, index) => index);
      await Promise.all(numbers.map((number) => redlock.using("a", () => void order.push(number))));
      expect(order).toEqual(numbers);
    });

    it("two tasks that share one Redlock can lock overlapping sets of resources without a deadlock", async () => {
      const redlock = await bed.client();
      const inside = new Set<string>();
      const sets = [["a", "b"], ["b", "c"], ["c", "a"], ["b"], ["a", "b", "c"], ["c"]];
      await Promise.all(
        [...sets, ...sets].map((resources) =>
          redlock.using(resources, async () => {
            for (const resource of resources) {
              expect(inside.has(resource)).toBe(false);
              inside.add(resource);
            }
            await sleep(5);
            for (const resource of resources) inside.delete(resource);
          }),
        ),
      );
      await bed.expectNothingLeft();
    });

    it("tryAcquire returns null at once, without asking a node, if another task of the same Redlock holds the resource", async () => {
      const redlock = await bed.client();
      const lease = await redlock.acquire("a");
      await bed.hang(5);
      expect(await redlock.tryAcquire("a")).toBeNull();
      await bed.resume();
      await lease.release();
    });

    describe.each([2, 4])("a tie of %i nodes", (count) => {
      const half = count / 2;
      const nodeTimeoutMs = bed.ttlMs / 4;

      it("a tie is decided at once, and partial keys are released", async () => {
        const redlock = bed.redlock((await bed.connectedNodes()).slice(0, count), {
          nodeTimeoutMs,
        });
        await bed.occupy("a", bed.servers.slice(0, half));
        const startedMs = performance.now();
        expect(await redlock.tryAcquire("a")).toBeNull();
        expect(performance.now() - startedMs).toBeLessThan(nodeTimeoutMs);
        await bed.expectNothingLeft("a");
        const expected = Array.from({ length: 5 }, (_, index) => index < half);
        expect(await bed.occupied("a")).toEqual(expected);
      });

      it("a tie is decided by the half that denies, while the other half hangs", async () => {
        const redlock = bed.redlock((await bed.connectedNodes()).slice(0, count), {
          nodeTimeoutMs,
        });
        await bed.occupy("a", bed.servers.slice(0, half));
        await Promise.all(bed.servers.slice(half, count).map((server) => server.hang()));
        const elapsedMs: number[] = [];
        redlock.on("attempt", (attempt) => {
          expect(attempt.verdict).toBe("lost");
          elapsedMs.push(attempt.elapsedMs);
        });
        await redlock.tryAcquire("a").catch(() => {});
        expect(elapsedMs).toHaveLength(1);
        expect(elapsedMs[0]).toBeLessThan(nodeTimeoutMs);
        await bed.resume();
        await bed.expectNothingLeft("a");
      });
    });
  });
}
