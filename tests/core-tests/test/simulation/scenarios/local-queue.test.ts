import { expect, it } from "vitest";
import { expectKept, historyLines, type Part } from "../scenario.ts";

it("calls that wait in one process get the lock in their order, and only one of them competes", async () => {
  const order: number[] = [];
  // Without it the next one would go on with the keys of the one before.
  const options = { fencing: true };
  const caller: Part = async (client) => {
    const first = await client.acquire("a", options);
    const waiting = [1, 2, 3, 4].map(async (number) => {
      const holding = await client.acquire("a", options);
      order.push(number);
      await client.sleep(3);
      await holding.release();
    });
    await client.sleep(10);
    await first.release();
    await Promise.all(waiting);
  };
  const result = await expectKept([caller]);
  expect(order).toEqual([1, 2, 3, 4]);
  // Each needed one attempt: nobody asked a node before it was its turn.
  expect(historyLines(result, "n1").filter((line) => /n1 acquire c1/.test(line))).toHaveLength(5);
});

it("calls that wait in one process for several resources do not block each other for ever", async () => {
  const caller: Part = async (client) => {
    const sets = [["a", "b"], ["b", "c"], ["c", "a"], ["a"], ["c", "b", "a"]];
    await Promise.all(
      sets.map(async (resources) => {
        const holding = await client.acquire(resources);
        await client.sleep(5);
        await holding.release();
      }),
    );
  };
  await expectKept([caller, caller], [], {
    traits: { resources: ["a", "b", "c"] },
    options: { retryJitter: 0.9 },
  });
});

it("calls that wait in one process report what the first of them knows when their time is over", async () => {
  const holder: Part = async (client) => {
    const holding = await client.acquire("a", { owner: "the other" });
    await client.sleep(150);
    await holding.release();
  };
  const caller: Part = async (client) => {
    await client.sleep(10);
    const first = client.acquire("a");
    const error = await client.acquire("a", { waitMs: 40 }).catch((reason) => reason);
    expect(error.code).toBe("RESOURCE_HELD");
    expect(error.owner).toBe("the other");
    await (await first).release();
  };
  await expectKept([holder, caller]);
});

it("calls that wait in one process let another process have its turn after a while, however many they are", async () => {
  const crowd: Part = async (client) => {
    const calls = Array.from({ length: 40 }, async () => {
      const holding = await client.acquire("a", { waitMs: 5_000 });
      await client.sleep(40);
      await holding.release();
    });
    await Promise.all(calls);
  };
  let wonMs = 0;
  const other: Part = async (client) => {
    await client.sleep(20);
    const holding = await client.acquire("a", { waitMs: 5_000 });
    wonMs = client.nowMs;
    await holding.release();
  };
  // So short that the other one does not get in between two leases by luck.
  const link = { leastDelayMs: 0.1, typicalDelayMs: 0, ordered: false, honoursAbort: false };
  await expectKept([crowd, other], [], { traits: { link: { ...link, rejects: 0 } } });
  // Leases go from call to call for 50 retry delays; then the longest wait of others comes in between.
  expect(wonMs).toBeLessThan(50 * 10 + 2 * 100);
});

it("a call may begin beside a last attempt that has passed a call for more resources", async () => {
  const holder: Part = async (client) => {
    const holding = await client.acquire("c");
    await client.sleep(150);
    await holding.release();
  };
  const caller: Part = async (client) => {
    await client.sleep(30);
    const giveUp = (resources: string[]) =>
      client.acquire(resources, { waitMs: 0 }).then(
        (holding) => holding.release(),
        () => {},
      );
    const first = giveUp(["a", "b", "c"]);
    await client.sleep(2);
    const second = giveUp(["a", "b"]);
    await (await client.acquire("a")).release();
    await Promise.all([first, second]);
  };
  const link = { leastDelayMs: 2, typicalDelayMs: 0, ordered: true, honoursAbort: false };
  await expectKept([holder, caller], [], {
    traits: { resources: ["a", "b", "c"], link: { ...link, rejects: 0 } },
  });
});
