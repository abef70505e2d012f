import type { Fault } from "@redlatch/testing/simulator";
import { describe, expect, it } from "vitest";
import { expectKept, LINK, type Part } from "../scenario.ts";

const TTL_MS = 2_000;
const SEEDS = 4;

describe.each([
  [3, true],
  [3, false],
  [5, true],
  [5, false],
])("%i nodes, commands in order: %s", (nodes, ordered) => {
  const minority = Array.from({ length: nodes / 2 }, (_, node) => node);
  const createOptions = (seed: number) => ({
    seed,
    nodes,
    options: { ttlMs: TTL_MS, nodeTimeoutMs: 250, retryDelayMs: 100, retryJitter: 0.5 },
    traits: { tells: true, checksServers: true, link: { ...LINK, typicalDelayMs: 0.5, ordered } },
  });

  it("a lease lasts while a changing majority that keeps its data answers", async () => {
    const durationMs = TTL_MS * 1.2;
    const holder: Part = (client) =>
      client.using("a", { autoExtend: true }, async (holding) => {
        await client.sleep(durationMs * 3);
        if (!holding.isHeld()) client.violate("progress", "a minority has ended the lease");
      });
    const waiter: Part = async (client) => {
      await client.sleep(50);
      await client.using("a", { waitMs: TTL_MS * 10 }, async () => {});
    };
    for (let seed = 1; seed <= SEEDS; seed++) {
      const faults = [0, 1, 2].flatMap((step) =>
        minority.map((offset): Fault => {
          const node = (step * minority.length + offset) % nodes;
          const away = { node, atMs: seed * 100 + step * (durationMs + 1), durationMs };
          return seed % 2
            ? { kind: "hang", ...away }
            : { kind: "crash-node", survives: "all", ...away };
        }),
      );
      await expectKept([holder, waiter], faults, createOptions(seed));
    }
  });

  it("one of three simultaneous tryAcquire calls wins while a minority hangs", async () => {
    let winners = 0;
    const job: Part = async (client) => {
      await client.sleep(100 - client.nowMs);
      const holding = await client.tryAcquire("a");
      if (holding) winners++;
      await client.sleep(TTL_MS / 2);
      await holding?.release();
    };
    const faults = minority.map(
      (node): Fault => ({ kind: "hang", node, atMs: 0, durationMs: TTL_MS }),
    );
    for (let seed = 1; seed <= SEEDS * 4; seed++) {
      winners = 0;
      await expectKept([job, job, job], faults, createOptions(seed));
      expect(winners, `seed ${seed}`).toBe(1);
    }
  });

  it("a release that finds no keys reports a loss, unless it may have run twice", async () => {
    let isTold: boolean | undefined;
    const holder: Part = async (client) => {
      const holding = await client.acquire("a");
      await client.sleep(200);
      await holding.release();
      isTold = holding.lease.signal.aborted;
    };
    const faults = [...minority, nodes - 1].map(
      (node): Fault => ({ kind: "flush", node, atMs: 100 }),
    );
    await expectKept([holder], faults, createOptions(1));
    expect(isTold).toBe(ordered);
  });
});
