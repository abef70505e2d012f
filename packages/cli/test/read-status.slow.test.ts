import { defineNode, once, type RedisNode, Redlock } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { expect, it, onTestFinished, vi } from "vitest";
import type { Connection } from "../src/connection/connect.ts";
import type { Link } from "../src/connection/link.ts";
import { verdictText } from "../src/lock-status/describe-status.ts";
import { followPermits } from "../src/lock-status/follow-permits.ts";
import { listLocks } from "../src/lock-status/list-locks.ts";
import { readStatus } from "../src/lock-status/read-status.ts";

const connectTo = (node: RedisNode): Connection => ({
  redlock: new Redlock([node]),
  nodes: [node],
  links: [],
  source: "--nodes",
  settings: { keyPrefix: "lock:" },
  close: async () => {},
});

it("the time since when a lock is held is known even if this process was paused while it asked", async () => {
  const server = memoryNode();
  const node = defineNode("paused", (command, options) => {
    // Asks how long the fencing token is kept, after the lock was read.
    const untilMs = performance.now() + (command[0] === "PTTL" ? 1_500 : 0);
    while (performance.now() < untilMs);
    return server.send(command, options);
  });
  const connection = connectTo(node);
  await connection.redlock.acquire("job", { fencing: true, ttlMs: 60_000 });
  expect((await readStatus(connection, "job")).since).toBeInstanceOf(Date);
});

it("the time since when the work of once runs is known on a single server", async () => {
  const connection = connectTo(memoryNode());
  await once(connection.redlock, "job", { keepMs: 100 }, async () => {
    expect((await readStatus(connection, "once:job")).since).toBeInstanceOf(Date);
  });
});

it("a lock is not called a semaphore if the servers fail after their first answer", async () => {
  const server = memoryNode();
  const node = defineNode("failing", async (command, options) => {
    if (command.includes("lock:{job}#0")) throw new Error("down");
    return server.send(command, options);
  });
  const connection = connectTo(node);
  connection.redlock.on("nodeFailed", () => {});
  expect(verdictText(await readStatus(connection, "job"))).toContain("too few servers answered");
});

it("watch finds the first permits at once, others at its next search, and from then on at once", async () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const server = memoryNode();
  const connection = connectTo(server);
  const searchPermits = followPermits();
  const look = async () => (await searchPermits(connection, "api")).map(({ resource }) => resource);
  const hold = (permit: number) =>
    server.execute(["SET", `lock:{api}#${permit}`, "token", "PX", "600000"]);

  expect(await look()).toEqual([]);
  hold(19);
  hold(50);
  expect(await look()).toEqual(["{api}#19"]);
  vi.advanceTimersByTime(30_000);
  expect(await look()).toEqual(["{api}#19", "{api}#50"]);
  hold(99);
  expect(await look()).toEqual(["{api}#19", "{api}#50", "{api}#99"]);
});

it("list does not wait again for a server that has not answered its search", async () => {
  const node = defineNode("hung", () => new Promise(() => {}));
  const link = { node, address: { options: {} }, close: vi.fn() } as unknown as Link;
  const query = { pattern: "*", limit: 10, scheduledLimit: 10 };
  await listLocks({ ...connectTo(node), links: [link] }, query, new AbortController().signal);
  expect(link.close).toHaveBeenCalled();
});
