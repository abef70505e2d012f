import { once } from "node:events";
import {
  follow,
  freePort,
  outcome,
  pollUntil,
  type RealServer,
  startSentinel,
  type TcpProxy,
  tcpProxy,
  type WatchedServers,
} from "@redlatch/test-servers";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import type { Sentinel } from "../src/client.ts";
import { nodeRedisNode } from "../src/index.ts";
import { watchForSlowConnection } from "../src/slow-sentinel.ts";
import { answering, closing, drivers, pause, send, soon } from "./drivers.ts";

const INCREMENT = "return redis.call('INCR', KEYS[1])";
const POLLING = { timeoutMs: 30_000, intervalMs: 50 };

let watched: WatchedServers;
let master: RealServer;
let replica: RealServer;
let proxies: TcpProxy[];

beforeAll(async () => {
  watched = await startSentinel();
  [master, replica] = watched.servers;
  proxies = await Promise.all(watched.servers.map((server) => tcpProxy(server)));
});
afterAll(async () => {
  await Promise.all(proxies?.map((proxy) => proxy.stop()) ?? []);
  await watched?.stop();
});
beforeEach(async () => {
  for (const proxy of proxies) await proxy.heal();
  for (const server of watched.servers) await server.resume();
  await master.flush();
  for (const server of watched.servers) await server.command("CONFIG", "RESETSTAT");
});

describe.each(drivers)("a sentinel of $driver", ({ createSentinel }) => {
  type Options = Partial<Parameters<typeof createSentinel>[0]>;
  function make(options: Options = {}) {
    const client = closing(
      createSentinel({
        name: "main",
        sentinelRootNodes: [{ host: "127.0.0.1", port: watched.sentinel.port }],
        nodeClientOptions: { socket: soon },
        nodeAddressMap: Object.fromEntries(
          watched.servers.map(({ host, port }, index) => [
            `${host}:${port}`,
            { host: proxies[index]!.host, port: proxies[index]!.port },
          ]),
        ),
        ...options,
      }),
    );
    return { client, node: nodeRedisNode(client) };
  }
  const findProxy = (server: RealServer) => proxies[watched.servers.indexOf(server)]!;

  it.each([
    { findingMs: 500, masterMs: 250, isSlow: false },
    { findingMs: 750, masterMs: 0, isSlow: true },
    { findingMs: 0, masterMs: 500, isSlow: true },
  ])(
    "a first connection that finds its master in $findingMs ms and reaches it in $masterMs ms is slow: $isSlow",
    async ({ findingMs, masterMs, isSlow }) => {
      const { client } = make();
      const onSlow = vi.fn();
      findProxy(master).halfOpen();
      // Only the test moves the clock, so the machine's speed plays no part.
      vi.useFakeTimers({ toFake: ["setTimeout", "performance"] });
      onTestFinished(() => void vi.useRealTimers());
      watchForSlowConnection(client as unknown as Sentinel, onSlow);

      const named = once(client, "topology-change");
      const connecting = client.connect();
      vi.advanceTimersByTime(findingMs);
      await named;
      vi.advanceTimersByTime(masterMs);
      vi.useRealTimers();
      await findProxy(master).heal();
      await connecting;

      expect(onSlow).toHaveBeenCalledTimes(isSlow ? 1 : 0);
    },
  );

  it("subscriptions end even if the ACL denies UNSUBSCRIBE, and when the client closes", async () => {
    const servers = watched.servers;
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

  it("a subscription gets what the master publishes, even after its connection was lost", async () => {
    const { client, node } = make();
    await client.connect();
    let heard = 0;
    const end = await node.subscribe?.("lock:a", () => void heard++);
    await master.command("CLIENT", "KILL", "TYPE", "pubsub");
    await pollUntil("a message after the loss", async () => {
      await master.command("PUBLISH", "lock:a", "");
      return heard;
    });
    await end?.();
  });

  it("a sentinel that was never opened is refused at once, with what to do", async () => {
    const { node } = make();
    expect(await outcome(send(node, ["SET", "a", "1"]), 20)).toMatchObject({
      message: expect.stringMatching(
        /^not connected to node-redis-\d+: closed, call client\.connect\(\) /,
      ),
    });
  });

  it("a command waits for the sentinel's first ready", async () => {
    const { client, node } = make();
    const connected = client.connect();
    const replies = await Promise.all(["a", "b", "c"].map((key) => send(node, ["INCR", key])));
    expect(replies).toEqual([1, 1, 1]);
    await connected;
  });

  it.each([{}, { reserveClient: true }, { masterPoolSize: 3 }])(
    "many commands are answered at once: %o",
    async (options) => {
      const { client, node } = make(options);
      await client.connect();
      const replies = await Promise.all(
        Array.from({ length: 20 }, () => send(node, ["EVAL", INCREMENT, "1", "n"])),
      );
      expect((replies as number[]).sort((a, b) => a - b).at(-1)).toBe(20);
    },
  );

  it("a replica is never asked, in spite of replicaPoolSize", async () => {
    const { client, node } = make({ replicaPoolSize: 2 });
    await client.connect();
    for (let i = 0; i < 10; i++) await send(node, ["GET", "a"]);
    expect(String(await replica.command("INFO", "commandstats"))).not.toContain("cmdstat_get:");
    expect(String(await master.command("INFO", "commandstats"))).toContain("cmdstat_get:");
  });

  it("node-redis by itself would run a command twice whose reply was lost (the trap)", async () => {
    const { client } = make();
    await client.connect();
    await client.get("n");
    findProxy(master).dropReplies(1);
    expect(await client.incr("n")).toBe(2);
  });

  it("a command whose reply was lost rejects, and runs once", async () => {
    const { client, node } = make();
    await client.connect();
    await answering(node);
    findProxy(master).dropReplies(1);
    expect(await outcome(send(node, ["EVAL", INCREMENT, "1", "n"]))).toMatchObject({
      message: expect.stringContaining("not connected to"),
      cause: expect.any(Error),
    });
    await pollUntil("it votes again", () => send(node, ["GET", "n"]), POLLING);
    await pause(100);
    expect(await send(node, ["GET", "n"])).toBe("1");
  });

  it("a command fails fast while the master cannot be reached, and does not run later", async () => {
    const { client, node } = make();
    await client.connect();
    await send(node, ["SET", "a", "1"]);
    await findProxy(master).refuse();
    await pollUntil("the loss is noticed", () => !client.getMasterNode());
    for (let i = 0; i < 3; i++) {
      const error = await outcome(send(node, ["EVAL", INCREMENT, "1", "n"]));
      expect(error).toMatchObject({
        message: expect.stringContaining("not connected to"),
        cause: expect.any(Error),
      });
    }
    await findProxy(master).listen();
    await pollUntil("it votes again", () => send(node, ["GET", "a"]), POLLING);
    expect(await send(node, ["GET", "n"])).toBeNull();
  });

  it("the new master votes after a failover, but not on what the old one was asked", async () => {
    const { client, node } = make();
    await client.connect();
    await send(node, ["SET", "a", "1"]);
    await pollUntil(
      "the replica has it",
      async () => (await replica.command("GET", "a")) === "1",
      POLLING,
    );
    await node.subscribe?.("lock:a", () => {});
    await master.hang();
    const inFlight = outcome(send(node, ["EVAL", INCREMENT, "1", "n"]), 20_000);
    await watched.sentinel.command("SENTINEL", "FAILOVER", "main");
    await pollUntil(
      "the replica is promoted",
      async () => String(await replica.command("ROLE")).startsWith("master"),
      POLLING,
    );
    [master, replica] = [replica, master];
    // The driver would send it to the new master, too.
    expect(await inFlight).toBeInstanceOf(Error);
    await replica.resume();
    // The sentinel takes its time with that.
    await follow(replica, master);
    await pollUntil("it votes again", () => send(node, ["SET", "b", "2"]), POLLING);
    await pollUntil(
      "it listens to the new master",
      async () => (await master.command("PUBLISH", "lock:a", "")) === 1,
      POLLING,
    );
    expect(await master.command("GET", "b")).toBe("2");
    expect(await send(node, ["EVAL", INCREMENT, "1", "n"])).toBe(1);
  });

  it("the adapter also works with documented calls alone, in case node-redis changes its private ones", async () => {
    const { client } = make();
    const documented = new Proxy(client, {
      get(target, name) {
        const value = name === "_execute" ? undefined : Reflect.get(target, name, target);
        return typeof value === "function" ? value.bind(target) : value;
      },
    });
    await client.connect();
    expect(await send(nodeRedisNode(documented), ["INCR", "n"])).toBe(1);
  });

  it("a command rejects with the cause if no sentinel answers", async () => {
    const { client, node } = make({
      sentinelRootNodes: [{ host: "127.0.0.1", port: await freePort() }],
      maxCommandRediscovers: 0,
    });
    client.connect().catch(() => {});
    expect(await outcome(send(node, ["SET", "a", "1"]))).toMatchObject({
      message: expect.stringContaining("ECONNREFUSED"),
    });
  });
});
