import { CounterElection, Election, type RedisNode, Redlock } from "@redlatch/core";
import { type MemoryNode, memoryNode } from "@redlatch/testing";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { findScriptKind } from "../../../../../packages/core/test/scripts.ts";
import { storeNodeList } from "../stored-node-list.ts";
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

it("a waiting call warns within 2 s of each server that is down, and again each minute", async () => {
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
  await vi.advanceTimersByTimeAsync(58_000);
  expect(warn).toHaveBeenCalledTimes(2);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(warn).toHaveBeenCalledTimes(4);
});

/** Takes a lock every `gapMs`, and returns how many warnings that causes. */
async function countWarnings(durationMs: number, gapMs = 200): Promise<number> {
  const before = warn.mock.calls.length;
  for (let passedMs = 0; passedMs < durationMs; passedMs += gapMs) {
    redlock.using("a", () => {}).catch(() => {});
    await vi.advanceTimersByTimeAsync(gapMs);
  }
  return warn.mock.calls.length - before;
}

it.each(["kill", "hang"] as const)(
  "a server that fails for good soon after a restart is named again, once a minute: %s",
  async (fault) => {
    const node = nodes[0] as MemoryNode;
    node.kill();
    expect(await countWarnings(3_000)).toBe(1);
    node.restart();
    expect(await countWarnings(7_000)).toBe(0);
    node[fault]();
    expect(await countWarnings(50_000, 500)).toBe(0);
    expect(await countWarnings(120_000, 500)).toBe(2);
    node.restart();
    expect(await countWarnings(70_000, 500)).toBe(0);
  },
);

it("a suspected server that is back is not named again by a process that locks rarely", async () => {
  let isSilent = true;
  const [slow, ...others] = nodes as [MemoryNode, MemoryNode, MemoryNode];
  const send: RedisNode["send"] = (command) =>
    new Promise((resolve) => {
      if (!isSilent) setTimeout(() => resolve(slow.send(command)), 20);
    });
  redlock = new Redlock([{ name: slow.name, send }, ...others]);
  expect(await countWarnings(5_000)).toBe(1);
  await vi.advanceTimersByTimeAsync(100_000);
  isSilent = false;
  expect(await countWarnings(200_000, 100_000)).toBe(0);
});

describe("with a node that rejects locks and answers other commands,", () => {
  let reply: string;
  let isRejecting: boolean;
  let rejecting: RedisNode;

  beforeEach(() => {
    const [node, ...others] = nodes as [MemoryNode, MemoryNode, MemoryNode];
    reply = "OOM command not allowed";
    isRejecting = true;
    rejecting = {
      name: node.name,
      send: (command) =>
        isRejecting && findScriptKind(command) === "acquire"
          ? Promise.reject(new Error(reply))
          : node.send(command),
    };
    redlock = new Redlock([rejecting, ...others]);
  });

  it.each([
    "OOM command not allowed when used memory > 'maxmemory'.",
    "READONLY You can't write against a read only replica.",
    "NOREPLICAS Not enough good replicas to write.",
    "MISCONF Errors writing to the AOF file: No space left on device",
    "ERR Error running script (call to f_1): @user_script:9: -OOM command not allowed",
    "ERR DB capacity quota exceeded",
    // Valkey GLIDE rewords the codes.
    "OOM: command not allowed when used memory > 'maxmemory'.",
    "An error was signalled by the server: - ReadOnly: You can't write against a read only replica.",
  ])("a server that rejects locks with %j is named, without advice on passwords", async (text) => {
    reply = text;
    expect(await countWarnings(2_000)).toBe(1);
    expect(warn.mock.calls[0]?.[0]).toContain(`redis-a rejects locks (${text})`);
    expect(warn.mock.calls[0]?.[0]).not.toContain("password");
  });

  it("a server that rejects only locks is named by a process that locks rarely", async () => {
    expect(await countWarnings(600_000, 300_000)).toBe(1);
  });

  it("a candidate names the server that rejects its locks", async () => {
    redlock = new Redlock([rejecting]);
    new Election(redlock, "jobs").run(() => {}).catch(() => {});
    await vi.advanceTimersByTimeAsync(3_000);
    expect(warn.mock.calls).toEqual([[expect.stringContaining("redis-a rejects locks")]]);
    await vi.advanceTimersByTimeAsync(65_000);
    expect(warn).toHaveBeenCalledTimes(2);
  });

  it("a server that rejects locks is named although it keeps denying one that is held", async () => {
    await new Redlock(nodes).acquire("held", { ttlMs: 60_000 });
    const send: RedisNode["send"] = (command, options) =>
      (command.includes("lock:held") ? (nodes[0] as MemoryNode) : rejecting).send(command, options);
    redlock = new Redlock([{ name: "redis-a", send }], { onNodeListMismatch: "ignore" });
    for (let step = 0; step < 30; step++) {
      redlock.tryAcquire(step % 20 === 0 ? "free" : "held").catch(() => {});
      await vi.advanceTimersByTimeAsync(100);
    }
    expect(warn).toHaveBeenCalledTimes(1);
  });

  it.each([
    { text: "OOM command not allowed", seconds: 8, warnings: 1 },
    { text: "OOM command not allowed", seconds: 4, warnings: 0 },
    { text: "READONLY You can't write against a read only replica.", seconds: 8, warnings: 0 },
  ])(
    "if a server alternates between grants and $text for $seconds s, the number of warnings is $warnings",
    async ({ text, seconds, warnings }) => {
      reply = text;
      for (let step = 0; step < 2 * seconds; step++) {
        isRejecting = step % 2 === 0;
        await countWarnings(500, 100);
      }
      expect(warn).toHaveBeenCalledTimes(warnings);
    },
  );

  it("a process that only waits for a holder prints nothing of two rejections of 300 ms", async () => {
    await new Redlock(nodes).acquire("a", { ttlMs: 60_000 });
    for (let step = 0; step < 100; step++) {
      isRejecting = step % 80 < 3;
      await redlock.tryAcquire("a");
      await vi.advanceTimersByTimeAsync(100);
    }
    expect(warn).not.toHaveBeenCalled();
  });

  it("nothing is printed of a server that rejects locks for 300 ms from time to time", async () => {
    for (let failover = 0; failover < 3; failover++) {
      isRejecting = true;
      await countWarnings(300, 50);
      isRejecting = false;
      await countWarnings(10_000, 2_000);
    }
    expect(warn).not.toHaveBeenCalled();
  });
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

it("a candidate of a CounterElection learns within 2 s that its server is down, and again each minute", async () => {
  nodes[0]?.hang();
  const election = new CounterElection(nodes[0] as MemoryNode, "jobs");
  const shutdown = new AbortController();
  const running = election.run(() => {}, { signal: shutdown.signal });
  await vi.advanceTimersByTimeAsync(2_000);
  expect(warn.mock.calls.map(([line]) => String(line))).toEqual([
    expect.stringMatching(/redis-a gives no usable answer .no answer within 1000 ms.*"error"/),
  ]);
  await vi.advanceTimersByTimeAsync(58_000);
  expect(warn).toHaveBeenCalledTimes(1);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(warn).toHaveBeenCalledTimes(2);
  shutdown.abort();
  await vi.advanceTimersByTimeAsync(2_000);
  await running;
});

it("a CounterElection warns only of the first of several short failures", async () => {
  const node = nodes[0] as MemoryNode;
  const election = new CounterElection(node, "jobs", { termMs: 2_000, retryPeriodMs: 100 });
  const shutdown = new AbortController();
  const running = election.run(({ signal }) => signal.throwIfAborted(), {
    signal: shutdown.signal,
  });
  for (let failover = 0; failover < 3; failover++) {
    node.kill();
    await vi.advanceTimersByTimeAsync(300);
    node.restart({ persistence: "all" });
    await vi.advanceTimersByTimeAsync(70_000);
  }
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
  const refusal = waiter.acquire("a", { waitMs: 10_000 }).catch((error) => error.code);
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
  storeNodeList(nodes);
  nodes[1]?.hang();
  await redlock.using("a", () => {});
  await vi.advanceTimersByTimeAsync(510);
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/redis-b .*no answer within 500 ms/)]]);
});
