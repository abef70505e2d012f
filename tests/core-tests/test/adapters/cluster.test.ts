import { Redlock } from "@redlatch/core";
import { pollUntil, type RealServer, replicate, startCluster } from "@redlatch/test-servers";
import { beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { type ClientKind, directly, kindsWith } from "./client-kinds.ts";
import { send } from "./clients.ts";

const INCREMENT = "return redis.call('INCR', KEYS[1])";

/** A Cluster with one shard, and one with two. The first master of each has a replica. */
let clusters: { masters: readonly RealServer[]; all: readonly RealServer[] }[];

beforeAll(async () => {
  // No failover: a test hangs a master, which may take long on a busy machine.
  const args = ["--cluster-node-timeout", "60000", "--cluster-replica-no-failover", "yes"];
  const pools = await Promise.all([1, 2, 1, 1].map((shards) => startCluster(shards, { args })));
  clusters = await Promise.all(
    [0, 1].map(async (index) => {
      const [masters, replica] = [pools[index]!.servers, pools[index + 2]!.servers[0]!];
      await replicate(replica, masters[0]!, masters);
      return { masters, all: [...masters, replica] };
    }),
  );
  return () => Promise.all(pools.map((pool) => pool.stop()));
});

async function connect({ open }: ClientKind, shards = 2) {
  const cluster = clusters[shards - 1]!;
  const master = cluster.masters[0]!;
  const client = open(directly(master));
  onTestFinished(client.close);
  const node = client.createNode();
  await client.ready;
  // The tag `b` is in a slot of the first master.
  return { ...cluster, node, master, key: `{b}${crypto.randomUUID()}` };
}

describe.each(kindsWith("cluster"))("$kind", (kind) => {
  it("a CROSSSLOT error is passed on", async () => {
    const { node } = await connect(kind);
    await expect(send(node, ["EVAL", INCREMENT, "2", "a", "b"])).rejects.toThrow("CROSSSLOT");
  });

  it("a subscription gets what any master publishes, even after its connection was lost", async () => {
    const { node, masters, all } = await connect(kind);
    const askAll = async (...command: [string, ...string[]]) =>
      (await Promise.all(all.map((server) => server.command(...command)))).flat();
    const countChannels = async () => (await askAll("PUBSUB", "CHANNELS")).length;
    const heard = vi.fn();
    const end = await node.subscribe?.("lock:a", heard);
    for (const master of masters) {
      await askAll("CLIENT", "KILL", "TYPE", "pubsub");
      // Until then, messages of the lost connection may still be heard.
      await pollUntil("a new subscription", countChannels);
      heard.mockClear();
      await expect
        .poll(() => master.command("PUBLISH", "lock:a", "").then(() => heard))
        .toHaveBeenCalled();
    }
    await end?.();
    await expect.poll(countChannels).toBe(0);
  });

  it.each([2, 1])(
    "tryUsing runs if a master of a Cluster with %i shards and a replica closes its connections",
    async (shards) => {
      const { node, master, key } = await connect(kind, shards);
      const options = {
        nodeTimeoutMs: 5_000,
        ttlMs: 60_000,
        onNodeListMismatch: "ignore",
      } as const;
      const redlock = new Redlock([node], options);
      await redlock.using(key, () => {});
      // The pause keeps the acquisition unanswered until its connection is closed.
      await master.command("CLIENT", "PAUSE", "30000", "WRITE");
      const call = redlock.tryUsing(key, () => "done");
      await expect.poll(() => master.command("INFO", "clients")).toMatch(/blocked_clients:[1-9]/);
      // Only the lock's own master closes, as a second loss would fail the call.
      await master.command("CLIENT", "KILL", "TYPE", "normal");
      await master.command("CLIENT", "UNPAUSE");
      expect(await call).toEqual({ ran: true, value: "done" });
      // Its repeated undo would be taken for the acquisition of the next test.
      await redlock.close();
    },
  );
});
