import { setTimeout as sleep } from "node:timers/promises";
import { type ServerPool, startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { afterEach, beforeEach, expect, it } from "vitest";
import Redlock, { ExecutionError, ResourceLockedError } from "../src/index.ts";

// What goes wrong with redlock 5 itself: calls that never return, and locks that are lost in silence.

let pool: ServerPool;
let clients: Redis[];
beforeEach(async () => {
  pool = await startServers(3);
  clients = pool.servers.map(({ url }) => new Redis(url));
  for (const client of clients) client.on("error", () => {});
  await Promise.all(clients.map((client) => client.ping()));
});
afterEach(async () => {
  for (const client of clients) client.disconnect();
  await pool.stop();
});

/** How long a call takes until it rejects, and its error. */
async function rejection(call: Promise<unknown>): Promise<{ error: unknown; tookMs: number }> {
  const startedMs = performance.now();
  const error = await call.then(
    () => undefined,
    (thrown) => thrown,
  );
  return { error, tookMs: performance.now() - startedMs };
}

it("each attempt ends with its TTL if a majority hangs", async () => {
  await Promise.all(pool.servers.slice(0, 2).map((server) => server.hang()));
  const { error, tookMs } = await rejection(
    new Redlock(clients, { retryCount: 1 }).acquire(["a"], 500),
  );
  expect(error).toBeInstanceOf(ExecutionError);
  expect(error).not.toBeInstanceOf(ResourceLockedError);
  const [stats] = await Promise.all((error as ExecutionError).attempts);
  expect(stats?.votesAgainst.get(clients[0]!)?.message).toContain("no answer");
  expect(tookMs).toBeLessThan(9_000);
});

it("an acquisition on two servers ends if one of them refuses", async () => {
  const two = clients.slice(0, 2);
  await two[0]!.set("a", "somebody else");
  const { error, tookMs } = await rejection(new Redlock(two).acquire(["a"], 10_000));
  expect(error).toBeInstanceOf(ResourceLockedError);
  expect(tookMs).toBeLessThan(8_000);
  // What the attempts had set on the other server is gone before the call rejects.
  expect(await two[1]!.get("a")).toBeNull();
});

it("a minority that hangs delays nothing", async () => {
  await pool.servers[0]!.hang();
  const redlock = new Redlock(clients);
  const failures: Error[] = [];
  redlock.on("error", (error) => failures.push(error));
  // Waiting for that server would take seconds each time. Other delays, on a busy machine, do not always occur.
  const tookMs: number[] = [];
  for (let cycle = 0; cycle < 5; cycle++) {
    const startedMs = performance.now();
    const lock = await redlock.acquire(["a"], 3_000);
    await lock.release();
    tookMs.push(performance.now() - startedMs);
  }
  expect(Math.min(...tookMs)).toBeLessThan(900);
  await expect.poll(() => failures.length).toBeGreaterThan(0);
});

it("a refusal does not wait for a minority that hangs", async () => {
  await Promise.all(clients.slice(1).map((client) => client.set("a", "somebody else")));
  await pool.servers[0]!.hang();
  const redlock = new Redlock(clients, { retryCount: 0 });
  const tookMs: number[] = [];
  for (let call = 0; call < 3; call++) {
    const refusal = await rejection(redlock.acquire(["a"], 10_000));
    expect(refusal.error).toBeInstanceOf(ResourceLockedError);
    tookMs.push(refusal.tookMs);
  }
  expect(Math.min(...tookMs)).toBeLessThan(900);
});

it("the signal of `using` aborts at the deadline if the servers are gone", async () => {
  const redlock = new Redlock(clients, { automaticExtensionThreshold: 100, retryCount: 0 });
  let lostAfterMs = Infinity;
  const using = redlock.using(["a"], 1_000, async (signal) => {
    await Promise.all(pool.servers.map((server) => server.hang()));
    const startedMs = performance.now();
    await expect.poll(() => signal.aborted).toBe(true);
    expect(signal.error).toBeInstanceOf(ExecutionError);
    expect(signal.error?.cause).toMatchObject({ cause: { code: "QUORUM_UNREACHABLE" } });
    lostAfterMs = performance.now() - startedMs;
  });
  await expect(using).rejects.toThrow(ExecutionError);
  expect(lostAfterMs).toBeLessThan(3_000);
});

it("a lock is acquired again at once after an operator has deleted its key", async () => {
  const redlock = new Redlock(clients, { retryCount: 0 });
  const first = await redlock.acquire(["a"], 30_000);
  await Promise.all(clients.map((client) => client.del("a")));
  const second = await redlock.acquire(["a"], 30_000);
  expect(second.value).not.toBe(first.value);
  await expect(first.release()).rejects.toThrow(ExecutionError);
  // A third server may still answer to the first lock.
  const values = await Promise.all(clients.map((client) => client.get("a")));
  expect(values.filter((value) => value === second.value).length).toBeGreaterThan(1);
});

it("a very long duration causes few commands", async () => {
  const redlock = new Redlock([clients[0]!]);
  const commands = async () => {
    const info = String(await pool.servers[0]!.command("INFO", "stats"));
    return Number(/total_commands_processed:(\d+)/.exec(info)?.[1]);
  };
  const sent = await redlock.using(["a"], 2 ** 34, async () => {
    const before = await commands();
    await sleep(500);
    return (await commands()) - before;
  });
  expect(sent).toBeLessThan(10);
});
