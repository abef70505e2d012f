import { Redlock } from "@redlatch/core";
import type { RealServer } from "@redlatch/test-servers";
import { expect, it } from "vitest";
import { startPair } from "../adapters/masters.ts";
import { follow, readPage, readSection } from "./manual.ts";

const STEPS = readSection("operations.md", "Servers");

const configure = (server: RealServer, setting: string, value: string) =>
  server.command("CONFIG", "SET", setting, value);

async function stopEviction(server: RealServer): Promise<void> {
  const [, policy = ""] = /Set `maxmemory-policy` to `(.+?)`/.exec(STEPS) ?? [];
  await configure(server, "maxmemory-policy", policy);
}

function startProcess(server: RealServer): Redlock {
  const send = (command: readonly string[]) => server.command(...(command as [string]));
  return new Redlock([{ name: "pair", send }], { ttlMs: 600_000, nodeTimeoutMs: 5_000 });
}

/** A master and its replica with a held lock. Both evict keys, as most managed services do by default. */
async function prepare() {
  const { master, replica } = await startPair();
  for (const server of [master, replica])
    await configure(server, "maxmemory-policy", "volatile-lru");
  const lease = await startProcess(master).acquire("job");
  await expect.poll(() => replica.command("GET", "lock:job")).toBe(lease.token);

  async function failOver() {
    await master.kill();
    await replica.command("REPLICAOF", "NO", "ONE");
  }

  /** The new master's memory is full for a moment. */
  async function countHoldersAfterFullMemory() {
    await configure(replica, "maxmemory", "1");
    await expect
      .poll(() => replica.command("SET", "cache", "value").catch(String))
      .toContain("OOM");
    await configure(replica, "maxmemory", "0");
    const leases = [lease, await startProcess(replica).tryAcquire("job")];
    return leases.filter((each) => each?.isHeld()).length;
  }
  return { master, replica, failOver, countHoldersAfterFullMemory };
}

it("a replica with the printed settings keeps a lock when it is the master and its memory is full", async () => {
  const { master, replica, failOver, countHoldersAfterFullMemory } = await prepare();
  await follow(STEPS, [
    ["Give each replica the settings and permissions", () => stopEviction(replica)],
    [
      "Use `CONFIG SET` instead of a restart, and also save the setting",
      () => stopEviction(master),
    ],
  ]);
  await failOver();
  expect(await countHoldersAfterFullMemory()).toBe(1);
});

it("control: if only the master has the printed settings, its replica admits a second holder after a failover", async () => {
  const { master, failOver, countHoldersAfterFullMemory } = await prepare();
  await stopEviction(master);
  await failOver();
  expect(await countHoldersAfterFullMemory()).toBe(2);
});

it("the pages on servers name min-replicas-to-write only to warn against it", () => {
  const paragraphs = ["operations.md", "start/safety.md"]
    .flatMap((page) => readPage(page).split("\n\n"))
    .filter((paragraph) => paragraph.includes("min-replicas-to-write"));
  expect(paragraphs).toEqual([
    expect.stringMatching(/^\*\*Do not use Redis' `min-replicas-to-write`/),
  ]);
  expect(paragraphs[0]?.match(/min-replicas-to-write/g)).toHaveLength(1);
});

it("with min-replicas-to-write, a master grants a lock that its replica has not acknowledged", async () => {
  const { master, replica } = await prepare();
  await configure(master, "min-replicas-max-lag", "60");
  await configure(master, "min-replicas-to-write", "1");
  await replica.hang();
  expect(await startProcess(master).tryAcquire("other")).not.toBeNull();
});

it("min-replicas-to-write stops all writes of a pair after a failover", async () => {
  const { replica, failOver } = await prepare();
  await configure(replica, "min-replicas-to-write", "1");
  await failOver();
  await expect(startProcess(replica).tryAcquire("other")).rejects.toThrow("NOREPLICAS");
  await expect(replica.command("SET", "customer", "data")).rejects.toThrow("NOREPLICAS");
});
