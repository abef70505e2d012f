import { Redlock } from "@redlatch/core";
import { type IoredisClient, ioredisNode } from "@redlatch/ioredis";
import { startCluster, tcpProxy } from "@redlatch/test-servers";
import { Queue } from "bullmq";
import { Cluster } from "ioredis";
import { expect, it, onTestFinished, vi } from "vitest";

// BullMQ hands out its client behind a Proxy. For a Cluster, that Proxy's `duplicate` drops the adapter's options.

/** Takes a lock through the client of a queue, whose Cluster is behind a proxy. */
async function acquireThroughQueue() {
  const pool = await startCluster(1);
  onTestFinished(() => pool.stop());
  const server = pool.servers[0]!;
  const proxy = await tcpProxy(server);
  onTestFinished(() => proxy.stop());
  const address = { host: proxy.host, port: proxy.port };
  const cluster = new Cluster([address], { natMap: { [`127.0.0.1:${server.port}`]: address } });
  onTestFinished(() => cluster.disconnect());
  const queue = new Queue("{mail}", { connection: cluster });
  queue.on("error", () => {});
  onTestFinished(() => queue.close());
  await queue.waitUntilReady();

  const client = (await queue.getBackend().client) as unknown as IoredisClient;
  const redlock = new Redlock([ioredisNode(client)], { ttlMs: 60_000, nodeTimeoutMs: 10_000 });
  onTestFinished(() => redlock.close());
  const onLost = vi.fn();
  redlock.on("lost", onLost);
  redlock.on("nodeFailed", () => {});
  // Afterwards the server knows the scripts, so the next reply is that of a release that has run.
  await redlock.using("warm-up", () => {});
  return { server, proxy, onLost, lease: await redlock.acquire("job") };
}

it("a release through the Cluster of a BullMQ queue reports no loss if its connection is cut before the answer", async () => {
  const { server, proxy, onLost, lease } = await acquireThroughQueue();
  proxy.dropReplies(1);
  const outcome = await lease.release();
  expect(onLost).not.toHaveBeenCalled();
  expect(outcome).toBe("unreachable");
  expect(await server.command("EXISTS", "lock:job")).toBe(0);
});

it("a release through the Cluster of a BullMQ queue reports that its key was deleted", async () => {
  const { server, onLost, lease } = await acquireThroughQueue();
  await server.command("DEL", "lock:job");
  expect(await lease.release()).toBe("expired");
  expect(onLost).toHaveBeenCalledOnce();
});
