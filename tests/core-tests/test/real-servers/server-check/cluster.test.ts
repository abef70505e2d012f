import { pollUntil, type RealServer } from "@redlatch/test-servers";
import { describe, it } from "vitest";
import { untilReplicated } from "../../adapters/masters.ts";
import {
  drivers,
  readId,
  startMasters,
  startWithReplica,
  startWithSpare,
  untilReplaced,
} from "./clusters.ts";
import { listLockWrites, startMonitor } from "./monitor.ts";
import { ask, expectPause, fillMemory, untilMaster, useLock } from "./setup.ts";

// Of two masters, the first has the slots of the tags `b` and `c`, and the second has that of `a`.

async function addShard(shard: RealServer, masters: readonly RealServer[]): Promise<void> {
  await shard.command("CLUSTER", "RESET", "HARD");
  for (const { host, port } of masters) await shard.command("CLUSTER", "MEET", host, `${port}`);
  const all = [shard, ...masters];
  const ids = await Promise.all(all.map(readId));
  for (const server of all)
    await pollUntil("the server knows all others", async () => {
      const known = String(await server.command("CLUSTER", "NODES"));
      const info = String(await server.command("CLUSTER", "INFO"));
      return ids.every((id) => known.includes(id)) && info.includes("cluster_state:ok");
    });
}

/** Moves the empty slot of the tag `b`. */
async function moveSlot(source: RealServer, target: RealServer): Promise<void> {
  const slot = String(await source.command("CLUSTER", "KEYSLOT", "{b}"));
  const targetId = await readId(target);
  await target.command("CLUSTER", "SETSLOT", slot, "IMPORTING", await readId(source));
  await source.command("CLUSTER", "SETSLOT", slot, "MIGRATING", targetId);
  for (const server of [target, source])
    await server.command("CLUSTER", "SETSLOT", slot, "NODE", targetId);
}

describe.concurrent.each(drivers)("a Cluster over $driver", ({ open }) => {
  it("a mere reconnection to a master of a Cluster causes no pause", async (context) => {
    const masters = await startMasters(context);
    const redlock = await open(context, masters);
    await useLock(redlock, "{a}earlier");
    await useLock(redlock, "{b}earlier");
    await masters[0].command("CLIENT", "KILL", "TYPE", "normal");
    context.expect(await ask(redlock, "{b}1")).toBe("granted");
    context.expect(await ask(redlock, "{a}1")).toBe("granted");
  });

  it("after a master of a Cluster has restarted, only its slots pause", async (context) => {
    const masters = await startMasters(context);
    const redlock = await open(context, masters);
    await useLock(redlock, "{a}earlier");
    const usedMs = await useLock(redlock, "{b}earlier");
    await masters[0].restart();
    await expectPause(context, redlock, { server: masters[0], usedMs, resource: "{b}1" });
    context.expect(await ask(redlock, "{a}1")).toBe("granted");
  });

  it.for([
    { event: "a crash", crashes: true },
    { event: "CLUSTER FAILOVER", crashes: false },
  ])(
    "when a replica takes over after $event, only its slots pause, and only in processes that ran before",
    async ({ crashes }, context) => {
      const { masters, replica } = await startWithReplica(context);
      const redlock = await open(context, masters);
      await useLock(redlock, "{a}earlier");
      const usedMs = await useLock(redlock, "{b}earlier");
      if (crashes) await masters[0].kill();
      await replica.command("CLUSTER", "FAILOVER", ...(crashes ? ["TAKEOVER"] : []));
      await untilMaster(replica);
      await untilReplaced(masters[0], crashes ? [masters[1]] : masters);
      await expectPause(context, redlock, { server: replica, usedMs, resource: "{b}1" });
      context.expect(await ask(redlock, "{a}1")).toBe("granted");
      const later = await open(context, [replica]);
      context.expect(await ask(later, "{b}2")).toBe("granted");
      context.expect(await ask(later, "{a}2")).toBe("granted");
    },
  );

  it("a failover before the start of a process causes no pause, even if it first uses a master without a replica", async (context) => {
    const { masters, replica } = await startWithReplica(context);
    await replica.command("CLUSTER", "FAILOVER");
    await untilReplaced(masters[0], [...masters, replica]);
    const redlock = await open(context, masters);
    context.expect(await ask(redlock, "{a}1")).toBe("granted");
    // While a command is unanswered, this master could look like the one that was replaced.
    await redlock.inspect("{a}1");
    context.expect(await ask(redlock, "{b}1")).toBe("granted");
  });

  it("with minReplicas, the slots of a master pause after a failover, and again after the way back", async (context) => {
    const { masters, replica } = await startWithReplica(context);
    const redlock = await open(context, masters, { minReplicas: 1, timeoutMs: 5_000 });
    for (const [from, to] of [
      [masters[0], replica],
      [replica, masters[0]],
    ] as const) {
      await untilKnownAsReplica(to, [...masters, replica]);
      const usedMs = performance.now();
      await redlock.acquire(`{c}${to.port}`, { ttlMs: 2_000, waitMs: 30_000 });
      await untilReplicated(from, to);
      await to.command("CLUSTER", "FAILOVER");
      await untilReplaced(from, [...masters, replica]);
      await expectPause(context, redlock, { server: to, usedMs, resource: `{b}${to.port}` });
    }
  });

  it("a slot that moves to another master or to a new shard causes no pause", async (context) => {
    const { masters, spare } = await startWithSpare(context);
    const redlock = await open(context, masters);
    await addShard(spare, masters);
    for (const [source, target] of [masters, [masters[1], spare]] as const) {
      await useLock(redlock, "{a}earlier");
      await useLock(redlock, "{c}earlier");
      await moveSlot(source, target);
      const lease = await redlock.tryAcquire("{b}1");
      context.expect(await target.command("GET", "lock:{b}1")).toBe(lease?.token);
      await lease?.release();
    }
  });

  it("one full shard grants no lock, also in a slot that has moved there, and the others go on", async (context) => {
    const [source, full] = await startMasters(context);
    await fillMemory(full, "volatile-ttl", { tag: "a" });
    const monitor = await startMonitor(context, full);
    const redlock = await open(context, [source, full]);
    await useLock(redlock, "{b}earlier");
    await moveSlot(source, full);
    context.expect(await ask(redlock, "{b}1")).toBe("full");
    context.expect(await ask(redlock, "{a}1")).toBe("full");
    context.expect(await ask(redlock, "{c}1")).toBe("granted");
    context.expect(listLockWrites(await monitor.take())).toEqual([]);
  });
});

/** Servers ignore the `CLUSTER FAILOVER` of a former master until gossip has told them that it is a replica now. */
async function untilKnownAsReplica(
  replica: RealServer,
  servers: readonly RealServer[],
): Promise<void> {
  const entry = new RegExp(`^${await readId(replica)} \\S+ \\S*slave`, "m");
  for (const server of servers)
    await pollUntil("the server knows the replica", async () =>
      entry.test(String(await server.command("CLUSTER", "NODES"))),
    );
}
