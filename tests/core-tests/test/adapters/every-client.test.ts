import { once } from "node:events";
import { type RedisNode, Redlock } from "@redlatch/core";
import {
  lazy,
  outcome,
  type RealServer,
  type ServerPool,
  spawnScript,
  startCluster,
  startForwarder,
  startSentinel,
  type WatchedServers,
} from "@redlatch/test-servers";
import { afterAll, afterEach, beforeAll, describe, expect, it, type TestContext, vi } from "vitest";
import { type ClientKind, clientKinds } from "./client-kinds.ts";
import { send } from "./clients.ts";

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
async function openClient({ open, isCluster }: ClientKind, { onTestFinished }: TestContext) {
  const server = (isCluster ? cluster : watched).servers[0] as RealServer;
  const forwarder = await startForwarder(server);
  const client = open({
    master: server.port,
    via: forwarder.port,
    sentinel: watched.sentinel.port,
  });
  onTestFinished(() => client.close().finally(forwarder.stop));
  return { server, forwarder, client };
}

async function openNode(kind: ClientKind, test: TestContext) {
  const opened = await openClient(kind, test);
  await opened.client.ready;
  return { ...opened, node: opened.client.createNode() };
}

/** Subscribes to a new channel, and resolves when a message has arrived there. */
async function hearMessage(node: RedisNode, server: RealServer): Promise<() => Promise<void>> {
  const channel = crypto.randomUUID();
  const listener = vi.fn();
  const end = await node.subscribe!(channel, listener);
  await server.command("PUBLISH", channel, "");
  await vi.waitFor(() => expect(listener).toHaveBeenCalledOnce(), { ...QUICKLY, timeout: 30_000 });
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

const subscribing = clientKinds.filter(({ isPool }) => !isPool);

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

it("no connection of any adapter keeps the process alive", async () => {
  const ports = [watched.servers[0].port, watched.sentinel.port, cluster.servers[0]?.port];
  const script = new URL("fixtures/keep-connections.ts", import.meta.url);
  const child = spawnScript(script, ports.map(String));
  const exit = once(child, "exit");
  const [output] = await Promise.race([once(child.stdout, "data"), exit]);
  expect(String(output)).toContain("idle");
  const end = await outcome(exit, 15_000);
  child.kill("SIGKILL");
  expect(end).toEqual([0, null]);
});

describe.each([true, false])("behind a lazy Proxy (binds methods: %s)", (binds) => {
  const wrap = <Client extends object>(client: Client) => lazy(() => client, binds);

  it.concurrent.for(clientKinds)(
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
      if (!kind.isPool) await hearMessage(nodes[0]!, server);
      await client.close();
      await test.expect.poll(() => forwarder.connections, QUICKLY).toBe(0);
    },
  );
});
