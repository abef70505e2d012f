import type { LeaseHandle, RedlockError } from "@redlatch/core";
import type { Fault, MessageKind } from "@redlatch/testing/simulator";
import { expect, it } from "vitest";
import { expectKept, findTime, historyLines, type Part, TTL_MS } from "../scenario.ts";

const message = (node: number, command: MessageKind, nth: number, fate: Partial<Fault>): Fault =>
  ({ kind: "message", atMs: 0, client: 0, node, command, nth, ...fate }) as Fault;

/** A giver that hands over after a while, and a place where the handle is found. */
function giving(afterMs: number, before: Part = async () => {}) {
  const sent: { handle?: LeaseHandle } = {};
  const giver: Part = async (client) => {
    const holding = await client.acquire("a");
    await before(client);
    await client.sleep(afterMs);
    sent.handle = holding.handOver();
    // Leaving its scope must not release it.
    expect(await holding.release()).toBe("expired");
  };
  return { giver, sent };
}

/** Restores the handle after a while, and holds its lease for 50 ms. Records the error's code or the release's outcome. */
const receiving =
  (sent: { handle?: LeaseHandle }, afterMs: number, outcomes: string[]): Part =>
  async (client) => {
    await client.sleep(afterMs);
    try {
      const holding = await client.restore(sent.handle as LeaseHandle);
      await client.sleep(50);
      outcomes.push(await holding.release());
    } catch (error) {
      outcomes.push((error as RedlockError).code);
    }
  };

it("a restored lease lasts as long as a quorum keeps the keys, whatever the giver's clock says", async () => {
  const { giver, sent } = giving(100);
  const receiver: Part = async (client) => {
    await client.sleep(120);
    const holding = await client.restore(sent.handle as LeaseHandle);
    expect(holding.lease.remainingMs()).toBeLessThan(TTL_MS - 120);
    await client.sleep(TTL_MS / 4);
    expect(holding.isHeld()).toBe(true);
    await holding.release();
  };
  // The clients' wall clocks are hours apart in any case, and the giver's jumps.
  await expectKept(
    [giver, receiver],
    [{ kind: "client-clock-jump", atMs: 50, client: 0, byMs: -3_600_000 }],
  );
});

it("a restored lease counts on the q-th longest remaining time, not on the longest", async () => {
  const sent: { handle?: LeaseHandle } = {};
  const giver: Part = async (client) => {
    const holding = await client.acquire("a");
    await holding.extend(TTL_MS * 3).catch(() => {});
    sent.handle = holding.handOver();
  };
  const receiver: Part = async (client) => {
    await client.sleep(60);
    const holding = await client.restore(sent.handle as LeaseHandle);
    expect(holding.lease.remainingMs()).toBeLessThan(TTL_MS);
    await holding.release();
  };
  const lost = [0, 1, 2].map((node) => message(node, "extend", 1, { loseRequest: true }));
  await expectKept([giver, receiver], lost);
});

it("a restored lease is not lost if nodes with less time left answer first", async () => {
  const sent: { handle?: LeaseHandle } = {};
  const giver: Part = async (client) => {
    const holding = await client.acquire("a");
    await client.sleep(110);
    await holding.extend(TTL_MS * 2);
    await client.sleep(80);
    sent.handle = holding.handOver();
  };
  const receiver: Part = async (client) => {
    await client.sleep(197);
    const holding = await client.restore(sent.handle as LeaseHandle);
    expect(holding.lease.remainingMs()).toBeGreaterThan(TTL_MS);
    await holding.release();
  };
  // The extension reaches nodes 1 to 3, which keep the keys for long; 4 and 5 answer the restorer first.
  await expectKept(
    [giver, receiver],
    [
      { kind: "partition", atMs: 100, durationMs: 30, clients: [0], nodes: [3, 4] },
      ...[0, 1].map((node) => message(node, "look", 1, { client: 1, delayReplyMs: 3 })),
    ],
  );
});

it("a lease is not restored once its keys are gone", async () => {
  const { giver, sent } = giving(100);
  const receiver: Part = async (client) => {
    await client.sleep(TTL_MS + 50);
    const error = await client.restore(sent.handle as LeaseHandle).catch((reason) => reason);
    expect(error.code).toBe("LEASE_LOST");
  };
  await expectKept([giver, receiver]);
});

it("a restored lease is not released by its giver", async () => {
  const { giver, sent } = giving(20);
  const receiver: Part = async (client) => {
    await client.sleep(30);
    const holding = await client.restore(sent.handle as LeaseHandle);
    await client.sleep(50);
    expect(holding.isHeld()).toBe(true);
    await holding.release();
  };
  const result = await expectKept([giver, receiver]);
  expect(historyLines(result, "n1").filter((line) => /release c[12]-/.test(line))).toEqual([
    "n1 release c2-1 1",
  ]);
});

it("a lease that is restored and released at once leaves no key on a node that the giver's acquisition reaches last", async () => {
  const { giver, sent } = giving(0);
  const receiver: Part = async (client) => {
    await client.sleep(5);
    const holding = await client.restore(sent.handle as LeaseHandle);
    await holding.release();
  };
  await expectKept([giver, receiver], [message(4, "acquire", 1, { delayRequestMs: 12 })]);
});

it.each([
  ["another process", 2],
  ["the same process", 1],
])("a handle that is restored a second time by %s is refused", async (_, processes) => {
  const { giver, sent } = giving(20);
  const outcomes: string[] = [];
  const receiver = receiving(sent, 30, outcomes);
  const twice: Part = (client) => Promise.all([receiver(client), receiver(client)]);
  await expectKept(processes === 1 ? [giver, twice] : [giver, receiver, receiver]);
  expect(outcomes).toEqual(["LEASE_LOST", "released"]);
});

it("two calls that split the nodes both fail, and leave the lock to a third one", async () => {
  const { giver, sent } = giving(20);
  const outcomes: string[] = [];
  const receivers = [30, 30, 60].map((atMs) => receiving(sent, atMs, outcomes));
  const slow = (client: number, nodes: number[]): Fault[] =>
    nodes.map((node) => message(node, "look", 1, { client, delayRequestMs: 0.5 }));
  await expectKept([giver, ...receivers], [...slow(1, [0, 1]), ...slow(2, [2, 3])], { nodes: 4 });
  expect(outcomes).toEqual(["QUORUM_UNREACHABLE", "QUORUM_UNREACHABLE", "released"]);
});

it("a restore whose replies were lost can be repeated", async () => {
  const { giver, sent } = giving(20);
  const outcomes: string[] = [];
  const receiver: Part = async (client) => {
    await receiving(sent, 30, outcomes)(client);
    await receiving(sent, 0, outcomes)(client);
  };
  const lost = [0, 1, 2].map((node) => message(node, "look", 1, { client: 1, loseReply: true }));
  await expectKept([giver, receiver], lost);
  expect(outcomes).toEqual(["QUORUM_UNREACHABLE", "released"]);
});

it("a node that has missed the restore loses the handle's token while the new lease is held", async () => {
  const { giver, sent } = giving(20);
  const lost = message(4, "look", 1, { client: 1, loseRequest: true });
  const result = await expectKept([giver, receiving(sent, 30, [])], [lost]);
  expect(findTime(result, /^n5 release c1-1 1/)).toBeLessThan(findTime(result, /^c2 releases/));
});

it.each([
  { rival: "no other holder", fencing: true, outcome: "released" },
  { rival: "another holder", fencing: false, outcome: "released" },
  { rival: "another holder", fencing: true, outcome: "LEASE_LOST" },
])(
  "a handle whose acquisition is executed again after $rival ends with $outcome if fencing is $fencing",
  async ({ rival, fencing, outcome }) => {
    const { giver, sent } = giving(5);
    const outcomes: string[] = [];
    const other: Part = async (client) => {
      await client.sleep(90);
      if (rival === "another holder") await (await client.acquire("a")).release();
    };
    const receivers = [20, 130].map((atMs) => receiving(sent, atMs, outcomes));
    const again = [0, 1, 2].map((node) => message(node, "acquire", 1, { duplicateAfterMs: 120 }));
    await expectKept([giver, ...receivers, other], again, { options: { fencing } });
    expect(outcomes).toEqual(["released", outcome]);
  },
);

it("a handle that is delivered again after its lease was released is refused, even if the receiver's process has the lock", async () => {
  const { giver, sent } = giving(0);
  const first: Part = async (client) => {
    await client.sleep(10);
    const holding = await client.restore(sent.handle as LeaseHandle);
    const next = client.acquire("a");
    await holding.extend(TTL_MS);
    // All nodes have answered.
    await client.sleep(5);
    await holding.release();
    await client.sleep(50);
    await (await next).release();
  };
  const second: Part = async (client) => {
    await client.sleep(40);
    const again = client.restore(sent.handle as LeaseHandle);
    await expect(again).rejects.toThrow(expect.objectContaining({ code: "LEASE_LOST" }));
  };
  await expectKept([giver, first, second], [], { traits: { tells: false } });
});
