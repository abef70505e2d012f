import {
  CounterElection,
  Election,
  extendByOwner,
  once,
  ReadWriteLock,
  type RedisNode,
  Redlock,
  releaseByOwner,
  runScheduled,
  Semaphore,
  tryAcquireOrExtendByOwner,
  type Vote,
} from "@redlatch/core";
import { nodeRedisNode } from "@redlatch/redis";
import { requireProgram, startServers, startTwemproxy } from "@redlatch/test-servers";
import { describe, expect, it, onTestFinished } from "vitest";
import { closing, drivers } from "../../../../packages/redis/test/drivers.ts";
import { adapters, asApp, collectWarnings, startServer } from "./clients.ts";

const REFUSAL =
  /gets no lock: it has left database 0 with select\(\).* second client without select\(\), which leaves the locks where they are.* moves the locks, so stop all processes/;

/** A refusal that waited for `waitMs` would fail the test. */
function createRedlock(node: RedisNode): Redlock {
  const redlock = new Redlock([node], { ttlMs: 30_000, nodeTimeoutMs: 10_000, waitMs: 600_000 });
  redlock.on("nodeFailed", () => {});
  onTestFinished(() => redlock.close());
  return redlock;
}

const wasSent = (vote: Vote): boolean =>
  vote.outcome !== "failed" || Reflect.get(vote.cause, "code") !== "NOT_SENT";

const work = (): string => "done";
const BY_OWNER = { owner: "ann", ttlMs: 30_000 };

const CALLS: Record<string, (redlock: Redlock, node: RedisNode) => Promise<unknown>> = {
  using: (redlock) => redlock.using("a", work),
  tryAcquire: (redlock) => redlock.tryAcquire("a", { outageWaitMs: 600_000 }),
  permit: (redlock) => new Semaphore(redlock, "a", 2).using(work),
  reader: (redlock) => new ReadWriteLock(redlock, "a").read.using(work),
  tryAcquireOrExtendByOwner: (redlock) => tryAcquireOrExtendByOwner(redlock, "a", BY_OWNER),
  once: (redlock) => once(redlock, "a", { keepMs: 30_000 }, work),
  Election: (redlock) => new Election(redlock, "a").run(work, { once: true }),
  // A term that stayed behind would keep a rival out until the test times out.
  CounterElection: (_, node) =>
    new CounterElection(node, "a", { termMs: 3_600_000 }).run(work, { once: true }),
};

describe.each(adapters)("$driver", ({ open }) => {
  it.each(["before", "after"])(
    "a client that calls select() %s its node is made gets no lock of any kind, and leaves none",
    async (when) => {
      const server = await startServer();
      for (const [name, call] of Object.entries(CALLS)) {
        const client = open(server.url);
        await client.ready;
        if (when === "after") client.createNode();
        await client.select(3);
        const node = client.createNode();
        const error = await call(createRedlock(node), node).catch((error) => error);
        expect(error, name).toMatchObject({
          name: "TypeError",
          message: expect.stringMatching(REFUSAL),
        });
      }
      await expect.poll(() => server.command("EXISTS", "lock:a")).toBe(0);
      const rival = open(server.url).createNode();
      await new CounterElection(rival, "a", { officeDelayMs: 0 }).run(work, { once: true });
    },
  );

  it("a client that has called select() sends no attempt for a scheduled run, which others would then skip", async () => {
    const [server, warnings] = [await startServer(), collectWarnings()];
    const client = open(server.url);
    await client.ready;
    await client.select(3);
    const redlock = new Redlock([client.createNode()], { nodeTimeoutMs: 10_000 });
    const grants: unknown[] = [];
    redlock.on("attempt", ({ votes }) => grants.push(...votes.filter(wasSent)));
    await expect(runScheduled(redlock, "job", "run-1", work)).rejects.toThrow(REFUSAL);
    expect(grants).toEqual([]);
    await expect.poll(() => warnings).toEqual([expect.stringMatching(REFUSAL)]);
    expect(warnings[0]).not.toContain("password");
  });

  it("locks that are held before select() can be extended, restored and released", async () => {
    const server = await startServer();
    const client = open(server.url);
    const redlock = createRedlock(client.createNode());
    const lease = await redlock.acquire("a");
    await tryAcquireOrExtendByOwner(redlock, "b", BY_OWNER);
    await client.call("select", "3");
    await expect(redlock.acquire("c")).rejects.toThrow(REFUSAL);
    await lease.extend();
    expect(await extendByOwner(redlock, "b", BY_OWNER)).toBe(true);
    const restored = await redlock.restore(lease.handOver());
    expect(await restored.release()).toBe("released");
    await releaseByOwner(redlock, "b", { owner: "ann" });
    expect(await server.command("EXISTS", "lock:a", "lock:b", "lock:c")).toBe(0);
  });

  it("a client that has returned to the database of its URL gets locks again", async () => {
    const client = open(`${(await startServer()).url}/2`);
    const redlock = createRedlock(client.createNode());
    await client.select(3);
    await expect(redlock.acquire("a")).rejects.toThrow("it has left database 2");
    await client.select(2);
    expect(await redlock.using("a", () => client.call("EXISTS", "lock:a"))).toBe(1);
  });

  it("the check of the database stays out of the user's open transaction", async () => {
    const client = open((await startServer()).url);
    await client.ready;
    const redlock = createRedlock(client.createNode());
    await client.call("MULTI");
    await redlock.using("a", () => client.call("ECHO", "mine"));
    expect(await client.call("EXEC")).toEqual(["mine"]);
  });
});

describe.each(drivers)("$driver", ({ driver, createClient }) => {
  it.each(["redis-6", "redis-8", "valkey"] as const)(
    "on %s, only a client that has selected another database is refused",
    async (program) => {
      await using pool = await startServers(1, { program: requireProgram(program) });
      const connect = () => closing(createClient({ url: pool.servers[0]!.url })).connect();
      const [healthy, moved] = [await connect(), await connect()];
      await moved.select(3);
      await expect(createRedlock(nodeRedisNode(moved)).acquire("a")).rejects.toThrow(REFUSAL);
      expect(await createRedlock(nodeRedisNode(healthy)).using("a", work)).toBe("done");
    },
  );

  it.each([
    [
      "denies the list of nodes",
      "+@all ~lock:*",
      (redlock) => runScheduled(redlock, "a", "1", work),
    ],
    [
      "allows only a CounterElection",
      "+evalsha +eval +time +pttl +pexpire +get +set +del +hget +hset +hincrby +select ~counter-election:*",
      CALLS["CounterElection"],
    ],
  ] as [string, string, (typeof CALLS)[string]][])(
    "a client that has called select() is refused if its ACL %s",
    async (_, rules, call) => {
      const server = await startServer();
      await server.command("ACL", "SETUSER", "app", "-@all", "resetkeys", ...rules.split(" "));
      const client = closing(createClient({ url: asApp(server) }));
      await client.connect();
      await client.select(3);
      const node = nodeRedisNode(client);
      await expect(call(createRedlock(node), node)).rejects.toThrow(REFUSAL);
    },
  );

  it("select() on a view of the client is refused, too", async () => {
    const client = closing(createClient({ url: (await startServer()).url }));
    const redlock = createRedlock(nodeRedisNode(client));
    await client.connect();
    await client.withTypeMapping({}).select(3);
    await expect(redlock.acquire("a")).rejects.toThrow(REFUSAL);
  });

  it.each(["is idle", "blocks", "is subscribed", "monitors"])(
    "a client that %s and may not select gets its locks, and is asked once",
    async (state) => {
      const [server, warnings] = [await startServer(), collectWarnings()];
      await server.command("ACL", "SETUSER", "app", "-select");
      const client = closing(createClient({ url: asApp(server), RESP: 2 }));
      await client.connect();
      if (state === "blocks") client.blPop("jobs", 0).catch(() => {});
      if (state === "is subscribed") await client.subscribe("news", () => {});
      if (state === "monitors") await client.monitor(() => {});
      const redlock = new Redlock([nodeRedisNode(client)], { nodeTimeoutMs: 10_000 });
      await redlock.using("a", work);
      await server.command("CONFIG", "RESETSTAT");
      for (const resource of ["b", "c"]) await redlock.using(resource, work);
      expect(await server.command("INFO", "commandstats")).not.toContain("cmdstat_eval:");
      expect(warnings).toEqual([]);
    },
  );

  it("a client behind twemproxy passes the check of its database", async () => {
    await using pool = await startServers(2);
    await using proxy = await startTwemproxy(pool.servers);
    // With `RESP: 2`, node-redis 5 sends HELLO, for which the proxy hangs up.
    const protocol = driver === "node-redis 6" && { RESP: 2 as const };
    const client = closing(createClient({ url: proxy.url, disableClientInfo: true, ...protocol }));
    await client.connect();
    expect(await createRedlock(nodeRedisNode(client)).tryAcquire("a")).not.toBeNull();
  });
});
