import type { LeaseHandle, ReleaseOutcome } from "@redlatch/core";
import type { Fault, Holding, SimulatedClient } from "@redlatch/testing/simulator";
import { expect, it } from "vitest";
import { expectKept, historyLines, NODE_TIMEOUT_MS, type Part } from "../scenario.ts";

const NODES = [0, 1, 2, 3, 4];

/** Delays the first client's first command of a kind to each node. */
const delay = (command: "check" | "release", delayRequestMs: number): Fault[] =>
  NODES.map((node) => ({
    kind: "message",
    atMs: 0,
    client: 0,
    node,
    command,
    nth: 1,
    delayRequestMs,
  }));

/** One task leaves its keys to another. Returns the outcome of its release, when the other one has ended, too. */
async function passKeysOn(
  client: SimulatedClient,
  end: (second: Holding) => unknown,
): Promise<ReleaseOutcome> {
  const first = await client.acquire("a");
  const waiting = client.acquire("a");
  await client.sleep(1);
  const outcome = first.release();
  const second = await waiting;
  expect(second.lease.token).toBe(first.lease.token);
  await end(second);
  return outcome;
}

it("a release does not overtake the slow check of the task before, which would report a false loss", async () => {
  const holder: Part = async (client) => {
    expect(await passKeysOn(client, (second) => second.release())).toBe("released");
  };
  const result = await expectKept([holder], delay("check", NODE_TIMEOUT_MS / 2));
  expect(historyLines(result, "n1").filter((line) => line.includes("c1-1"))).toEqual([
    "n1 acquire c1-1 1",
    "n1 check c1-1 1",
    "n1 release c1-1 1",
  ]);
});

it("a release that has to wait for a slow check ends within two timeouts", async () => {
  const holder: Part = (client) =>
    passKeysOn(client, async (second) => expect(await second.release()).toBe("released"));
  const delayMs = NODE_TIMEOUT_MS * 0.75;
  await expectKept([holder], [...delay("check", delayMs), ...delay("release", delayMs)]);
});

it("a process that restores reused keys and releases them causes no false loss for the task before", async () => {
  let handle: LeaseHandle | undefined;
  const holder: Part = async (client) => {
    const outcome = await passKeysOn(client, (second) => {
      handle = second.handOver();
    });
    expect(outcome).toBe("unreachable");
  };
  const taker: Part = async (client) => {
    while (!handle) await client.sleep(1);
    await (await client.restore(handle)).release();
  };
  await expectKept([holder, taker], delay("check", NODE_TIMEOUT_MS / 2));
});
