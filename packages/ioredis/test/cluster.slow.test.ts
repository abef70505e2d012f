import { once } from "node:events";
import { Redlock } from "@redlatch/core";
import {
  freePort,
  outcome,
  pollUntil,
  type RealServer,
  replicate,
  type ServerPool,
  startCluster,
  tcpProxy,
} from "@redlatch/test-servers";
import type { ClusterOptions } from "ioredis";
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import { ioredisNode } from "../src/index.ts";
import { closing, drivers, getLockDriver, send } from "./drivers.ts";

const INCREMENT = "return redis.call('INCR', KEYS[1])";
const LOOK = "return redis.call('GET', KEYS[1]) or ''";
const WHO = "return KEYS[1]";
/** Enough to fall on every master. */
const KEYS = Array.from({ length: 30 }, (_, index) => `lock:${index}`);

const pools: ServerPool[] = [];
let masters: readonly RealServer[];
let replicas: readonly RealServer[];
let lookSha: string;

beforeAll(async () => {
  // No failover: a test hangs all masters, which may take long on a busy machine.
  const args = ["--cluster-node-timeout", "60000", "--cluster-replica-no-failover", "yes"];
  pools.push(...(await Promise.all([startCluster(3, { args }), startCluster(3, { args })])));
  [masters, replicas] = pools.map((pool) => pool.servers) as [RealServer[], RealServer[]];
  await Promise.all(replicas.map((replica, index) => replicate(replica, masters[index]!, masters)));
});
afterAll(() => Promise.all(pools.map((pool) => pool.stop())));
beforeEach(async () => {
  for (const server of masters) {
    await server.flush();
    lookSha = String(await server.command("SCRIPT", "LOAD", LOOK));
  }
  for (const server of [...masters, ...replicas]) await server.command("CONFIG", "RESETSTAT");
});

async function statistics(servers: readonly RealServer[], section: string): Promise<string> {
  const sections = await Promise.all(servers.map((server) => server.command("INFO", section)));
  return sections.join("\n");
}

describe.each(drivers)("a Cluster of $driver", ({ Cluster }) => {
  const make = (options: Omit<ClusterOptions, "redisOptions"> = {}) => {
    const { host, port } = masters[0]!;
    const client = closing(new Cluster([{ host, port }], options));
    return { client, node: ioredisNode(client) };
  };

  it.each([{ lazyConnect: false }, { lazyConnect: true }])(
    "a command waits for the Cluster's first ready: %o",
    async (options) => {
      const { client, node } = make(options);
      expect(node.name).toBe(`cluster:127.0.0.1:${masters[0]!.port}`);
      expect(client.status).toBe(options.lazyConnect ? "wait" : "connecting");
      expect(await send(node, ["SET", "a", "1"])).toBe("OK");
    },
  );

  it.each([{}, { enableAutoPipelining: true }, { keyPrefix: "app:" }])(
    "each command goes to the master of its key, without redirections: %o",
    async (options) => {
      const { node } = make(options);
      for (const key of KEYS) {
        expect(await send(node, ["EVAL", INCREMENT, "1", key])).toBe(1);
        expect(await send(node, ["EVALSHA", lookSha, "1", key])).toBe("1");
        expect(await send(node, ["GET", key])).toBe("1");
        expect(await send(node, ["DEL", key])).toBe(1);
      }
      expect(await statistics(masters, "errorstats")).not.toContain("MOVED");
      for (const master of masters) {
        expect(await statistics([master], "commandstats")).toContain("cmdstat_evalsha");
      }
    },
  );

  it("keys get the client's keyPrefix", async () => {
    const { node } = make({ keyPrefix: "{app}:" });
    expect(await send(node, ["EVAL", "return KEYS[2]", "2", "a", "b"])).toBe("{app}:b");
  });

  it.each(["app:", "{app}:", "app{", "{app:", "app{}:", "}ü{x"])(
    "a lock's other keys are in its slot with the keyPrefix %s",
    async (keyPrefix) => {
      const { node } = make({ keyPrefix });
      const slot = (key: string) => masters[0]!.command("CLUSTER", "KEYSLOT", keyPrefix + key);
      for (const lockKey of ["a", "{a}b", "}a", "a}", "{a", "{}", "ü%"])
        for (const key of [`fence-4b6a:${lockKey}`, `${lockKey}:line{${lockKey}}`])
          expect(await slot(node.colocate!(key, lockKey)), key).toBe(await slot(lockKey));
      const redlock = new Redlock([node], { fencing: true, ttlMs: 60_000, nodeTimeoutMs: 10_000 });
      expect(await redlock.using("a", (lease) => lease.fencingToken)).toBeGreaterThan(0);
      await redlock.close();
    },
  );

  it("with minReplicas and a keyPrefix, a script goes to the master of the prefixed key", async () => {
    const { client } = make({ keyPrefix: "app:" });
    const node = ioredisNode(client, { minReplicas: 1, timeoutMs: 30_000 });
    const replies = await Promise.all(KEYS.map((key) => send(node, ["EVAL", WHO, "1", key])));
    expect(replies).toEqual(KEYS.map((key) => `app:${key}`));
    expect(await statistics(masters, "errorstats")).not.toContain("MOVED");
  });

  it("ioredis by itself would read from replicas (the trap)", async () => {
    const { client } = make({ scaleReads: "slave" });
    await once(client, "ready");
    for (const key of KEYS) await client.get(key);
    expect(await statistics(replicas, "commandstats")).toContain("cmdstat_get:");
  });

  it.each([
    { scaleReads: "slave" as const },
    { scaleReads: "all" as const },
    { scaleReads: (nodes: unknown[]) => nodes.at(-1) as never },
    { scaleReads: "slave" as const, enableAutoPipelining: true },
  ])("a replica is never asked: %o", async (options) => {
    const { node } = make(options);
    for (const key of KEYS) {
      await send(node, ["GET", key]);
      await send(node, ["get", key]);
      await send(node, ["EVAL", LOOK, "1", key]);
      await send(node, ["EVALSHA", lookSha, "1", key]);
    }
    expect(await statistics(replicas, "commandstats")).not.toMatch(/cmdstat_(get|eval|evalsha):/);
  });

  it("messages about locks do not reach the user's listener", async () => {
    const { client, node } = make();
    const [ours, theirs] = [vi.fn(), vi.fn()];
    client.on("message", theirs);
    await client.subscribe("orders");
    await node.subscribe?.("lock:a", ours);
    for (const channel of ["lock:a", "orders"]) await masters[0]!.command("PUBLISH", channel, "");
    await pollUntil("both messages", () => ours.mock.calls.length && theirs.mock.calls.length);
    expect(theirs.mock.calls).toEqual([["orders", ""]]);
  });

  it("a command rejects with the cause if no start-up node answers, and nothing is printed", async () => {
    const printed = vi.spyOn(console, "error").mockImplementation(() => {});
    const port = await freePort();
    const client = closing(new Cluster([{ host: "127.0.0.1", port }]));
    const error = await outcome(send(ioredisNode(client), ["SET", "a", "1"]), 5_000);
    expect(error).toMatchObject({
      message: expect.stringContaining(`not connected to cluster:127.0.0.1:${port}: `),
      cause: { message: expect.stringContaining("Failed to refresh slots cache") },
    });
    expect(printed).not.toHaveBeenCalled();
    printed.mockRestore();
  });

  it("the error names the address that cannot be reached if a Cluster behind NAT has no natMap", async () => {
    await using behindNat = await startCluster(1);
    const server = behindNat.servers[0] as RealServer;
    const port = await freePort();
    await server.command("CONFIG", "SET", "cluster-announce-port", String(port));
    const client = closing(new Cluster([{ host: server.host, port: server.port }]));
    const error = await outcome(send(ioredisNode(client), ["SET", "a", "1"]), 10_000);
    expect(error).toMatchObject({ message: expect.stringContaining(`127.0.0.1:${port}`) });
  });

  it("a command works after a start-up node's name has left DNS, with the password in its URL and with natMap", async () => {
    await using other = await startCluster(1, { password: "secret" });
    const server = other.servers[0]!;
    await using proxy = await tcpProxy(server);
    let isInDns = true;
    const client = closing(
      new Cluster([`redis://:secret@seed.invalid:${proxy.port}`], {
        dnsLookup: (_, callback) =>
          isInDns ? callback(null, "127.0.0.1") : callback(new Error("ENOTFOUND"), ""),
        natMap: {
          [`127.0.0.1:${server.port}`]: { host: "127.0.0.1", port: proxy.port },
          // An address that is mapped twice would lead nowhere.
          [`127.0.0.1:${proxy.port}`]: { host: "127.0.0.1", port: await freePort() },
        },
      }),
    );
    await client.set("a", "1");
    isInDns = false;
    const node = ioredisNode(client);
    expect(await send(node, ["GET", "a"])).toBe("1");
    // The user's connection has not stood in.
    expect(node.atMostOnce).toBe(true);
  });

  it("a lock finds its master while the slots have an address that natMap has not translated yet", async () => {
    await using other = await startCluster(1);
    const server = other.servers[0]!;
    await using proxy = await tcpProxy(server);
    const announced = `127.0.0.1:${server.port}`;
    const mapped = { host: "127.0.0.1", port: proxy.port };
    const client = closing(new Cluster([mapped], { natMap: { [announced]: mapped } }));
    const lockClient = await getLockDriver(client);
    // ioredis 5 does this for the slot of a MOVED.
    lockClient.slots.fill([announced]);
    await using redlock = new Redlock([ioredisNode(client)]);
    expect(await redlock.tryUsing("a", () => 1)).toEqual({ ran: true, value: 1 });
  });

  it("a command fails fast after the Cluster was disconnected", async () => {
    const { client, node } = make();
    await send(node, ["SET", "a", "1"]);
    client.disconnect();
    await once(client, "end");
    expect(await outcome(send(node, ["GET", "a"]), 20)).toMatchObject({
      message: expect.stringContaining("not connected"),
    });
  });

  it("a command rejects with the signal's reason if it aborts before the first ready", async () => {
    const { client, node } = make();
    const controller = new AbortController();
    const sent = outcome(send(node, ["SET", "a", "1"], controller.signal));
    const reason = new Error("no more");
    controller.abort(reason);
    expect(await sent).toBe(reason);
    await vi.waitUntil(() => client.status === "ready", { timeout: 10_000 });
    expect(await send(node, ["GET", "a"])).toBeNull();
  });

  it("a command in flight rejects at once when its master's connection drops", async () => {
    const client = closing(new Cluster([{ host: "127.0.0.1", port: masters[0]!.port }]));
    const lockClient = await getLockDriver(client);
    const node = ioredisNode(client);
    await send(node, ["EVAL", INCREMENT, "1", "n"]);
    for (const master of masters) await master.hang();
    try {
      const sent = outcome(send(node, ["EVAL", INCREMENT, "1", "n"]));
      await new Promise((resolve) => setTimeout(resolve, 30));
      for (const connection of lockClient.nodes("master")) connection.stream?.destroy();
      expect(await sent).toMatchObject({ message: "Connection is closed." });
    } finally {
      for (const master of masters) await master.resume();
    }
    await vi.waitFor(async () => expect(await send(node, ["GET", "n"])).toMatch(/^[12]$/), 10_000);
  });
});
