import { CounterElection, Redlock } from "@redlatch/core";
import { type MemoryNode, memoryNode } from "@redlatch/testing";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { createSetup } from "../test-setup.ts";

let nodes: MemoryNode[];
let redlock: Redlock;
const warn = vi.spyOn(console, "warn");

beforeEach(() => {
  // Not a clock of the Redlock's own: in simulated time it prints nothing.
  vi.useFakeTimers();
  warn.mockReset().mockImplementation(() => {});
  nodes = ["redis-a", "redis-b", "redis-c"].map((name) => memoryNode({ name }));
  redlock = new Redlock(nodes);
});

afterEach(async () => {
  const closed = redlock.close({ graceMs: 0 });
  await vi.advanceTimersByTimeAsync(11_000);
  await closed;
  vi.useRealTimers();
});

it("a waiting call warns within 2 s, once for each server that is down", async () => {
  nodes[0]?.kill();
  nodes[1]?.hang();
  redlock.acquire("a", { waitMs: Number.POSITIVE_INFINITY }).catch(() => {});
  await vi.advanceTimersByTimeAsync(2_000);
  const lines = warn.mock.calls.map(([line]) => String(line)).sort();
  expect(lines).toEqual([
    expect.stringMatching(
      /redis-a .*ECONNREFUSED.* Check the server, and the address.*"nodeFailed"/,
    ),
    expect.stringMatching(/redis-b .*no answer within 500 ms.* Check the server, and the address/),
  ]);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(warn).toHaveBeenCalledTimes(2);
});

it("one server under two names causes one warning", async () => {
  const [server, , other] = nodes as [MemoryNode, MemoryNode, MemoryNode];
  const pair = { name: "second-name", send: server.send.bind(server) };
  const paired = new Redlock([server, pair, other]);
  for (let cycle = 0; cycle < 20; cycle++) {
    await paired.using("a", () => {});
    await vi.advanceTimersByTimeAsync(100);
  }
  expect(warn.mock.calls.map(([line]) => String(line))).toEqual([
    expect.stringMatching(/second-name .*redis-a and second-name are the same server: use one/),
  ]);
  await paired.close();
});

it("a candidate of a CounterElection learns within 2 s that its server is down, once", async () => {
  nodes[0]?.hang();
  const election = new CounterElection(nodes[0] as MemoryNode, "jobs");
  const shutdown = new AbortController();
  const running = election.run(() => {}, { signal: shutdown.signal });
  await vi.advanceTimersByTimeAsync(2_000);
  expect(warn.mock.calls.map(([line]) => String(line))).toEqual([
    expect.stringMatching(/redis-a gives no usable answer .no answer within 1000 ms.*"error"/),
  ]);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(warn).toHaveBeenCalledTimes(1);
  shutdown.abort();
  await vi.advanceTimersByTimeAsync(2_000);
  await running;
});

it("a candidate of a CounterElection prints nothing if somebody listens", async () => {
  nodes[0]?.kill();
  const election = new CounterElection(nodes[0] as MemoryNode, "jobs");
  const errors: unknown[] = [];
  election.on("error", ({ error }) => errors.push(error));
  const shutdown = new AbortController();
  const running = election.run(() => {}, { signal: shutdown.signal });
  await vi.advanceTimersByTimeAsync(5_000);
  expect(errors).not.toEqual([]);
  expect(warn).not.toHaveBeenCalled();
  shutdown.abort();
  await running;
});

it("nothing is printed of nodes that answer", async () => {
  await redlock.using("a", () => {});
  await vi.advanceTimersByTimeAsync(5_000);
  expect(warn).not.toHaveBeenCalled();
});

it("nothing is printed of a node that answers late, or again", async () => {
  nodes[0]?.hang();
  nodes[1]?.kill();
  const waiting = redlock.using("a", () => {});
  await vi.advanceTimersByTimeAsync(600);
  nodes[0]?.resume();
  nodes[1]?.restart();
  await vi.advanceTimersByTimeAsync(5_000);
  await waiting;
  expect(warn).not.toHaveBeenCalled();
});

it("nothing is printed if somebody listens", async () => {
  const failed: string[] = [];
  redlock.on("nodeFailed", ({ node }) => failed.push(node));
  nodes[0]?.kill();
  await redlock.using("a", () => {});
  await vi.advanceTimersByTimeAsync(5_000);
  expect(failed).toEqual(["redis-a"]);
  expect(warn).not.toHaveBeenCalled();
});

it("nothing is printed after close", async () => {
  nodes[0]?.kill();
  await redlock.using("a", () => {});
  await redlock.close();
  await vi.advanceTimersByTimeAsync(5_000);
  expect(warn).not.toHaveBeenCalled();
});

it("nothing is printed in simulated time", async () => {
  const setup = createSetup(3);
  setup.node(0).memory.kill();
  await setup.run(setup.redlock().using("a", () => {}));
  await setup.clock.advance(5_000);
  expect(warn).not.toHaveBeenCalled();
});

it("a waiting call warns if a node refuses the key of the line", async () => {
  const restricted = new Redlock(
    nodes.map((node) => ({
      name: node.name,
      send: (command) =>
        command.some((part) => part.includes(":line{"))
          ? Promise.reject(new Error("NOPERM No permissions to access a key"))
          : node.send(command),
    })),
  );
  await restricted.using("a", () => {});
  expect(warn).not.toHaveBeenCalled();
  await redlock.acquire("a");
  restricted.acquire("a", { waitMs: 500 }).catch(() => {});
  await vi.advanceTimersByTimeAsync(1_000);
  expect(warn.mock.calls).toEqual([
    [expect.stringContaining('redis-a refuses the key "lock:a:line*"')],
  ]);
});

it("a stall and an outage during a wait are not blamed on the line", async () => {
  const waiter = new Redlock(nodes, { wakeUp: false });
  waiter.on("nodeFailed", () => {});
  await redlock.acquire("a", { ttlMs: 600_000 });
  for (const node of nodes) node.hang();
  const refusal = waiter.acquire("a").catch((error) => error.code);
  await vi.advanceTimersByTimeAsync(300);
  vi.setSystemTime(Date.now() + 60_000);
  await vi.advanceTimersByTimeAsync(300);
  for (const node of nodes) node.resume();
  await vi.advanceTimersByTimeAsync(11_000);
  expect(await refusal).toBe("RESOURCE_HELD");
  expect(warn).not.toHaveBeenCalled();
});

it("a Worker warns of a hung server at its timeout, because its request may end then", async () => {
  vi.stubGlobal("WebSocketPair", class {});
  onTestFinished(() => void vi.unstubAllGlobals());
  redlock = new Redlock(nodes);
  nodes[1]?.hang();
  await redlock.using("a", () => {});
  await vi.advanceTimersByTimeAsync(510);
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/redis-b .*no answer within 500 ms/)]]);
});
