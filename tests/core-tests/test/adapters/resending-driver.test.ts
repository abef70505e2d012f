import { type Command, defineNode } from "@redlatch/core";
import { type SupervisedNodeOptions, supervisedNode } from "@redlatch/driver";
import { ioredisNode } from "@redlatch/ioredis";
import { type RealServer, startServers, startTwemproxy, tcpProxy } from "@redlatch/test-servers";
import { conformanceCases } from "@redlatch/testing/conformance";
import { Redis, type RedisOptions } from "ioredis";
import { beforeEach, expect, it, onTestFinished, vi } from "vitest";

// The conformance case that ends a connection. conformance.test.ts runs it with the adapters.

const { run } = conformanceCases.find(({ name }) => name.startsWith("resends nothing"))!;
const NO_RECONNECTION = { retryStrategy: null };

let server: RealServer;

beforeEach(async () => {
  const pool = await startServers(1);
  server = pool.servers[0]!;
  return () => pool.stop();
});

function createNode(
  clientOptions: Omit<RedisOptions, "replyMapping">,
  options?: SupervisedNodeOptions,
) {
  const { host, port } = server;
  const node = supervisedNode(
    "cache",
    async ({ onClose }) => {
      const client = new Redis({ host, port, lazyConnect: true, ...clientOptions });
      client.on("error", () => {}).on("end", onClose);
      await client.connect();
      return { send: (command) => client.call(...command), close: () => client.disconnect() };
    },
    options,
  );
  onTestFinished(() => node.close());
  return node;
}

it("a driver whose client reconnects and resends fails, and is told the cure", async () => {
  await expect(run(createNode({}))).rejects.toThrow(/^cache: .* Turn off .* `ordered: false`/);
});

it("a driver whose client resends passes with ordered: false", () =>
  run(createNode({}, { ordered: false })));

it("a pool with minReplicas fails, and is told the cure", async () => {
  let count = 0;
  const openPool = () => ({ send: async () => count++ % 2, close() {} });
  const node = supervisedNode("cache", openPool, { minReplicas: 1 });
  onTestFinished(() => node.close());
  await expect(run(node)).rejects.toThrow(/^cache: a pool or a proxy .* a single connection/);
});

it("a right driver with minReplicas passes", () =>
  run(createNode(NO_RECONNECTION, { minReplicas: 1 })));

it("a right driver passes, and no other client loses its connection", async () => {
  const other = new Redis(server.port, server.host);
  onTestFinished(() => other.disconnect());
  const id = await other.client("ID");
  await run(createNode(NO_RECONNECTION));
  expect(await other.client("ID")).toBe(id);
});

it("the end of the connection disturbs no case that runs at the same time", async () => {
  const node = createNode(NO_RECONNECTION);
  const others = conformanceCases.filter(({ name }) => /^passes (values|keys)/.test(name));
  await Promise.all([others[0]!.run(node), run(node), others[1]!.run(node), run(node)]);
});

it("an ordered node of defineNode keeps its connection", async () => {
  const send = vi.fn(async () => 1);
  await run(defineNode("cache", send, { ordered: true }));
  expect(send).not.toHaveBeenCalled();
});

it.for(["-client", "-@dangerous", "-ping"])(
  "a right driver and an adapter pass with the ACL %s",
  async (rule) => {
    await server.command("ACL", "SETUSER", "app", "on", ">secret", "~*", "+@all", rule, "+info");
    const login = { username: "app", password: "secret" };
    const client = new Redis(server.port, server.host, login);
    onTestFinished(() => client.disconnect());
    for (const node of [createNode({ ...NO_RECONNECTION, ...login }), ioredisNode(client)]) {
      await run(node);
      expect(node.ordered).toBe(true);
    }
  },
);

it("a right driver passes behind a TCP proxy", async () => {
  await using proxy = await tcpProxy(server);
  await run(createNode({ ...NO_RECONNECTION, port: proxy.port }));
});

it("a right driver passes behind twemproxy", async () => {
  const proxy = await startTwemproxy([server]);
  onTestFinished(() => proxy.stop());
  const quiet = { protocol: 2, enableReadyCheck: false, disableClientInfo: true } as const;
  await run(createNode({ ...NO_RECONNECTION, ...quiet, port: proxy.port }));
});

it.for([
  { proxy: "answers CLIENT with OK", answer: () => "OK" },
  { proxy: "has several connections to the server", answer: (count: number) => count % 2 },
])("no connection is ended behind a proxy that $proxy", async ({ answer }) => {
  const commands: Command[] = [];
  const node = supervisedNode("cache", () => ({
    send: async (command) => answer(commands.push(command)),
    close() {},
  }));
  onTestFinished(() => node.close());
  await run(node);
  expect(commands.flat()).not.toContain("KILL");
});
