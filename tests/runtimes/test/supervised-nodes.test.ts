import {
  pollUntil,
  type RealServer,
  startCluster,
  startForwarder,
  startServers,
} from "@redlatch/test-servers";
import { conformanceCases } from "@redlatch/testing/conformance";
import { afterAll, beforeAll, describe, expect, it, type TestContext } from "vitest";
import { playIn, reports } from "../src/matrix.ts";
import { type Remote, type RemoteClient, startRemote } from "../src/remote.ts";
import { bun, node } from "../src/runtimes.ts";
import { startBoth, startOneCluster } from "../src/servers.ts";
import { testedSupervisedNodes } from "../src/tested.ts";

/** Tries until the client gets a lock, and returns its key and token. A failed attempt may leave its key behind. */
function lockSoon(client: RemoteClient): Promise<{ key: string; token: string }> {
  const attempt = async () => {
    const resource = crypto.randomUUID();
    return { key: `lock:${resource}`, token: await client.acquire(resource, { waitMs: 0 }) };
  };
  return pollUntil("it locks", attempt, { intervalMs: 100 });
}

const countSubscribers = async (server: RealServer, channel: string) =>
  ((await server.command("PUBSUB", "NUMSUB", channel)) as unknown[])[1];

const readUptime = async (server: RealServer) =>
  Number(/uptime_in_seconds:(\d+)/.exec(`${await server.command("INFO", "server")}`)?.[1]);

/** What becomes of the old primary, by the error with which it then refuses locks. */
const DEMOTIONS: Record<string, (old: RealServer, next: RealServer) => Promise<unknown>> = {
  READONLY: (old, next) => old.command("REPLICAOF", next.host, `${next.port}`),
  NOREPLICAS: (old) => old.command("CONFIG", "SET", "min-replicas-to-write", "1"),
  async LOADING(old) {
    await old.command("DEBUG", "POPULATE", "2000", "key", "1024");
    await old.command("CONFIG", "SET", "rdbcompression", "no", "key-load-delay", "50000");
    await old.command("CONFIG", "SET", "loading-process-events-interval-bytes", "1024");
    old.command("DEBUG", "RELOAD").catch(() => {});
    await pollUntil("it loads", async () => /\nloading:1/.test(`${await old.command("INFO")}`));
  },
};

describe.each([
  { name: "bunNode", runtime: bun, driver: testedSupervisedNodes.Bun },
  { name: "Valkey GLIDE", runtime: node, driver: testedSupervisedNodes.Node },
])("$name", ({ runtime, driver }) => {
  describe("cases and scenarios", () => {
    reports(startBoth, (servers) => playIn(runtime, driver, servers));
  });

  describe.concurrent("faults", () => {
    let remote: Remote;
    beforeAll(() => {
      remote = startRemote(runtime, driver);
    });
    afterAll(() => remote.kill());

    it.for(Object.keys(DEMOTIONS))(
      "locks and subscriptions follow a failover behind one address, if the old primary answers %s",
      async (refusal) => {
        await using pool = await startServers(2, { args: ["--enable-debug-command", "yes"] });
        const [old, next] = pool.servers as [RealServer, RealServer];
        const target = { host: old.host, port: old.port };
        await using address = await startForwarder(target);
        const client = await remote.create([{ url: `redis://127.0.0.1:${address.port}` }]);
        await lockSoon(client);
        await client.subscribe("news");
        await DEMOTIONS[refusal]!(old, next);
        await expect(old.command("SET", "a", "1")).rejects.toThrow(refusal);
        target.port = next.port;
        const { key, token } = await lockSoon(client);
        expect(await next.command("GET", key)).toBe(token);
        await pollUntil("it subscribes again", () => countSubscribers(next, "news"));
        await client.close();
      },
    );

    it("a connection that was dropped in silence is replaced", async () => {
      await using pool = await startServers(1);
      await using path = await startForwarder(pool.servers[0]!);
      const client = await remote.create([{ url: `redis://127.0.0.1:${path.port}` }]);
      await lockSoon(client);
      path.silence();
      await expect(client.acquire("a", { waitMs: 0 })).rejects.toThrow(/no answer|timed out/);
      const { key, token } = await lockSoon(client);
      expect(await pool.servers[0]!.command("GET", key)).toBe(token);
      await client.close();
    });

    it("a Redlock locks when its server is back, whether that was down at the start or died later", async () => {
      await using pool = await startServers(1);
      const [server] = pool.servers as [RealServer];
      const client = await remote.create([{ url: server.url }]);
      for (let outage = 0; outage < 2; outage++) {
        await server.kill();
        await expect(client.acquire("a", { waitMs: 0 })).rejects.toMatchObject({
          code: "QUORUM_UNREACHABLE",
        });
        await server.restart();
        await lockSoon(client);
      }
      await client.close();
    });

    it("a Redlock locks although one of three servers is down at the start, and uses it when it is back", async () => {
      await using pool = await startServers(3);
      const [late, other] = pool.servers as [RealServer, RealServer];
      await late.kill();
      const client = await remote.create(pool.servers.map(({ url }) => ({ url })));
      await lockSoon(client);
      await late.restart();
      await other.kill();
      const { key, token } = await lockSoon(client);
      expect(await late.command("GET", key)).toBe(token);
      await client.close();
    });

    it("the process ends after close(), although it has subscribed and servers hang or are down", async ({
      onTestFinished,
    }) => {
      await using pool = await startServers(4);
      const [healthy, hangsLater, hangs, down] = pool.servers;
      await Promise.all([hangs!.hang(), down!.kill()]);
      const own = startRemote(runtime, driver);
      onTestFinished(own.kill);
      const connected = await own.create([{ url: healthy!.url }, { url: hangsLater!.url }]);
      await lockSoon(connected);
      await connected.subscribe("news");
      await hangsLater!.hang();
      const connecting = await own.create([{ url: hangs!.url }, { url: down!.url }]);
      for (const client of [connected, connecting]) {
        await expect(client.acquire("a", { waitMs: 0 })).rejects.toMatchObject({
          code: "QUORUM_UNREACHABLE",
        });
        await client.close();
      }
      expect(await own.end()).toBe(0);
    });
  });
});

describe("Valkey GLIDE with a cluster", () => {
  reports(
    startOneCluster,
    (servers) => playIn(node, "glide-cluster", servers, { casesOnly: true }),
    conformanceCases,
  );

  /** The tag `b` leads to the first shard, `c` to the second, and `a` to the last. */
  async function lockOnCluster({ onTestFinished }: TestContext, firstTag: string) {
    const pool = await startCluster(3, { args: ["--cluster-require-full-coverage", "no"] });
    onTestFinished(() => pool.stop());
    const [first, , last] = pool.servers as [RealServer, RealServer, RealServer];
    const remote = startRemote(node, "glide-cluster");
    onTestFinished(remote.kill);
    // A shard that has only just started could be the successor of the checked one.
    for (const server of pool.servers)
      await pollUntil("the shard is old enough", async () => (await readUptime(server)) > 3);
    const client = await remote.create([{ url: first.url }]);
    await client.acquire(`{${firstTag}}:first`);
    await client.release(`{${firstTag}}:first`);
    await client.recordNodeEvents();
    return { client, last };
  }

  it.for(["a", "b"])(
    "the Cluster stays failed after its second failure, although its healthy shards grant locks, after a first lock on {%s}",
    async (firstTag, context) => {
      const { client, last } = await lockOnCluster(context, firstTag);
      await last.kill();
      for (let round = 0; round < 3; round++) {
        await expect(
          client.acquire(`{a}:${round}`, { waitMs: 0, nodeTimeoutMs: 200 }),
        ).rejects.toMatchObject({ code: "QUORUM_UNREACHABLE" });
        await client.acquire(`{b}:${round}`, { fencing: true });
      }
      expect(await client.listNodeEvents()).toEqual(["nodeFailed", "nodeRecovered", "nodeFailed"]);
    },
  );

  it.for(["kill", "hang"] as const)(
    "healthy shards grant every lock at the first attempt while the checked shard is down (%s)",
    async (fault, context) => {
      const { client, last } = await lockOnCluster(context, "a");
      await last[fault]();
      for (let round = 0; round < 10; round++) {
        await expect(
          client.acquire(`{a}:${round}`, { waitMs: 0, nodeTimeoutMs: 200 }),
        ).rejects.toMatchObject({ code: "QUORUM_UNREACHABLE" });
        for (const tag of ["b", "c"]) await client.acquire(`{${tag}}:${round}`, { waitMs: 0 });
      }
    },
  );
});
