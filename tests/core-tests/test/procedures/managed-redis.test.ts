import { hostname } from "node:os";
import { fileURLToPath } from "node:url";
import type { Lease, Redlock } from "@redlatch/core";
import {
  editText,
  pollUntil,
  follow as replicate,
  startForwarder,
  tcpProxy,
} from "@redlatch/test-servers";
import type { Redis } from "ioredis";
import { expect, it, onTestFinished, vi } from "vitest";
import { cutReplicas, startPair, untilReplicated } from "../adapters/masters.ts";
import { runBlock } from "../docs/run-block.ts";
import { ContestedLock, TTL_MS } from "./contested-lock.ts";
import { readSection } from "./manual.ts";

const SECTION = readSection("start/safety.md", "A managed Redis with one replica");
const PRINTED_TTL_MS = Number(/ttlMs: ([\d_]+)/.exec(SECTION)?.[1]?.replaceAll("_", ""));
const TOO_FEW_REPLICAS = "0 of 1 replicas (minReplicas)";

type Edit = (code: string) => string;

const asPrinted: Edit = (code) => code;

const withMinReplicas: Edit = (code) => {
  const [, node = ""] = /write `(ioredisNode.+?)`/.exec(SECTION) ?? [];
  return editText(code, ["ioredisNode(redis)", node]);
};

let copies = 0;

/** Loads a new copy of the example, which has its own connections. */
async function startProcess(url: string, edit: Edit): Promise<Redlock> {
  vi.stubEnv("REDIS_URL", url);
  const { redis, redlock } = await runBlock<{ redis: Redis; redlock: Redlock }>(
    "docs/start/safety.md",
    "managed.ts",
    fileURLToPath(new URL(`../../.cache/docs/managed-${copies++}`, import.meta.url)),
    (code) => `${edit(code)}\nexport { redis };`,
  );
  onTestFinished(async () => {
    await redlock.close({ graceMs: 0 });
    redis.disconnect();
  });
  return redlock;
}

/** A master and its replica behind one address, and two processes. The first holds a lock that both servers have. */
async function startService(edit: Edit) {
  const { master, replica } = await startPair();
  const target = { host: master.host, port: master.port };
  const address = await startForwarder(target);
  onTestFinished(() => address.stop());
  const holderLink = await tcpProxy(address);
  onTestFinished(() => holderLink.stop());
  const holder = await startProcess(holderLink.url, edit);
  const rival = await startProcess(`redis://${address.host}:${address.port}`, edit);
  const lease = await holder.acquire("job");
  await untilReplicated(master, replica);

  async function failOver() {
    await master.kill();
    await replica.command("REPLICAOF", "NO", "ONE");
    target.port = replica.port;
  }
  return { master, replica, holder, holderLink, rival, lease, failOver };
}

/** Makes one attempt. Returns "granted", or the error's message. */
const attempt = (redlock: Redlock, resource: string): Promise<string> =>
  redlock.acquire(resource, { waitMs: 0 }).then(() => "granted", String);

async function expectExclusive(lease: Lease, rival: Redlock): Promise<void> {
  await pollUntil("the lease is extended", () => lease.extend().then(() => true));
  await expect.poll(() => attempt(rival, "job")).toContain(`${hostname()}:${process.pid}`);
  await lease.release();
  await rival.acquire("job");
}

it("the managed example keeps its lease through a failover, names the holder, and locks again afterwards", async () => {
  const { rival, lease, failOver } = await startService(asPrinted);
  await failOver();
  await expectExclusive(lease, rival);
});

it("the managed example admits a second holder of a lock that the replica had not received", async () => {
  expect(SECTION).toContain("the failover can admit a second holder");
  const { master, holder, holderLink, rival, failOver } = await startService(asPrinted);
  await cutReplicas(master);
  const first = await holder.acquire("late");
  // The rival is at the new master before the holder, which would put its key back.
  await holderLink.refuse();
  await failOver();
  const second = await rival.acquire("late");
  expect([first.isHeld(), second.isHeld()]).toEqual([true, true]);
});

it("the managed example with minReplicas grants nothing while the replica is missing, before and after a failover", async () => {
  const { master, replica, holder, rival, lease, failOver } = await startService(withMinReplicas);
  await cutReplicas(master);
  await expect.poll(() => attempt(holder, "late")).toContain(TOO_FEW_REPLICAS);
  await failOver();
  await expect.poll(() => attempt(rival, "late")).toContain(TOO_FEW_REPLICAS);
  await master.restart();
  await replicate(master, replica);
  await expectExclusive(lease, rival);
});

it("a lock of the managed example stays for the printed TTL if nobody releases it", async () => {
  const startMs = performance.now();
  const { master } = await startService(asPrinted);
  const leftMs = Number(await master.command("PTTL", "lock:job"));
  expect(leftMs).toBeLessThanOrEqual(PRINTED_TTL_MS);
  expect(leftMs).toBeGreaterThan(PRINTED_TTL_MS - (performance.now() - startMs));
});

it("the managed example gets no lock from a reader endpoint", async () => {
  const { replica } = await startPair();
  const redlock = await startProcess(replica.url, asPrinted);
  await expect.poll(() => attempt(redlock, "job")).toContain("READONLY");
});

/** In virtual time: whether a lease survives the printed failover, at whichever second of its TTL that begins. */
async function outlastsFailover(ttlMs: number): Promise<boolean> {
  const [, seconds] = /outlasts a failover of (\d+) s/.exec(SECTION)!;
  const [, followSeconds] = /can need (\d+) seconds to follow the address/.exec(
    readSection("operations.md", "A TTL that outlasts a failover"),
  )!;
  for (let beginMs = 999; beginMs < ttlMs / 3; beginMs += 1_000) {
    const lock = new ContestedLock({ ttlMs });
    const lease = await lock.hold({ autoExtend: true }, "A");
    const [server] = lock.servers("A");
    await lock.clock.advance(beginMs);
    server!.kill();
    await lock.clock.advance((Number(seconds) + Number(followSeconds)) * 1_000);
    server!.restart({ persistence: "all" });
    await lock.clock.advance(ttlMs);
    if (!lease.isHeld()) return false;
  }
  return true;
}

it("the TTL of the managed example outlasts the printed failover", async () => {
  expect(await outlastsFailover(PRINTED_TTL_MS)).toBe(true);
});

it("control: the default TTL does not outlast the printed failover", async () => {
  expect(await outlastsFailover(TTL_MS)).toBe(false);
});
