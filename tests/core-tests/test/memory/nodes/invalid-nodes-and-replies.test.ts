import { runInNewContext } from "node:vm";
import { defineNode, type RedisNode, Redlock, type RedlockOptions } from "@redlatch/core";
import { describe, expect, it } from "vitest";
import { only } from "../recording-node.ts";
import { storeNodeList } from "../stored-node-list.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";

const BROKEN: readonly (readonly [what: string, send: () => unknown, cause: RegExp])[] = [
  ["throws synchronously", () => thrown(new Error("sync")), /sync/],
  ["throws undefined synchronously", () => thrown(undefined), /undefined/],
  ["rejects with undefined", () => Promise.reject(undefined), /undefined/],
  ["rejects with null", () => Promise.reject(null), /null/],
  ["rejects with text", () => Promise.reject("text"), /text/],
  ["rejects with a number", () => Promise.reject(7), /7/],
  ["rejects with an object", () => Promise.reject({ code: 1 }), /object/],
  ["rejects with an object without prototype", () => Promise.reject(Object.create(null)), /./],
  ["rejects with a symbol", () => Promise.reject(Symbol("why")), /why/],
  ["never settles", () => new Promise(() => {}), /no answer within \d+ ms/],
  ["returns undefined", () => undefined, /undefined/],
  ["returns null", () => null, /null/],
  ["resolves OK", async () => "OK", /OK/],
  ["resolves null", async () => null, /null/],
  ["resolves true", async () => true, /boolean/],
  ["resolves an array", async () => [1], /object/],
  ["resolves an object", async () => ({ result: 1 }), /object/],
  ["resolves NaN", async () => Number.NaN, /NaN/],
  ["resolves 2", async () => 2, /2/],
  ["resolves a web page", async () => "<html>502 Bad Gateway</html>", /html/],
  ["resolves an Error", async () => new Error("ERR in a pipeline"), /./],
  ["resolves bytes that are no text", async () => new Uint8Array([0xff, 0xfe]), /unexpected/],
  ["is a hostile thenable", () => hostile(), /hostile/],
];

function thrown(error: unknown): never {
  throw error;
}

const hostile = (): unknown => ({
  // biome-ignore lint/suspicious/noThenProperty: a hostile thenable is the point
  get then() {
    return thrown(new Error("hostile"));
  },
});

function redlockWith(
  setup: TestSetup,
  broken: number,
  send: () => unknown,
  options: RedlockOptions = {},
) {
  const nodes: RedisNode[] = setup.nodes.map((node, index) =>
    index < broken ? defineNode(`broken-${index}`, send as RedisNode["send"]) : node,
  );
  storeNodeList(
    setup.nodes.map(({ memory }) => memory),
    nodes.map(({ name }) => name),
  );
  return new Redlock(nodes, { clock: setup.clock, ...options });
}

describe.each(BROKEN)("a node that %s", (_, send, cause) => {
  it("a broken node gives a failed vote with its cause, and a minority of them blocks nobody", async () => {
    const setup = createSetup();
    const redlock = redlockWith(setup, 2, send);
    const lease = await setup.run(redlock.acquire("a"));
    expect(setup.clock.now).toBe(0);
    await setup.run(lease.extend());
    expect(await setup.release(lease)).toBe("released");
    await setup.clock.advance(500);
    const failed = lease.votes.filter((vote) => vote.outcome === "failed");
    expect(failed.map(({ node }) => node)).toEqual(["broken-0", "broken-1"]);
    for (const vote of failed) {
      expect(vote.cause).toBeInstanceOf(Error);
      expect(vote.cause.message).toMatch(cause);
    }
  });

  it("a majority of broken nodes makes the quorum unreachable within a bounded time", async () => {
    const setup = createSetup();
    const redlock = redlockWith(setup, 3, send);
    const failures = heard(redlock, "nodeFailed");
    const error = await setup.failure(redlock.acquire("a", { waitMs: 0 }));
    expect(error).toMatchObject({ code: "QUORUM_UNREACHABLE" });
    expect(setup.clock.now).toBeLessThanOrEqual(2_000);
    await setup.clock.settle();
    expect(setup.keys()).toEqual([]);
    expect(failures).toHaveLength(3);
    const inspection = await setup.run(redlock.inspect("a"));
    expect(inspection.verdict).toBe("unreachable");
    expect(await setup.run(redlock.forceRelease("a"))).toBe("unreachable");
  });
});

const refuse = (): never => thrown(new TypeError("no such property"));

function createRevokedProxy(): object {
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  return proxy;
}

it.each<[string, PropertyDescriptor]>([
  ["has a message that is no text", { value: { message: Object.create(null) } }],
  ["has a getter that throws", { value: Object.defineProperty({}, "command", { get: refuse }) }],
  ["is a Proxy that throws", { value: new Proxy({}, { get: refuse }) }],
  ["is a revoked Proxy", { value: createRevokedProxy() }],
  ["is a getter that throws", { get: refuse }],
])("a call fails with the driver's message if the cause of that error %s", async (_, cause) => {
  const setup = createSetup(1);
  const send = () => Promise.reject(Object.defineProperty(new Error("refused"), "cause", cause));
  const error = await setup.failure(redlockWith(setup, 1, send).acquire("a", { waitMs: 0 }));
  expect((error as Error).message).toContain("broken-0: refused");
});

it("the search for passwords ends even if each cause of an error has another one", async () => {
  const setup = createSetup(1);
  let reads = 0;
  // The limit only keeps this test from hanging if the search has none.
  const createError = (): Error =>
    Object.defineProperty(new Error("refused"), "cause", {
      get: () => (++reads < 10_000 ? createError() : undefined),
    });
  const send = () => Promise.reject(createError());
  await setup.failure(redlockWith(setup, 1, send).acquire("a", { waitMs: 0 }));
  expect(reads).toBeLessThan(1_000);
});

it("a failed vote names its cause even if the driver's errors come from another realm", async () => {
  const setup = createSetup(1);
  setup.node(0).fault = () => Promise.reject(runInNewContext("new Error('connect ECONNREFUSED')"));
  const error = await setup.failure(setup.redlock().acquire("a", { waitMs: 0 }));
  expect((error as Error).message).toMatch(/ECONNREFUSED/);
});

it.each([
  "WRONGTYPE Operation against a key holding the wrong kind of value",
  "READONLY You can't write against a read only replica.",
  "NOAUTH Authentication required.",
  "CROSSSLOT Keys in request don't hash to the same slot",
  "CLUSTERDOWN The cluster is down",
  "LOADING Redis is loading the dataset in memory",
  "OOM command not allowed when used memory > 'maxmemory'.",
  "BUSY Redis is busy running a script",
  "NOPERM this user has no permissions",
])("the error reply %s is a failed vote with that cause", async (reply) => {
  const setup = createSetup();
  const redlock = redlockWith(setup, 2, () => Promise.reject(new Error(reply)));
  const lease = await setup.run(redlock.acquire("a"));
  const causes = lease.votes.flatMap((vote) => (vote.outcome === "failed" ? [vote.cause] : []));
  expect(causes).toHaveLength(2);
  for (const { message } of causes) expect(message).toContain(reply);
  await setup.release(lease);
});

it("the vote for a CROSSSLOT error explains hash tags", async () => {
  const setup = createSetup(1);
  setup.node(0).fault = () => Promise.reject(new Error("CROSSSLOT Keys in request"));
  const error = await setup.failure(setup.redlock().acquire(["a", "b"], { waitMs: 0 }));
  expect((error as Error).message).toMatch(/hash tag.*\{.+\}/);
});

it("the vote for a MOVED error says how to make a node of a Cluster", async () => {
  const setup = createSetup(1);
  setup.node(0).fault = () => Promise.reject(new Error("MOVED 12182 127.0.0.1:7003"));
  const error = await setup.failure(setup.redlock().acquire("a", { waitMs: 0 }));
  expect((error as Error).message).toMatch(
    /MOVED 12182 127.0.0.1:7003: a Redis Cluster is one node: use ioredisNode\(new Cluster/,
  );
});

it("a real WRONGTYPE error leaves the other data alone", async () => {
  const setup = createSetup(3);
  const before = [0, 1].map((index) => {
    setup.node(index).memory.execute(["HSET", "other", "field", "value"]);
    return setup.node(index).memory.dump();
  });
  const redlock = setup.redlock({ keyPrefix: "", onNodeListMismatch: "ignore" });
  const error = await setup.failure(redlock.acquire("other", { waitMs: 0 }));
  expect(error).toMatchObject({ code: "QUORUM_UNREACHABLE" });
  expect((error as Error).message).toMatch(/WRONGTYPE/);
  expect([0, 1].map((index) => setup.node(index).memory.dump())).toEqual(before);
  for (const { memory } of setup.nodes) memory.flush();
});

it.each([
  ["bigint", (reply: unknown) => (typeof reply === "number" ? BigInt(reply) : reply)],
  ["text", (reply: unknown) => String(reply)],
  ["bytes", (reply: unknown) => new TextEncoder().encode(String(reply))],
])("a driver may return every reply as %s", async (_, convert) => {
  const setup = createSetup(3);
  for (const node of setup.nodes) node.fault = async (_sent, execute) => convert(await execute());
  const redlock = setup.redlock({ owner: "me" });
  const lease = await setup.run(redlock.acquire("a"));
  expect(await setup.run(redlock.inspect("a"))).toMatchObject({
    verdict: "held",
    holder: { owner: "me", remainingMs: 10_000 },
  });
  await setup.run(lease.extend());
  const other = setup.redlock();
  expect(await setup.run(other.tryAcquire("a"))).toBeNull();
  const taker = await setup.run(other.restore(lease.handOver()));
  expect(await setup.release(taker)).toBe("released");
});

it("a script that a node does not know is sent whole to that node only", async () => {
  const setup = createSetup(3);
  setup.node(0).memory.flushScripts();
  const lease = await setup.run(setup.redlock().acquire("a"));
  const names = setup.nodes.map(({ sent }) => sent.map(({ command }) => command[0]));
  expect(names).toEqual([["EVALSHA", "EVAL"], ["EVALSHA"], ["EVALSHA"]]);
  expect(setup.values()).toEqual(["t1", "t1", "t1"]);
  expect(await setup.release(lease)).toBe("released");
  setup.node(0).sent.length = 0;
  await setup.release(await setup.run(setup.redlock().acquire("a")));
  expect(setup.node(0).sent.map(({ command }) => command[0])).toEqual(["EVALSHA", "EVALSHA"]);
});

it("a held lease survives a restart of all nodes that makes them forget the scripts", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock().acquire("a"));
  for (const { memory } of setup.nodes) memory.restart({ persistence: "all" });
  await setup.run(lease.extend());
  expect(await setup.release(lease)).toBe("released");
});

it("an unknown script is recognised in the words of other drivers", async () => {
  const setup = createSetup(1);
  for (const error of [
    new Error("NoScriptError: no matching script"),
    new Error("ERR NOSCRIPT No matching script."),
    // Not an `instanceof Error` here, as under Jest.
    runInNewContext("new Error('NOSCRIPT No matching script.')"),
  ]) {
    let asked = 0;
    setup.node(0).fault = only("acquire", (sent, execute) => {
      if (sent.command[0] === "EVALSHA" && asked++ === 0) return Promise.reject(error);
      return execute();
    });
    await setup.release(await setup.run(setup.redlock().acquire("a", { waitMs: 0 })));
    expect(asked).toBe(1);
  }
});

it("a script is not sent whole after any other error", async () => {
  const setup = createSetup(1);
  setup.node(0).fault = only("acquire", () => Promise.reject(new Error("READONLY")));
  await setup.failure(setup.redlock().acquire("a", { waitMs: 0 }));
  expect(setup.sent("acquire")).toHaveLength(1);
});

describe("nodes", () => {
  const node = (name: string, client?: object): RedisNode =>
    defineNode(name, async () => 1, { client });

  it.each([
    ["none", []],
    ["undefined", undefined],
    ["null", null],
    ["one that is not in an array", node("a")],
    ["text", "redis://host"],
    ["a URL in an array", ["redis://host"]],
    ["a client instead of a node", [{ eval() {}, get() {} }]],
    ["a node without send", [{ name: "a" }]],
    ["a node without name", [{ send: async () => 1 }]],
    ["a hole", [undefined]],
  ])("the nodes of a Redlock may not be %s", (_, nodes) => {
    expect(() => new Redlock(nodes as never)).toThrow(TypeError);
    expect(() => new Redlock(nodes as never)).toThrow(/node/i);
  });

  it.each<[what: string, client: object, advice: string]>([
    [
      "an ioredis client behind a Proxy",
      new Proxy({}, { get: (_, name) => Reflect.get({ isCluster: false }, name) }),
      "ioredisNode(client) of @redlatch/ioredis",
    ],
    ["an ioredis client", { isCluster: false }, "ioredisNode(client) of @redlatch/ioredis"],
    ["a node-redis client", { isOpen: true }, "nodeRedisNode(client) of @redlatch/redis"],
    ["an Upstash client", { createScript() {} }, "upstashNode(client) of @redlatch/upstash"],
  ])(
    "the nodes of a Redlock may not be %s, and the error names its adapter",
    (_, client, advice) => {
      for (const nodes of [[client], client]) {
        expect(() => new Redlock(nodes as never)).toThrow(`use ${advice}`);
      }
    },
  );

  it("a node may not be a mock, and the error names its class and the memory node", () => {
    class RedisMock {}
    const make = () => new Redlock([new RedisMock()] as never);
    expect(make).toThrow(/got RedisMock: use .*memoryNode\(\) of @redlatch\/testing/);
  });

  it("the nodes of a Redlock may not be URLs, which the error does not show", () => {
    const make = () => new Redlock(["redis://:secret@host"] as never);
    expect(make).toThrow(/got String: use .*ioredisNode\(new Redis\(url\)\)/);
    expect(make).not.toThrow(/secret/);
  });

  it("a Redlock refuses a node outside an array, and an empty array", () => {
    for (const nodes of [node("a"), []]) {
      expect(() => new Redlock(nodes as never)).toThrow(
        "nodes must be an array of at least one RedisNode",
      );
    }
  });

  it("a node may say why commands have to wait, and the error of a command without a reply repeats it", async () => {
    const setup = createSetup(1);
    const silent = { name: "a", notReady: "still connecting", send: () => new Promise(() => {}) };
    const redlock = new Redlock([silent], { clock: setup.clock });
    const error = await setup.failure(redlock.acquire("a", { waitMs: 0 }));
    expect((error as Error).message).toMatch(/a: no answer within 2000 ms.*: still connecting/);
  });

  it("nodes may not share a name or a client, and no node may occur twice", () => {
    const client = {};
    const same = node("a");
    expect(() => new Redlock([node("a"), node("a")])).toThrow(/same name.*a/);
    expect(() => new Redlock([node("a", client), node("b", client)])).toThrow(/same client.*b/);
    const databases = ["redis-a:6379/1", "redis-a:6379", "redis-a:6379/2"].map((name) =>
      node(name),
    );
    expect(() => new Redlock(databases.slice(0, 2))).toThrow(/same address .redis-a:6379\)/);
    expect(() => new Redlock(databases.slice(1))).toThrow(/same address/);
    const sockets = ["/run/a.sock/1", "b"].map((name) => ({
      ...node(name),
      address: "/run/a.sock",
    }));
    expect(() => new Redlock(sockets)).toThrow(/same address .b\)/);
    expect(
      () => new Redlock(["eu/1", "eu/2", "a:1", "a:11/1"].map((name) => node(name))),
    ).not.toThrow();
    expect(() => new Redlock([same, node("b"), same])).toThrow(TypeError);
    expect(() => new Redlock([same, node("b"), same])).toThrow(/same node/);
  });

  it("each node may have its own client, or none", () => {
    expect(() => new Redlock([node("a", {}), node("b", {}), node("c")])).not.toThrow();
  });

  it("the list of nodes is copied, so that a later change does not change the quorum", async () => {
    const setup = createSetup(3);
    const list: RedisNode[] = [...setup.nodes];
    const redlock = new Redlock(list, { clock: setup.clock });
    list.length = 0;
    await setup.run(redlock.using("a", () => {}));
    expect(setup.sent("acquire")).toHaveLength(3);
  });

  it.each<[what: string, name: unknown, send: unknown]>([
    ["an empty name", "", async () => 1],
    ["a name that is no text", 1, async () => 1],
    ["no send", "a", undefined],
    ["a send that is no function", "a", {}],
  ])("a node cannot be defined with %s", (_, name, send) => {
    expect(() => defineNode(name as never, send as never)).toThrow(TypeError);
  });

  it("a node keeps what it was defined with", async () => {
    const client = {};
    const subscribe: NonNullable<RedisNode["subscribe"]> = async () => async () => {};
    const send = async () => 1;
    const defined = defineNode("a", send, { timeoutMs: 50, client, subscribe });
    expect(defined).toEqual({ name: "a", send, timeoutMs: 50, client, subscribe });
    expect(Object.keys(defineNode("a", send))).not.toContain("subscribe");
  });

  it("wrong options are refused before any I/O", async () => {
    const setup = createSetup(1);
    expect(() => setup.redlock({ ttlMs: 0 })).toThrow(RangeError);
    expect(() => setup.redlock({ ttl: 5 } as never)).toThrow(/ttlMs/);
    const redlock = setup.redlock();
    for (const call of [
      () => redlock.acquire("a", { ttlMs: 0.5 }),
      () => redlock.acquire("a", 5000 as never),
      () => redlock.acquire("a", { keyPrefix: "x" } as never),
      () => redlock.tryAcquire([]),
      () => redlock.acquire(""),
      () => redlock.acquire(Array.from({ length: 1_001 }, (_, index) => `r${index}`)),
      () => redlock.using("a", { ttl: 1 } as never, () => {}),
      () => redlock.inspect(""),
      () => redlock.forceRelease(undefined as never),
    ]) {
      const error = await setup.failure(call());
      expect(error instanceof TypeError || error instanceof RangeError).toBe(true);
    }
    expect(setup.sent()).toEqual([]);
  });
});
