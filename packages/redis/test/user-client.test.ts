import { inspect } from "node:util";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { nodeRedisNode } from "../src/index.ts";
import {
  createNode,
  createSlowClient,
  FakeClient,
  FakeCluster,
  FakePool,
  FakeSentinel,
  peek,
  SCRIPT,
  sendScript,
} from "./fake-client.ts";

it("the connection for locks of an open client opens at once, ahead of the first command", async () => {
  const { client } = await createNode();
  expect(client.duplicates).toHaveLength(1);
});

it.each(["connect", "ready"])(
  "the connection for locks opens at the client's event %s, ahead of the first command",
  async (event) => {
    const { client } = await createNode(Object.assign(new FakeClient(), { isOpen: false }));
    expect(client.duplicates).toEqual([]);
    client.isOpen = true;
    client.emit(event);
    expect(client.duplicates).toHaveLength(1);
  },
);

it("locks keep their connection while only the user's client reconnects", async () => {
  const { client, node, own } = await createNode();
  client.fail(new Error("Socket closed unexpectedly"));
  expect(await peek(sendScript(node))).toBe(1);
  expect(own.commandNames).toEqual(["EVAL"]);
});

it("a client that gives up ends the connection for locks, and its error is passed on without the password", async () => {
  const { client, node, own } = await createNode(new FakeClient(), { name: "eu-1" });
  client.isOpen = false;
  client.fail(new Error("ERR unknown command 'HELLO', with args beginning with: 'pa55word'"));
  expect(own.isOpen).toBe(false);
  const error = inspect(await peek(sendScript(node)), { depth: Infinity });
  expect(error).toContain("not connected to eu-1: ERR unknown command");
  expect(error).not.toContain("pa55word");
});

it("a node over a client is ordered, and leaves the names of keys as they are", async () => {
  const { node } = await createNode();
  expect(node).toMatchObject({ ordered: true, atMostOnce: true, serverName: undefined });
  expect(node.colocate).toBeUndefined();
});

it("a node over a client says why its commands wait", async () => {
  const { node } = await createNode(createSlowClient());
  sendScript(node);
  expect(node.notReady).toMatch(/^still connecting/);
});

it("a node tells the core its minReplicas", () => {
  expect(nodeRedisNode(new FakeClient(), { minReplicas: 2 })).toMatchObject({ minReplicas: 2 });
});

it.each<[string, (client: FakeClient) => FakeClient | FakePool | FakeCluster | FakeSentinel]>([
  ["client", (client) => client],
  ["pool", (client) => new FakePool(client)],
  ["cluster", (client) => new FakeCluster(client)],
  ["sentinel", (master) => Object.assign(new FakeSentinel(), { master })],
])(
  "only the node with minReplicas waits for replicas, although another one has the same %s",
  async (_, wrap) => {
    const client = new FakeClient();
    const driver = wrap(client);
    for (const minReplicas of [0, 1])
      expect(await peek(sendScript(nodeRedisNode(driver, { minReplicas })))).toBe(1);
    const sent = client.duplicates.map(({ commandNames }) => commandNames);
    expect(sent).toEqual([["EVAL"], ["EVAL", "SET", "WAIT"]]);
  },
);

describe("while the server turns the connection for locks away", () => {
  const WRONGPASS = "WRONGPASS invalid username-password pair";
  const NOPERM = "NOPERM User default has no permissions";

  beforeEach(() => void vi.spyOn(console, "warn").mockImplementation(() => {}));

  /** Returns the reply or error of a script. */
  function sendWhileRefused(client: FakeClient, refusal: string, node = nodeRedisNode(client)) {
    const reply = sendScript(node);
    client.duplicates[0]!.fail(new Error(refusal));
    return peek(reply);
  }

  it("the user's client stands in for a refused connection without its type mapping", async () => {
    const client = createSlowClient();
    expect(await sendWhileRefused(client, WRONGPASS)).toBe(1);
    expect(client.calls).toContainEqual([SCRIPT, { typeMapping: {} }]);
  });

  it("a cluster's client stands in for a refused connection, without being asked for a database", async () => {
    const client = createSlowClient();
    const node = nodeRedisNode(new FakeCluster(client));
    expect(await sendWhileRefused(client, WRONGPASS, node)).toBe(1);
    expect(client.commandNames).toEqual(["EVAL"]);
  });

  it.each([{ isReady: false }, { isOpen: false }])(
    "a client that is reconnecting or closing does not stand in for a refused connection: %o",
    async (state) => {
      const client = createSlowClient();
      const node = nodeRedisNode(client);
      const reply = sendWhileRefused(client, WRONGPASS, node);
      Object.assign(client, state);
      expect(await reply).toMatchObject({ code: "NOT_SENT" });
    },
  );

  it("a client stands in after NOPERM, unless its credentials provider makes it the same user", async () => {
    expect(await sendWhileRefused(createSlowClient(), NOPERM)).toBe(1);
    const client = createSlowClient({ credentialsProvider: {} });
    expect(await sendWhileRefused(client, NOPERM)).toMatchObject({ code: "NOT_SENT" });
  });
});

it.each(["keyPrefix", "ttlMs", "minReplica"])(
  "the adapter refuses the option %s before it listens to its client",
  (name) => {
    const client = new FakeClient();
    expect(() => nodeRedisNode(client, { [name]: "" })).toThrow(
      `${name} is not an option of an adapter`,
    );
    expect(client.eventNames()).toEqual([]);
  },
);
