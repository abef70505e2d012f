import { describe, expect, it } from "vitest";
import { runFixture } from "../harness/fixture.ts";
import type { Harness } from "../harness/harness.ts";
import { ioredis } from "../harness/ioredis.ts";
import { nodeRedis } from "../harness/node-redis.ts";
import { Testbed } from "../harness/testbed.ts";
import { upstash } from "../harness/upstash.ts";

/** The slope of a straight line through the values, per value. */
function slope(values: readonly number[]): number {
  const middle = (values.length - 1) / 2;
  const mean = values.reduce((sum, value) => sum + value) / values.length;
  let [above, below] = [0, 0];
  values.forEach((value, at) => {
    above += (at - middle) * (value - mean);
    below += (at - middle) ** 2;
  });
  return above / below;
}

/** `pnpm soak` asks for more cycles than the tests have time for. */
const AT_LEAST = Number(process.env["REDLATCH_CYCLES"] ?? 0);

function describeCycles(harness: Harness, usual: number, { workers = 64, servers = 5 } = {}): void {
  const count = Math.max(usual, AT_LEAST);
  describe(`${count} acquire/release cycles (${harness.title})`, () => {
    const bed = new Testbed(harness, servers);

    it("many cycles of acquire and release leave a flat heap, no listener, no timer and no warning", {
      timeout: 480_000 + 40 * AT_LEAST,
    }, async () => {
      const { exited } = runFixture(harness, bed, "cycle", { cycles: count, workers });
      const { code, said, complaints } = await exited;
      expect({ code, complaints }).toEqual({ code: 0, complaints: "" });
      const [{ heapBytes, cycles, ...left }] = said as [
        { heapBytes: number[]; cycles: number; [left: string]: unknown },
      ];
      expect(cycles).toBeGreaterThanOrEqual(count);
      expect(left).toEqual({ listeners: 0, timers: 0, active: 0, warnings: [], lost: 0 });
      const growth = slope(heapBytes) * heapBytes.length;
      // One small object per cycle exceeds this within 20,000 cycles.
      expect(growth).toBeLessThan(0.05 * (heapBytes[0] as number));
      await bed.expectNothingLeft();
    });
  });
}

describeCycles(ioredis(10_000), 20_000, { servers: 3 });
describeCycles(nodeRedis(10_000), 2_000);
// Each command is an HTTP request. With 64 workers, the cycles would be rounded up to 2,560.
describeCycles(upstash(10_000), 2_000, { workers: 50, servers: 3 });
