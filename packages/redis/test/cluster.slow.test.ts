import { once } from "node:events";
import { computeHashSlot } from "@redlatch/connection";
import {
  freePort,
  outcome,
  pollUntil,
  type RealServer,
  replicate,
  type ServerPool,
  startCluster,
} from "@redlatch/test-servers";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { nodeRedisNode } from "../src/index.ts";
import { closing, drivers, pause, send, soon } from "./drivers.ts";

const INCREMENT = "return redis.call('INCR', KEYS[1])";
const LOOK = "return redis.call('GET', KEYS[1]) or ''";
/** Enough to fall on every master. */
const KEYS = Array.from({ length: 30 }, (_, index) => `lock:${index}`);

const pools: ServerPool[] = [];
let masters: readonly RealServer[];
let replicas: readonly RealServer[];
let lookSha: string;

beforeAll(async () => {
  // No failover: the tests break masters and repair them. As arguments, since these also hold after a restart.
  const args = [
    ...["--cluster-node-timeout", "60000", "--cluster-replica-no-failover", "yes"],
    ...["--cluster-require-full-coverage", "no"],
  ];
  pools.push(...(await Promise.all([startCluster(3, { args }), startCluster(3, { args })])));
  [masters, replicas] = pools.map((pool) => pool.servers) as [RealServer[], RealServer[]];
  await Promise.all(replicas.map((replica, index) => replicate(replica, masters[index]!, masters)));
});
afterAll(() => Promise.all(pools.map((pool) => pool.stop())));
beforeEach(async () => {
  for (const server of masters) {
    await server.resume();
    await pollUntil(
      "the cluster is up",
      async () => String(await server.command("CLUSTER", "INFO")).includes("cluster_state:ok"),
      { timeoutMs: 30_000, intervalMs: 50 },
    );
    await server.flush();
    lookSha = String(await server.command("SCRIPT", "LOAD", LOOK));
  }
  for (const server of [...masters, ...replicas]) await server.command("CONFIG", "RESETSTAT");
});

async function statistics(servers: readonly RealServer[], section: string): Promise<string> {
  const sections = await Promise.all(servers.map((server) => server.command("INFO", section)));
  return sections.join("\n");
}

describe.each(drivers)("a cluster of $driver", ({ createCluster, RESP_TYPES }) => {
  type Options = Omit<Parameters<typeof createCluster>[0], "rootNodes">;
  const make = (options: Options = {}, roots: readonly { url: string }[] = masters) => {
    const rootNodes = roots.map(({ url }) => ({ url }));
    const client = closing(createCluster({ rootNodes, defaults: { socket: soon }, ...options }));
    return { client, node: nodeRedisNode(client) };
  };

  it("a cluster that was never opened is refused at once, with what to do", async () => {
    const { node } = make();
    expect(await outcome(send(node, ["SET", "a", "1"]), 20)).toMatchObject({
      message: `not connected to cluster:127.0.0.1:${masters[0]!.port}: closed, call client.connect() first`,
    });
  });

  it.each([{}, { minimizeConnections: true }, { useReplicas: true }])(
    "a command waits for the cluster's first ready: %o",
    async (options) => {
      const { client, node } = make(options);
      const connected = client.connect();
      const replies = await Promise.all(KEYS.map((key) => send(node, ["INCR", key])));
      expect(replies).toEqual(KEYS.map(() => 1));
      await connected;
    },
  );

  it.each([{}, { minimizeConnections: true }])(
    "each command goes to the master of its key, without redirections: %o",
    async (options) => {
      const { client, node } = make(options);
      await client.connect();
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

  it("the adapter finds the slot of every key as the server does", async () => {
    for (const key of [
      "a",
      "",
      "ключ",
      "{tag}:a",
      "a{tag}b{c}",
      "a{}b{c}",
      "a{{b}}c",
      "a}{b",
      "{a",
    ]) {
      expect(computeHashSlot(key)).toBe(await masters[0]!.command("CLUSTER", "KEYSLOT", key));
    }
  });

  it("node-redis by itself would read from replicas (the trap)", async () => {
    const { client } = make({ useReplicas: true });
    await client.connect();
    for (const key of [...KEYS, ...KEYS]) await client.get(key);
    expect(await statistics(replicas, "commandstats")).toContain("cmdstat_get:");
  });

  it("a replica is never asked, in spite of useReplicas", async () => {
    const { client, node } = make({ useReplicas: true });
    await client.connect();
    for (const key of [...KEYS, ...KEYS]) {
      await send(node, ["GET", key]);
      await send(node, ["EVAL", LOOK, "1", key]);
      await send(node, ["EVALSHA", lookSha, "1", key]);
    }
    expect(await statistics(replicas, "commandstats")).not.toMatch(/cmdstat_(get|eval|evalsha):/);
  });

  it("a command follows redirections: ASK while a slot is moved, MOVED afterwards", async () => {
    // The driver's type mapping must not change the reply.
    const { client, node } = make({
      commandOptions: { typeMapping: { [RESP_TYPES.NUMBER]: String } },
    });
    await client.connect();
    const key = "moving";
    const slot = String(await masters[0]!.command("CLUSTER", "KEYSLOT", key));
    const ids = await Promise.all(masters.map((server) => server.command("CLUSTER", "MYID")));
    const from = Math.min(2, Math.floor(Number(slot) / (16_384 / 3)));
    const to = (from + 1) % 3;
    const move = async (source: number, target: number) => {
      const [sourceId, targetId] = [String(ids[source]), String(ids[target])];
      await masters[target]!.command("CLUSTER", "SETSLOT", slot, "IMPORTING", sourceId);
      await masters[source]!.command("CLUSTER", "SETSLOT", slot, "MIGRATING", targetId);
      return async () => {
        for (const server of [masters[target]!, masters[source]!, ...masters]) {
          await server.command("CLUSTER", "SETSLOT", slot, "NODE", targetId);
        }
      };
    };
    const finish = await move(from, to);
    try {
      expect(await send(node, ["EVAL", INCREMENT, "1", key])).toBe(1);
      expect(await statistics(masters, "errorstats")).toContain("errorstat_ASK:");
      await finish();
      expect(await send(node, ["EVAL", INCREMENT, "1", key])).toBe(2);
      expect(await statistics(masters, "errorstats")).toContain("errorstat_MOVED:");
    } finally {
      await finish();
      await masters[to]!.command("DEL", key);
      await (await move(to, from))();
    }
  });

  it("subscriptions end even if the ACL denies UNSUBSCRIBE, and when the client closes", async () => {
    const servers = [...masters, ...replicas];
    const askAll = async (...command: [string, ...string[]]) =>
      (await Promise.all(servers.map((server) => server.command(...command)))).flat();
    const channels = () => expect.poll(() => askAll("PUBSUB", "CHANNELS", "lock:*"));
    await askAll("ACL", "SETUSER", "default", "-unsubscribe");
    onTestFinished(async () => void (await askAll("ACL", "SETUSER", "default", "+unsubscribe")));
    const { client, node } = make();
    await client.connect();
    await node.subscribe?.("lock:stays", () => {});
    const end = await node.subscribe?.("lock:ends", () => {});
    await expect(end?.()).rejects.toThrow("NOPERM");
    await channels().toEqual(["lock:stays"]);
    await client.close();
    await channels().toEqual([]);
  });

  it("a command rejects with the cause if no root node answers", async () => {
    const { client, node } = make({}, [{ url: `redis://127.0.0.1:${await freePort()}` }]);
    client.connect().catch(() => {});
    const error = await outcome(send(node, ["SET", "a", "1"]), 5_000);
    expect(error).toMatchObject({ cause: { code: "ECONNREFUSED" } });
  });

  it("a command fails fast after the cluster was destroyed, and succeeds again after connect()", async () => {
    const { client, node } = make();
    await client.connect();
    await send(node, ["SET", "a", "1"]);
    client.destroy();
    expect(await outcome(send(node, ["GET", "a"]), 20)).toMatchObject({
      message: expect.stringContaining("call client.connect() first"),
    });
    await client.connect();
    expect(await send(node, ["GET", "a"])).toBe("1");
  });

  it("a command waits at most ten seconds for masters that never greet, and does not run later", async () => {
    for (const master of masters) await master.hang();
    const { client, node } = make();
    client.connect().catch(() => {});
    const aborted = new AbortController();
    vi.useFakeTimers({ toFake: ["setTimeout"] });
    try {
      const sent = [send(node, ["SET", "a", "1"]), send(node, ["SET", "a", "1"], aborted.signal)];
      const refused = Promise.all(sent.map((one) => expect(one).rejects.toBeInstanceOf(Error)));
      await vi.advanceTimersByTimeAsync(9_000);
      aborted.abort();
      await vi.advanceTimersByTimeAsync(1_000);
      await refused;
    } finally {
      vi.useRealTimers();
    }
    expect(await outcome(send(node, ["SET", "a", "1"]), 20)).toBeInstanceOf(Error);
    for (const master of masters) await master.resume();
    await pollUntil("it answers", async () => (await send(node, ["GET", "a"])) === null);
  });

  it("a command fails fast if its key belongs to a lost master, and others succeed", async () => {
    const { client, node } = make();
    await client.connect();
    for (const key of KEYS) await send(node, ["SET", key, "1"]);
    await masters[0]!.kill();
    try {
      await once(client, "node-error");
      const results = await Promise.all(
        KEYS.map((key) => outcome(send(node, ["EVAL", INCREMENT, "1", key]))),
      );
      const refused = results.filter((result) => result instanceof Error);
      expect(refused.length).toBeGreaterThan(0);
      for (const error of refused) {
        expect(error).toMatchObject({ message: expect.stringContaining("not connected to") });
      }
      expect(results.filter((result) => result === 2).length).toBe(KEYS.length - refused.length);
      expect(results).toContain(2);
    } finally {
      await masters[0]!.restart();
    }
    await pollUntil("all answer again", async () => {
      for (const key of KEYS) await send(node, ["GET", key]);
      return true;
    });
    const counts = await Promise.all(KEYS.map((key) => send(node, ["GET", key])));
    // On the lost master nothing was written later.
    expect(new Set(counts)).toEqual(new Set(["2", null]));
  });

  it("each command runs once after auth() has renewed the password", async () => {
    const setUser = (...rules: string[]) =>
      Promise.all(masters.map((master) => master.command("ACL", "SETUSER", "app", ...rules)));
    await setUser("reset", "on", ">old", "~*", "+@all");
    const defaults = { username: "app", password: "old", socket: soon };
    const client = await closing(
      createCluster({ rootNodes: [{ url: masters[0]!.url }], defaults }),
    ).connect();
    await setUser(">new", "<old");
    for (const master of client.masters)
      await master.client?.auth({ username: "app", password: "new" });
    const node = nodeRedisNode(client);
    const counts = await Promise.all(KEYS.map((key) => send(node, ["EVAL", INCREMENT, "1", key])));
    expect(counts).toEqual(KEYS.map(() => 1));
  });

  it("a command in flight rejects at once when its master's connection drops", async () => {
    const { client, node } = make();
    await client.connect();
    await send(node, ["EVAL", INCREMENT, "1", "n"]);
    const slot = Number(await masters[0]!.command("CLUSTER", "KEYSLOT", "n"));
    const master = masters[Math.floor(slot / (16_384 / 3))]!;
    await master.hang();
    const lost = once(client, "node-error");
    const sent = outcome(send(node, ["EVAL", INCREMENT, "1", "n"]));
    await pause(30);
    await master.kill();
    await lost;
    expect(await sent).toMatchObject({
      message: expect.stringContaining("not connected to"),
      cause: expect.any(Error),
    });
    await master.restart();
  });
});
