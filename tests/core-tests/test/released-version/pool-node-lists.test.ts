import { type RealServer, startSentinel, startServers } from "@redlatch/test-servers";
import { beforeAll, beforeEach, expect, it, onTestFinished } from "vitest";
import { useBuilds } from "./build.ts";
import type { PoolCommands } from "./programs/pool-participant.ts";
import type { Version } from "./releases.ts";
import { startParticipant } from "./start-participant.ts";

const OPTIONS = { onNodeListMismatch: "refuse", ttlMs: 120_000, nodeTimeoutMs: 10_000 } as const;
const PLACEHOLDERS = "node-redis-1\nnode-redis-2\nnode-redis-3";
/** Two lists that share one server. Server 0 is reached through a sentinel, the others through pools. */
const OURS = [0, 1, 2];
const THEIRS = [2, 3, 4];

const builds = useBuilds();
let servers: RealServer[];
let urls: string[];

beforeAll(async () => {
  const [watched, pool] = await Promise.all([startSentinel(), startServers(4)]);
  servers = [watched.servers[0], ...pool.servers];
  urls = [`sentinel://127.0.0.1:${watched.sentinel.port}`, ...pool.servers.map(({ url }) => url)];
  return () => Promise.all([watched.stop(), pool.stop()]);
});

beforeEach(async () => {
  for (const server of servers) await server.flush();
});

function start(version: Version, indexes: number[]) {
  const { ask, end } = startParticipant<PoolCommands>(builds.program(version, "pool-participant"), {
    urls: indexes.map((index) => urls[index]!),
    options: OPTIONS,
  });
  onTestFinished(end);
  return { tryAcquire: (name: string) => ask("tryAcquire", name) };
}

async function expectList(indexes: number[], list: string) {
  for (const index of indexes) {
    const read = () => servers[index]!.command("GET", "node-list:lock:");
    await expect.poll(read).toBe(list);
  }
}

const addresses = () =>
  OURS.map((index) => `127.0.0.1:${servers[index]!.port}`)
    .sort()
    .join("\n");

it("the placeholders of the release added-semaphores become addresses, and both versions go on excluding each other", async () => {
  expect(await start("added-semaphores", OURS).tryAcquire("old")).toBe(true);
  await expectList(OURS, PLACEHOLDERS);
  await expect(start("current", THEIRS).tryAcquire("old")).rejects.toThrow("other clients use");

  const current = start("current", OURS);
  expect([await current.tryAcquire("old"), await current.tryAcquire("new")]).toEqual([false, true]);
  await expectList(OURS, addresses());

  const old = start("added-semaphores", OURS);
  expect([await old.tryAcquire("new"), await old.tryAcquire("free")]).toEqual([false, true]);
  await expectList(OURS, addresses());
});

it("of two lists that the release added-semaphores took for the same, the second to be upgraded is refused", async () => {
  for (const indexes of [OURS, THEIRS]) {
    expect(await start("added-semaphores", indexes).tryAcquire("held twice")).toBe(true);
    await expectList(indexes, PLACEHOLDERS);
  }
  expect(await start("current", OURS).tryAcquire("new")).toBe(true);
  await expectList(OURS, addresses());
  await expect(start("current", THEIRS).tryAcquire("new")).rejects.toThrow("other clients use");
});
