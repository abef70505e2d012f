import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import type { ConnectionOptions } from "node:tls";
import { type RedisNode, Redlock, releaseByOwner, tryAcquireOrExtendByOwner } from "@redlatch/core";
import {
  lazy,
  outcome,
  PRE_SHARED_KEY,
  pollUntil,
  type RealServer,
  type ServerPool,
  spawnScript,
  startCluster,
  startForwarder,
  startSentinel,
  startServers,
  tcpProxy,
  type WatchedServers,
} from "@redlatch/test-servers";
import { memoryNode } from "@redlatch/testing";
import { afterAll, afterEach, beforeAll, describe, expect, it, type TestContext, vi } from "vitest";
import { adapterKinds, type ClientKind, clientKinds, directly, kindsWith } from "./client-kinds.ts";
import { answering, send } from "./clients.ts";
import { countCalls } from "./masters.ts";

let watched: WatchedServers;
let cluster: ServerPool;

beforeAll(async () => {
  [watched, cluster] = await Promise.all([startSentinel(), startCluster(1)]);
});
afterAll(() => Promise.all([watched?.stop(), cluster?.stop()]));
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const QUICKLY = { interval: 5 };

/** Opens a client for one test. All its connections to the master go through a forwarder of its own. */
async function openClient(
  { open, topology }: ClientKind,
  { onTestFinished }: TestContext,
  tls?: ConnectionOptions,
) {
  const server = (topology === "cluster" ? cluster : watched).servers[0] as RealServer;
  const forwarder = await startForwarder(server, { tls: tls !== undefined });
  const client = open(
    {
      master: server.port,
      via: forwarder.port,
      sentinel: watched.sentinel.port,
    },
    tls,
  );
  onTestFinished(() => client.close().finally(forwarder.stop));
  return { server, forwarder, client };
}

async function openNode(kind: ClientKind, test: TestContext, tls?: ConnectionOptions) {
  const opened = await openClient(kind, test, tls);
  await opened.client.ready;
  return { ...opened, node: opened.client.createNode() };
}

/** Subscribes to a new channel, and resolves when a message has arrived there. */
async function hearMessage(node: RedisNode, server: RealServer): Promise<() => Promise<void>> {
  const channel = crypto.randomUUID();
  const listener = vi.fn();
  const end = await node.subscribe!(channel, listener);
  // A channel that moves to a new connection calls its listeners without a message.
  listener.mockClear();
  await server.command("PUBLISH", channel, "");
  await vi.waitFor(() => expect(listener).toHaveBeenCalled(), { ...QUICKLY, timeout: 30_000 });
  return end;
}

/** Lists the connections of a server, except those of its Sentinel. */
async function listIds(server: RealServer, ...filter: string[]): Promise<string[]> {
  return (
    String(await server.command("CLIENT", "LIST", ...filter)).match(
      /(?<=^id=)\d+(?= (?!.*name=sentinel))/gm,
    ) ?? []
  );
}

/** Does what a wait does, and returns the ID of the connection that has subscribed. */
async function waitOnce(
  node: RedisNode,
  server: RealServer,
  beforeEnd?: () => void,
): Promise<string> {
  const end = await hearMessage(node, server);
  const [id] = await listIds(server, "TYPE", "pubsub");
  beforeEnd?.();
  await end();
  return id as string;
}

const untilUnsubscribed = (server: RealServer) =>
  expect.poll(() => listIds(server, "TYPE", "pubsub"), QUICKLY).toEqual([]);

const answers = async (node: RedisNode): Promise<boolean> =>
  (await outcome(send(node, ["EXISTS", "nothing"]), 200)) === 0;

const subscribing = kindsWith("server", "sentinel", "cluster");

describe.each(subscribing)("over $kind", (kind) => {
  it("the next wait uses the same connection, which has no subscription meanwhile and ends with the client", async (test) => {
    const { node, server, client, forwarder } = await openNode(kind, test);
    const first = await waitOnce(node, server);
    await untilUnsubscribed(server);
    expect(await waitOnce(node, server)).toBe(first);
    // This time the answer to UNSUBSCRIBE is still on its way.
    expect(await waitOnce(node, server)).toBe(first);
    await client.close();
    await expect.poll(() => forwarder.connections, { ...QUICKLY, timeout: 15_000 }).toBe(0);
  });

  it("a wait subscribes at once if the server has closed the idle connection, noticed or not", async (test) => {
    const { node, server, forwarder } = await openNode(kind, test);
    const first = await waitOnce(node, server);
    await untilUnsubscribed(server);
    await server.command("CLIENT", "KILL", "ID", first);
    const second = await waitOnce(node, server);
    await untilUnsubscribed(server);
    forwarder.silence();
    const third = waitOnce(node, server);
    await server.command("CLIENT", "KILL", "ID", second);
    forwarder.heal();
    expect(new Set([first, second, await third]).size).toBe(3);
  });
});

it.concurrent.for(subscribing)(
  "a connection that does not answer SUBSCRIBE is replaced after two seconds, over $kind",
  async (kind, test) => {
    const { node, server, forwarder } = await openNode(kind, test);
    await (await hearMessage(node, server))();
    forwarder.silence();
    const startedMs = performance.now();
    await Promise.all([hearMessage(node, server), hearMessage(node, server)]);
    test.expect(performance.now() - startedMs).toBeGreaterThan(1_900);
    test.expect(performance.now() - startedMs).toBeLessThan(15_000);
    forwarder.heal();
  },
);

it.concurrent.for(clientKinds)(
  "a silent connection is replaced, over $kind",
  async (kind, test) => {
    const { node, forwarder } = await openNode(kind, test);
    await answering(node);
    forwarder.silence();
    test.expect(await answers(node)).toBe(false);
    await pollUntil("it answers", () => answers(node));
    forwarder.heal();
  },
);

it.concurrent.for(kindsWith("server"))(
  "$kind locks, waits and replaces a silent connection over TLS",
  async (kind, test) => {
    const { node, server, forwarder } = await openNode(kind, test, PRE_SHARED_KEY);
    const keys = Array.from({ length: 50 }, () => crypto.randomUUID());
    // Twice, because ioredis gets those of the second time in one piece.
    for (const count of [1, 2]) {
      const replies = await Promise.all(keys.map((key) => send(node, ["INCR", key])));
      test.expect(new Set(replies)).toEqual(new Set([count]));
    }
    const resource = crypto.randomUUID();
    const [holder, waiter] = [0, 1].map(() => new Redlock([node], { nodeTimeoutMs: 5_000 }));
    const lease = await holder!.acquire(resource);
    const waiting = waiter!.using(resource, { waitMs: 60_000 }, () => "next");
    const readChannels = () => server.command("PUBSUB", "CHANNELS", `*${resource}*`);
    await test.expect.poll(readChannels).not.toEqual([]);
    await lease.release();
    test.expect(await waiting).toBe("next");
    forwarder.silence();
    test.expect(await answers(node)).toBe(false);
    await pollUntil("it answers", () => answers(node));
    forwarder.heal();
  },
);

const newestKinds = kindsWith("server").filter(({ isNewest }) => isNewest);

it.concurrent.for(newestKinds)(
  "the keys that a silent connection sets after it was replaced are released, over $kind",
  async ({ open }, { expect, onTestFinished }) => {
    await using pool = await startServers(1);
    const server = pool.servers[0] as RealServer;
    await using forwarder = await startForwarder(server);
    const client = open(directly(forwarder));
    onTestFinished(client.close);
    const node = client.createNode();
    // The timeout is longer than the replacement takes. The list of nodes would stay on the server.
    const options = { nodeTimeoutMs: 8_000, onNodeListMismatch: "ignore" } as const;
    const redlock = new Redlock([node], { ...options, ttlMs: 60_000, waitMs: 0 });
    await Promise.all([client.ready, redlock.using("before", () => {})]);
    const { connections } = forwarder;
    forwarder.silence();
    const late = ["a", "b", "c"].map((name) => outcome(redlock.acquire(name), 60_000));
    await pollUntil("it answers", () => answers(node));
    // So the releases go over the new connection, and the keys are set after them.
    for (const attempt of late) expect(await attempt).toMatchObject({ code: "QUORUM_UNREACHABLE" });
    // From here on it repeats no release by itself.
    await redlock.close({ graceMs: 0 });
    expect(await server.command("DBSIZE")).toBe(0);
    const before = await countCalls(server, "set");
    forwarder.heal();
    await expect.poll(() => countCalls(server, "set")).toBe(before + late.length);
    await expect.poll(() => forwarder.connections).toBe(connections);
    await expect.poll(() => server.command("DBSIZE")).toBe(0);
  },
);

it.concurrent.for(kindsWith("server"))(
  "a silent connection is kept while its server hangs, and takes a limited number of commands, over $kind",
  async ({ open }, { expect, onTestFinished }) => {
    await using pool = await startServers(1);
    const server = pool.servers[0] as RealServer;
    const client = open(directly(server));
    onTestFinished(client.close);
    const node = client.createNode();
    await Promise.all([client.ready, answering(node)]);
    await server.hang();
    const sent: Promise<unknown>[] = [];
    const isRefused = async () => {
      for (let i = 0; i < 100; i++) sent.push(send(node, ["INCR", "n"]).catch((error) => error));
      return (await outcome(sent.at(-1)!, 100)) !== "pending";
    };
    await pollUntil("commands are refused", isRefused);
    expect(await sent.at(-1)).toMatchObject({ code: "NOT_SENT" });
    await server.resume();
    const executed = (await Promise.all(sent)).filter((reply) => typeof reply === "number");
    // Each has run once, in the order of the calls.
    expect(executed).toEqual(executed.map((_, index) => index + 1));
    expect(executed.length).toBeGreaterThan(1_000);
    expect(await send(node, ["GET", "n"])).toBe(String(executed.length));
  },
);

describe("the idle connection for subscriptions", () => {
  const kind = subscribing[0] as ClientKind;

  it("the connection for subscriptions is closed after 30 idle seconds, but not during a later wait", async (test) => {
    const { node, server } = await openNode(kind, test);
    await untilUnsubscribed(server);
    const useFakeTimers = () => vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    const id = await waitOnce(node, server, useFakeTimers);
    vi.advanceTimersByTime(29_000);
    const end = await node.subscribe!("a", () => {});
    vi.advanceTimersByTime(60_000);
    expect(await listIds(server, "TYPE", "pubsub")).toEqual([id]);
    await end();
    vi.advanceTimersByTime(30_000);
    vi.useRealTimers();
    await expect.poll(() => listIds(server), { ...QUICKLY, timeout: 15_000 }).not.toContain(id);
  });

  it("a test that runs its pending fake timers after a wait does not jump to the end of the idle time", async (test) => {
    const { node, server } = await openNode(kind, test);
    await untilUnsubscribed(server);
    await waitOnce(node, server, () =>
      vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date"] }),
    );
    const startMs = Date.now();
    vi.runOnlyPendingTimers();
    const jumpMs = Date.now() - startMs;
    vi.useRealTimers();
    expect(jumpMs).toBeLessThan(3_000);
  });

  it.for([
    ["monotonic", performance],
    ["wall", Date],
  ] as const)(
    "the connection for subscriptions is not used again if the %s clock shows that the process was frozen",
    async ([, clock], test) => {
      const { node, server } = await openNode(kind, test);
      const first = await waitOnce(node, server);
      await untilUnsubscribed(server);
      const now = clock.now.bind(clock);
      vi.spyOn(clock, "now").mockImplementation(() => now() + 31_000);
      expect(await waitOnce(node, server)).not.toBe(first);
    },
  );

  it("the idle connection for subscriptions ends when that for locks is replaced, as the server may have changed", async (test) => {
    const { node, server } = await openNode(kind, test);
    const lockId = await send(node, ["CLIENT", "ID"]);
    const first = await waitOnce(node, server);
    await untilUnsubscribed(server);
    await server.command("CLIENT", "KILL", "ID", `${lockId}`);
    await expect.poll(() => outcome(send(node, ["PING"])), QUICKLY).toBe("PONG");
    expect(await waitOnce(node, server)).not.toBe(first);
  });

  it("a Worker closes the connection for subscriptions after the last one", async (test) => {
    vi.stubGlobal(
      "WebSocketPair",
      class {
        readonly 0 = { readyState: 0 };
      },
    );
    test.onTestFinished(() => void vi.unstubAllGlobals());
    const { node, server, client, forwarder } = await openNode(kind, test);
    await send(node, ["PING"]);
    const id = await waitOnce(node, server);
    await expect.poll(() => listIds(server), { ...QUICKLY, timeout: 15_000 }).not.toContain(id);
    // The adapter needs the global until the client has ended.
    await client.close();
    await expect.poll(() => forwarder.connections, QUICKLY).toBe(0);
  });
});

it.concurrent.for(adapterKinds)(
  "a release that is called just before the close of $kind removes its key",
  async (kind, test) => {
    const { server, client, node } = await openNode(kind, test);
    const redlock = new Redlock([node], { ttlMs: 600_000, nodeTimeoutMs: 5_000 });
    const resource = crypto.randomUUID();
    await redlock.using(resource, () => {});
    const lease = await redlock.acquire(resource);
    await Promise.all([lease.release(), client.close()]);
    await test.expect.poll(() => server.command("EXISTS", `lock:${resource}`)).toBe(0);
    await redlock.close({ graceMs: 0 });
  },
);

it.concurrent.for(clientKinds)(
  "a release by owner waits for a server that is away, or repeats its deletion there, over $kind",
  async ({ open, topology }, { expect, onTestFinished }) => {
    const server = (topology === "cluster" ? cluster : watched).servers[0] as RealServer;
    const proxy = await tcpProxy(server);
    const client = open({ master: server.port, via: proxy.port, sentinel: watched.sentinel.port });
    const node = client.createNode();
    const options = { nodeTimeoutMs: 5_000, onNodeListMismatch: "ignore" } as const;
    const alone = new Redlock([node], options);
    const inMinority = new Redlock([node, memoryNode(), memoryNode()], options);
    onTestFinished(async () => {
      await Promise.all([alone.close({ graceMs: 0 }), inMinority.close({ graceMs: 0 })]);
      await client.close().finally(() => proxy.stop());
    });
    await Promise.all([client.ready, answering(node)]);
    const tag = `{${crypto.randomUUID()}}`;
    const countKeys = () => server.command("EXISTS", `lock:${tag}a`, `lock:${tag}b`);
    const ann = { owner: "ann", ttlMs: 600_000 };
    await tryAcquireOrExtendByOwner(alone, `${tag}a`, ann);
    await tryAcquireOrExtendByOwner(inMinority, `${tag}b`, ann);
    await expect.poll(countKeys).toBe(2);

    await proxy.refuse();
    const failures = [alone, inMinority].map(
      (redlock) => new Promise((resolve) => redlock.on("nodeFailed", resolve)),
    );
    const waiting = releaseByOwner(alone, `${tag}a`, { ...ann, outageWaitMs: 60_000 });
    expect(await releaseByOwner(inMinority, `${tag}b`, ann)).toBe("released");
    await Promise.all(failures);
    // Long enough for a repetition to fail, too.
    await sleep(1_500);
    expect(await countKeys()).toBe(2);
    await proxy.listen();
    expect(await waiting).toBe("released");
    await expect.poll(countKeys, { timeout: 45_000 }).toBe(0);
  },
);

/** Starts a program of the folder `fixtures`. It proceeds to its next step at SIGUSR2. */
async function startProgram(name: string, ports: readonly number[], test: TestContext) {
  const child = spawnScript(new URL(`fixtures/${name}.ts`, import.meta.url), ports.map(String));
  test.onTestFinished(() => void child.kill("SIGKILL"));
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += text));
  const end = once(child, "close");
  const says = (word: string) =>
    test.expect.poll(() => output, { timeout: 90_000 }).toContain(word);
  return { says, end, proceed: () => child.kill("SIGUSR2") };
}

it.concurrent("no connection of any adapter keeps the process alive", async (test) => {
  const ports = [watched.servers[0].port, watched.sentinel.port, cluster.servers[0]!.port];
  const { says, end } = await startProgram("keep-connections", ports, test);
  await says("idle");
  test.expect(await outcome(end, 15_000)).toEqual([0, null]);
});

it.concurrent("a process ends soon after it has closed its clients, even if servers hang or were killed", async (test) => {
  await using pool = await startServers(5);
  await using hanging = await startCluster(1);
  const [hung, killed, ...healthy] = pool.servers as [RealServer, RealServer, ...RealServer[]];
  const ports = [...hanging.servers, ...pool.servers].map(({ port }) => port);
  for (const server of healthy) await server.command("SET", "lock:taken", "by another");
  const { says, end, proceed } = await startProgram("close-clients", ports, test);
  await says("holding");
  await Promise.all([hanging.servers[0]!.hang(), hung.hang(), killed.kill()]);
  proceed();
  const readWaiters = () => healthy[0]!.command("PUBSUB", "CHANNELS", "lock:taken:line*");
  await test.expect.poll(readWaiters).toHaveLength(kindsWith("server").length);
  // Long enough for further attempts to connect.
  await sleep(1_000);
  proceed();
  await says("closed");
  test.expect(await outcome(end, 15_000)).toEqual([0, null]);
});

it.concurrent("holders that wait for their servers do not keep a process alive after it has closed its clients", async (test) => {
  await using ownWatched = await startSentinel();
  await using ownCluster = await startCluster(1);
  const masters = [ownWatched.servers[0], ownCluster.servers[0]!] as const;
  const ports = [masters[0].port, ownWatched.sentinel.port, masters[1].port];
  const { says, end, proceed } = await startProgram("close-in-outage", ports, test);
  await says("holding");
  await Promise.all(masters.map((master) => master.kill()));
  // Long enough for further attempts to connect.
  await sleep(1_000);
  proceed();
  await says("closed");
  test.expect(await outcome(end, 30_000)).toEqual([0, null]);
});

describe.each([true, false])("behind a lazy Proxy (binds methods: %s)", (binds) => {
  const wrap = <Client extends object>(client: Client) => lazy(() => client, binds);

  it.concurrent.for(adapterKinds)(
    "$kind locks and subscribes, and the connections end with it",
    async (kind, test) => {
      const { server, client, forwarder } = await openClient(kind, test);
      const nodes = [client.createNode(wrap), client.createNode(wrap)];
      await client.ready;
      const resource = crypto.randomUUID();
      const [first, second] = nodes.map((node) => new Redlock([node], { nodeTimeoutMs: 5_000 }));
      await first!.using(resource, async () => {
        test.expect(await second!.tryAcquire(resource)).toBeNull();
      });
      const ids = await Promise.all(nodes.map((node) => send(node, ["CLIENT", "ID"])));
      test.expect(ids[0]).toBe(ids[1]);
      if (kind.topology !== "pool") await hearMessage(nodes[0]!, server);
      await client.close();
      await test.expect.poll(() => forwarder.connections, QUICKLY).toBe(0);
    },
  );
});
