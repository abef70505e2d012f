import { isRedlockError } from "@redlatch/core";
import type { Fault, MessageKind } from "@redlatch/testing/simulator";
import { describe, expect, it } from "vitest";
import {
  expectKept,
  findTime,
  historyLines,
  NODE_TIMEOUT_MS,
  type Part,
  TTL_MS,
} from "../scenario.ts";

const message = (
  client: number,
  node: number,
  command: MessageKind,
  nth: number,
  fate: Partial<Fault>,
): Fault => ({ kind: "message", atMs: 0, client, node, command, nth, ...fate }) as Fault;

const onEach = (nodes: readonly number[], fault: (node: number) => Fault): Fault[] =>
  nodes.map(fault);

const idle: Part = async () => {};

it("a tie on an even number of nodes is lost at once, without waiting for the timeout", async () => {
  const tookMs: number[] = [];
  const attemptUntilAcquired: Part = async (client) => {
    client.redlock.on("attempt", ({ elapsedMs }) => tookMs.push(elapsedMs));
    const holding = await client.acquire("a");
    await holding.release();
  };
  const late = { delayRequestMs: 1 };
  await expectKept(
    [attemptUntilAcquired, attemptUntilAcquired],
    [
      ...onEach([2, 3], (node) => message(0, node, "acquire", 1, late)),
      ...onEach([0, 1], (node) => message(1, node, "acquire", 1, late)),
    ],
    { nodes: 4, options: { retryJitter: 0.9 } },
  );
  expect(tookMs.length).toBeGreaterThan(2);
  for (const ms of tookMs) expect(ms).toBeLessThan(NODE_TIMEOUT_MS / 2);
});

it("a late release of the first attempt does not delete the second attempt's key, which has another token", async () => {
  const first: Part = async (client) => {
    const holding = await client.acquire("a");
    await client.sleep(25);
    await holding.release();
  };
  const second: Part = async (client) => {
    await client.sleep(10);
    const holding = await client.acquire("a");
    await client.sleep(TTL_MS / 2);
    expect(holding.isHeld()).toBe(true);
    await holding.release();
  };
  // Only a node that has granted gets an undo, so the holder must not have the first one.
  const faults = [
    message(0, 0, "acquire", 1, { delayRequestMs: 100 }),
    message(1, 0, "release", 1, { delayRequestMs: 60 }),
  ];
  const result = await expectKept([first, second], faults);
  const [won] = historyLines(result, "c2").filter((line) => line.startsWith("c2 holds"));
  expect(findTime(result, /n1 release c2-1/)).toBeGreaterThan(findTime(result, /c2 holds/));
  expect(won).not.toContain("c2-1 ");
});

it("a command that executes after its release is released again when its reply arrives", async () => {
  const abort = new AbortController();
  const caller: Part = async (client) => {
    const waiting = client.acquire("a", { signal: abort.signal });
    client.sleep(5).then(() => abort.abort(new Error("enough")));
    await expect(waiting).rejects.toThrow("enough");
    await client.sleep(TTL_MS / 4);
  };
  const slow = { delayRequestMs: 15 };
  const result = await expectKept(
    [caller],
    onEach([0, 1, 2], (node) => message(0, node, "acquire", 1, slow)),
  );
  expect(historyLines(result, "n1")).toEqual([
    "n1 release c1-1 0",
    "n1 acquire c1-1 1",
    "n1 release c1-1 1",
    ...historyLines(result, "n1").slice(3),
  ]);
  expect(findTime(result, /n1 release c1-1 1/) - findTime(result, /n1 acquire c1-1/)).toBeLessThan(
    4,
  );
});

it("a command that executes after its release is released again after 1, 2, 4 timeouts if its reply never arrives", async () => {
  const abort = new AbortController();
  const caller: Part = async (client) => {
    const waiting = client.acquire("a", { signal: abort.signal });
    client.sleep(5).then(() => abort.abort(new Error("enough")));
    await expect(waiting).rejects.toThrow("enough");
    await client.sleep(TTL_MS);
  };
  const result = await expectKept(
    [caller],
    onEach([0, 1, 2], (node) =>
      message(0, node, "acquire", 1, { delayRequestMs: 30, loseReply: true }),
    ),
  );
  const setMs = findTime(result, /n1 acquire c1-1/);
  expect(findTime(result, /n1 release c1-1 1/) - setMs).toBeLessThan(2 * setMs + NODE_TIMEOUT_MS);
});

it("a command that a driver sends twice neither denies its own lease nor extends it", async () => {
  const caller: Part = async (client) => {
    const holding = await client.acquire("a", { waitMs: 0 });
    await client.sleep(TTL_MS / 2);
    await holding.release();
  };
  const twice = { loseReply: true, duplicateAfterMs: 50 };
  const result = await expectKept(
    [caller],
    [
      ...onEach([0, 1], (node) => message(0, node, "acquire", 1, twice)),
      ...onEach([2, 3, 4], (node) =>
        message(0, node, "acquire", 1, { duplicateAfterMs: 50, delayReplyMs: 1 }),
      ),
    ],
  );
  expect(historyLines(result, "n3").slice(0, 2)).toEqual([
    "n3 acquire c1-1 1",
    "n3 acquire again c1-1 again",
  ]);
});

it("a late grant for a lease that was won without it is released again if the lease was released before", async () => {
  const caller: Part = async (client) => {
    const holding = await client.acquire("a");
    await client.sleep(2);
    await holding.release();
    await client.sleep(TTL_MS / 4);
  };
  const result = await expectKept(
    [caller],
    onEach([3, 4], (node) => message(0, node, "acquire", 1, { delayRequestMs: 15 })),
  );
  expect(findTime(result, /n4 acquire c1-1 1/)).toBeGreaterThan(findTime(result, /c1 releases/));
  expect(findTime(result, /n4 release c1-1 1/) - findTime(result, /n4 acquire c1-1/)).toBeLessThan(
    4,
  );
});

describe("the code of an error", () => {
  const holder: Part = async (client) => {
    const holding = await client.acquire("a", { ttlMs: 1_000 });
    await client.sleep(200);
    await holding.release();
  };
  const errorCode = async (faults: readonly Fault[]): Promise<unknown> => {
    let code: unknown;
    const asker: Part = async (client) => {
      await client.sleep(20);
      try {
        await client.acquire("a", { waitMs: 0 });
      } catch (error) {
        code = isRedlockError(error) ? error.code : error;
      }
    };
    await expectKept([holder, asker], faults);
    return code;
  };
  const silent = (node: number) => message(1, node, "acquire", 1, { loseReply: true });
  const late = (node: number, delayReplyMs: number) =>
    message(1, node, "acquire", 1, { delayReplyMs });

  it.each([
    [0, 1, 2],
    [2, 1, 0],
    [1, 2, 0],
  ])("an error says held if a quorum denies, in whatever order (%i, %i, %i)", async (...order) => {
    const faults = order.map((node, index) => late(node, 5 * index));
    expect(await errorCode([...faults, silent(3), silent(4)])).toBe("RESOURCE_HELD");
  });

  it("an error says unreachable if too few nodes answer, however quickly the others deny", async () => {
    expect(await errorCode([late(0, 0), late(1, 5), silent(2), silent(3), silent(4)])).toBe(
      "QUORUM_UNREACHABLE",
    );
  });
});

it("nodes that are not asked count as reachable if the attempt was lost while they undid the previous one", async () => {
  const holder: Part = async (client) => {
    const holding = await client.acquire("a");
    await client.sleep(100);
    await holding.release();
  };
  const asker: Part = async (client) => {
    await client.sleep(10);
    const error = await client.acquire("a", { waitMs: 12 }).catch((reason) => reason);
    expect(error.code).toBe("RESOURCE_HELD");
  };
  const slow = { delayRequestMs: 15 };
  await expectKept(
    [holder, asker],
    onEach([2, 3], (node) => message(1, node, "release", 1, slow)),
    { nodes: 4 },
  );
});

it("a split vote delays no client by a whole TTL", async () => {
  const attemptUntilAcquired: Part = async (client) => {
    const holding = await client.acquire("a");
    await holding.release();
  };
  const favourites = [0, 1, 2].flatMap((client) =>
    [0, 1, 2]
      .filter((node) => node !== client)
      .map((node) => message(client, node, "acquire", 1, { delayRequestMs: 3 })),
  );
  const result = await expectKept(
    [attemptUntilAcquired, attemptUntilAcquired, attemptUntilAcquired],
    favourites,
    {
      nodes: 3,
      options: { ttlMs: 2_000, retryJitter: 0.9 },
    },
  );
  expect(findTime(result, /holds/)).toBeLessThan(200);
});

it("replies that take longer than the lease would last give no lease, and leave no key", async () => {
  const sleeper: Part = async (client) => {
    const error = await client.acquire("a", { waitMs: 0 }).catch((reason) => reason);
    expect(error.code).toBe("QUORUM_UNREACHABLE");
    expect(String(error.cause)).toContain("too long");
  };
  await expectKept(
    [sleeper],
    [{ kind: "pause", atMs: 0.5, client: 0, durationMs: TTL_MS, repliesFirst: true }],
  );
});

it("the next attempt is sent to a node only after that node has answered the undo", async () => {
  const holder: Part = async (client) => {
    const holding = await client.acquire("a");
    await client.sleep(9);
    await holding.release();
  };
  const asker: Part = async (client) => {
    await client.sleep(10);
    const holding = await client.acquire("a");
    await client.sleep(20);
    await holding.release();
  };
  const result = await expectKept(
    [holder, asker],
    [
      message(0, 0, "acquire", 1, { delayRequestMs: 100 }),
      message(1, 0, "release", 1, { delayRequestMs: 15 }),
    ],
  );
  const order = historyLines(result, "n1").filter((line) => /c2-[12]/.test(line));
  expect(order.slice(0, 3).map((line) => line.split(" ").slice(0, 3).join(" "))).toEqual([
    "n1 acquire c2-1",
    "n1 release c2-1",
    "n1 acquire c2-2",
  ]);
});

it("nodes that hang delay nobody while a quorum answers", async () => {
  const caller: Part = async (client) => {
    // The very first lock also waits for the lists of nodes.
    await (await client.acquire("b")).release();
    await (await client.acquire("a")).release();
  };
  const hang = (node: number): Fault => ({ kind: "hang", atMs: 0, node, durationMs: 500 });
  const result = await expectKept([caller, idle], [hang(3), hang(4)]);
  expect(findTime(result, /c1 holds c1-2/) - findTime(result, /c1 holds c1-1/)).toBeLessThan(5);
});

it("nodes that hang keep no call waiting beyond the timeout if no quorum answers", async () => {
  const caller: Part = async (client) => {
    await expect(client.acquire("a", { waitMs: 50 })).rejects.toThrow(/no quorum/);
    expect(client.nowMs).toBeLessThan(50 + NODE_TIMEOUT_MS + 3);
  };
  const hang = (node: number): Fault => ({ kind: "hang", atMs: 0, node, durationMs: 500 });
  await expectKept([caller], [hang(2), hang(3), hang(4)]);
});
