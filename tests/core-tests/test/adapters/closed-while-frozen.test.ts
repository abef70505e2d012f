import { ioredisNode } from "@redlatch/ioredis";
import { nodeRedisNode } from "@redlatch/redis";
import { replicate, restServer, startCluster, tcpProxy } from "@redlatch/test-servers";
import { upstashNode } from "@redlatch/upstash";
import { Redis as Upstash } from "@upstash/redis";
import { describe, expect, it, onTestFinished } from "vitest";
import * as ioredis from "../../../../packages/ioredis/test/drivers.ts";
import * as redis from "../../../../packages/redis/test/drivers.ts";
import { clientsAndPools, startServer } from "./clients.ts";
import { lockOver } from "./masters.ts";

const RAN = { ran: true, value: "done" };

describe.each(clientsAndPools)("$driver", ({ connect }) => {
  it("tryUsing runs if its connection was closed and the process has not noticed yet", async () => {
    await using proxy = await tcpProxy(await startServer());
    const redlock = lockOver(connect(proxy.url));
    await redlock.using("a", () => {});
    for (let thaw = 0; thaw < 3; thaw++) {
      proxy.cut();
      expect(await redlock.tryUsing("a", () => "done")).toEqual(RAN);
    }
  });

  it("tryUsing runs if the server has set its key and then closed the connection", async () => {
    await using proxy = await tcpProxy(await startServer());
    const redlock = lockOver(connect(proxy.url), { onNodeListMismatch: "ignore" });
    // Nothing is released, so the server has to be sent the script of the undo.
    await redlock.tryAcquire("other");
    proxy.dropReplies(1);
    expect(await redlock.tryUsing("a", () => "done")).toEqual(RAN);
  });
});

it("tryUsing runs over HTTP if the connection was closed before the answer", async () => {
  const rest = await restServer(await startServer());
  onTestFinished(() => rest.stop());
  const node = upstashNode(new Upstash({ url: rest.url, token: rest.token }));
  const redlock = lockOver(node, { onNodeListMismatch: "ignore" });
  await redlock.tryAcquire("other");
  rest.dropReplies(1);
  expect(await redlock.tryUsing("a", () => "done")).toEqual(RAN);
});

it.each([2, 1])(
  "tryUsing runs if a master of a Cluster with %i shards and a replica closes its connections",
  async (shards) => {
    await using cluster = await startCluster(shards);
    await using spare = await startCluster(1);
    const { servers } = cluster;
    await replicate(spare.servers[0]!, servers[0]!, servers);
    const nodes = [
      ...ioredis.drivers.map(({ Cluster }) =>
        ioredisNode(ioredis.closing(new Cluster([...servers]))),
      ),
      ...redis.drivers.map(({ createCluster }) => {
        const client = redis.closing(
          createCluster({ rootNodes: servers.map(({ url }) => ({ url })) }),
        );
        client.connect().catch(() => {});
        return nodeRedisNode(client);
      }),
    ];
    // Only the lock's own master closes, as a second loss would fail the call. The tag `b` is in one of its slots.
    const [master, name] = [servers[0]!, "{b}"];
    for (const node of nodes) {
      const redlock = lockOver(node);
      await redlock.using(name, () => {});
      // The pause keeps the acquisition unanswered until its connection is closed.
      await master.command("CLIENT", "PAUSE", "30000", "WRITE");
      const call = redlock.tryUsing(name, () => "done");
      await expect.poll(() => master.command("INFO", "clients")).toMatch(/blocked_clients:[1-9]/);
      await master.command("CLIENT", "KILL", "TYPE", "normal");
      await master.command("CLIENT", "UNPAUSE");
      expect(await call).toEqual(RAN);
      // Its repeated undo would be taken for the next acquisition.
      await redlock.close();
    }
  },
);
