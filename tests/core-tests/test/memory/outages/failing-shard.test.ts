import { type RedisNode, Redlock } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { notSent } from "../recording-node.ts";

/* One node stands for a Cluster. A lock's hash tag names its shard, and only the shard `bad` ever fails. */

type ShardFault = (isAcquisition: boolean) => Promise<never> | undefined;

const reject = (message: string) => Promise.reject(new Error(message));

const FAULTS = {
  "is down": () => Promise.reject(notSent()),
  hangs: () => new Promise<never>(() => {}),
  "has no master": () => reject("CLUSTERDOWN Hash slot not served"),
  "has too few replicas": (isAcquisition) =>
    isAcquisition ? reject("NOREPLICAS Not enough good replicas to write.") : undefined,
  "is full": (isAcquisition) => (isAcquisition ? reject("OOM command not allowed") : undefined),
} satisfies Record<string, ShardFault>;

const warn = vi.spyOn(console, "warn");
let fault: ShardFault | undefined;
let redlock: Redlock;
let calls: number;

function openRedlock(extras: Partial<RedisNode> = { colocate: (key) => key }): Redlock {
  const server = memoryNode();
  const send: RedisNode["send"] = (command, { key, acquisition }) =>
    (key.includes("{bad}") && fault?.(acquisition !== undefined)) || server.send(command);
  return new Redlock([{ name: "cluster", send, ...extras }], { nodeTimeoutMs: 500 });
}

beforeEach(() => {
  // Not a clock of the Redlock's own: in simulated time it prints nothing.
  vi.useFakeTimers();
  warn.mockReset().mockImplementation(() => {});
  fault = undefined;
  redlock = openRedlock();
  calls = 0;
});

afterEach(async () => {
  const closed = redlock.close({ graceMs: 0 });
  await vi.advanceTimersByTimeAsync(11_000);
  await closed;
  vi.useRealTimers();
});

function listen(): string[] {
  const events: string[] = [];
  for (const name of ["nodeFailed", "nodeRecovered"] as const)
    redlock.on(name, () => events.push(name));
  return events;
}

/** Takes a new lock every 100 ms, on each of the shards in turn. */
async function serve(durationMs: number, shards = ["bad", "good"]): Promise<void> {
  for (let passedMs = 0; passedMs < durationMs; passedMs += 100) {
    const shard = shards[calls % shards.length];
    redlock.tryUsing(`{${shard}}:${calls++}`, () => {}).catch(() => {});
    await vi.advanceTimersByTimeAsync(100);
  }
}

describe.each(Object.entries(FAULTS))("while one shard %s,", (_, shardFault) => {
  it("the Cluster fails twice, and recovers five seconds after its last failure", async () => {
    const events = listen();
    fault = shardFault;
    await serve(12_000);
    fault = undefined;
    await serve(4_500);
    expect(events).toEqual(["nodeFailed", "nodeRecovered", "nodeFailed"]);
    await serve(2_000);
    expect(events.slice(3)).toEqual(["nodeRecovered"]);
    expect(warn).not.toHaveBeenCalled();
  });

  it("the console names the Cluster after five seconds", async () => {
    fault = shardFault;
    await serve(4_500);
    expect(warn).not.toHaveBeenCalled();
    await serve(2_000);
    expect(warn.mock.calls).toEqual([[expect.stringMatching(/cluster (gives no|rejects locks)/)]]);
  });

  it("short failovers that are more than five seconds apart print nothing", async () => {
    for (let failover = 0; failover < 2; failover++) {
      fault = shardFault;
      await serve(3_000);
      fault = undefined;
      await serve(7_000);
    }
    expect(warn).not.toHaveBeenCalled();
  });
});

it("the console names a Cluster with a failing shard again after a minute", async () => {
  fault = FAULTS["is down"];
  await serve(67_000);
  expect(warn).toHaveBeenCalledTimes(2);
});

it("after each single failure of a Cluster, the next grant is a recovery", async () => {
  const events = listen();
  for (const failures of [1, 2]) {
    fault = FAULTS["is down"];
    await serve(100, ["bad"]);
    fault = undefined;
    await serve(100, ["bad"]);
    expect(events).toHaveLength(2 * failures);
    await vi.advanceTimersByTimeAsync(5_000);
  }
});

it("a full Cluster does not recover because it extends a held lock", async () => {
  const events = listen();
  redlock.using("{bad}:held", () => new Promise(() => {})).catch(() => {});
  await vi.advanceTimersByTimeAsync(100);
  fault = FAULTS["is full"];
  for (let run = 0; run < 6; run++) {
    await serve(100, ["bad"]);
    await vi.advanceTimersByTimeAsync(10_000);
  }
  expect(events).toEqual(["nodeFailed"]);
});

it("a Cluster that has granted a lock since its last failure recovers by extending it", async () => {
  const events = listen();
  fault = FAULTS["has no master"];
  await serve(1_000);
  fault = undefined;
  redlock.using("{bad}:held", () => new Promise(() => {})).catch(() => {});
  await vi.advanceTimersByTimeAsync(10_000);
  expect(events).toEqual(["nodeFailed", "nodeRecovered", "nodeFailed", "nodeRecovered"]);
});

it("a node that is no Cluster recovers with each grant", async () => {
  redlock = openRedlock({});
  const events = listen();
  fault = FAULTS["is down"];
  await serve(1_000);
  expect(events.filter((event) => event === "nodeRecovered")).toHaveLength(5);
});
