import type { Fault, SimulatedClient } from "@redlatch/testing/simulator";
import { expect, it } from "vitest";
import { expectKept, LINK, type Part, TTL_MS } from "../scenario.ts";

const HOUR_MS = 3_600_000;

it("a free lock is given to a call even if an earlier one of its process waits for it and for another", async () => {
  const holder: Part = async (client) => {
    const holding = await client.acquire("a", { ttlMs: 2_000 });
    await client.sleep(1_000);
    await holding.release();
  };
  const caller: Part = async (client) => {
    await client.sleep(10);
    const both = client.acquire(["a", "b"], { waitMs: 5_000 });
    await client.sleep(10);
    await (await client.acquire("b", { waitMs: 500 })).release();
    await (await both).release();
  };
  await expectKept([holder, caller], [], { traits: { resources: ["a", "b"] } });
});

it("a lock is free after the TTL of its last holder, even if it was extended for longer before", async () => {
  const options = { ttlMs: TTL_MS };
  const holder: Part = async (client) => {
    const first = await client.acquire("a", options);
    const next = client.acquire("a", options);
    await first.extend(20 * TTL_MS);
    await first.extend(TTL_MS);
    // All nodes have answered.
    await client.sleep(5);
    await first.release();
    await next;
    client.crash();
  };
  const other: Part = async (client) => {
    await client.sleep(50);
    await (await client.acquire("a", { waitMs: 2 * TTL_MS })).release();
  };
  await expectKept([holder, other], [], { traits: { tells: false } });
});

it("a free lock is taken at once if a majority of the nodes is healthy, whatever happened an hour ago", async () => {
  const caller: Part = async (client) => {
    for (let attempts = 0; attempts < 5; attempts++) {
      await (await client.acquire("a")).release();
      await client.sleep(100);
    }
    await client.sleep(HOUR_MS);
    const holding = await client.tryAcquire("a");
    expect(holding).not.toBeNull();
    await holding?.release();
  };
  const faults: Fault[] = [
    { kind: "partition", atMs: 0, durationMs: 10_000, clients: [0], nodes: [2] },
    { kind: "hang", atMs: HOUR_MS / 2, durationMs: HOUR_MS, node: 1 },
  ];
  await expectKept([caller], faults, { nodes: 3 });
});

it("a free lock is not kept for processes that have given up", async () => {
  const others = 60;
  let waitedMs = Infinity;
  const busy: Part = async (client) => {
    const first = await client.acquire("a", { ttlMs: 2_000 });
    await client.sleep(500 - client.nowMs);
    await first.release();
    const sinceMs = client.nowMs;
    await (await client.acquire("a", { waitMs: 10_000 })).release();
    waitedMs = client.nowMs - sinceMs;
  };
  const listener: Part = async (client) => {
    await client.sleep(5);
    const waitMs = client.index === 1 ? 1_000 : 490 + client.index / 100;
    const holding = await client.acquire("a", { waitMs }).catch(() => undefined);
    await holding?.release();
  };
  const parts = [busy, ...Array.from({ length: others }, () => listener)];
  await expectKept(parts, [], { nodes: 3, traits: { tells: true } });
  expect(waitedMs).toBeLessThan(1_000);
});

it.each([1, 4])(
  "a free lock also goes to a process that polls, beside one with %i tasks that nodes notify of releases",
  async (tasks) => {
    let isOver = false;
    let won = 0;
    const work = async (client: SimulatedClient): Promise<void> => {
      while (!isOver) {
        const holding = await client.acquire("a", { waitMs: 60_000 });
        await client.sleep(20);
        await holding.release();
      }
    };
    const busy: Part = (client) => Promise.all(Array.from({ length: tasks }, () => work(client)));
    const polling: Part = async (client) => {
      for (let calls = 0; calls < 30; calls++) {
        const holding = await client.acquire("a", { wakeUp: false }).catch(() => undefined);
        if (holding) won++;
        await holding?.release();
      }
      isOver = true;
    };
    // A release and the next attempt follow each other closely, as in one data centre.
    const link = { ...LINK, leastDelayMs: 0.1 };
    const options = { ttlMs: 2_000, waitMs: 2_000, retryDelayMs: 200 };
    await expectKept([busy, polling], [], { nodes: 3, traits: { tells: true, link }, options });
    expect(won).toBeGreaterThanOrEqual(20);
  },
);

it("a free lock is not given out with an expired lease after its process was busy", async () => {
  const caller: Part = async (client) => {
    const first = await client.acquire("a");
    const next = client.acquire("a");
    await client.sleep(5);
    const released = first.release();
    client.block(TTL_MS * 1.2);
    await (await next).release();
    await released;
  };
  await expectKept([caller]);
});

it("a free lock cannot be taken on nodes that are out of memory, which recover when they set keys again", async () => {
  const caller: Part = async (client) => {
    for (let attempts = 0; attempts < 50; attempts++) {
      const holding = await client.acquire("a", { waitMs: 0 }).catch(() => undefined);
      await client.sleep(20);
      await holding?.release();
    }
  };
  const faults = [0, 1, 2].map(
    (node): Fault => ({ kind: "full-memory", atMs: 100, durationMs: 500, node }),
  );
  await expectKept([caller], faults, { nodes: 3 });
});
