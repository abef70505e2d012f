import { Redlock } from "@redlatch/core";
import { describe, expect, it, vi } from "vitest";
import { nodeRedisNode } from "../src/index.ts";
import { drivers } from "./drivers.ts";

describe.each(drivers)("the name of a node over $driver", (driver) => {
  const { createClient, createClientPool, createCluster, createSentinel } = driver;
  type Root = Parameters<typeof createCluster>[0]["rootNodes"][number];
  const nodeName = (options?: Parameters<typeof createClient>[0]) =>
    nodeRedisNode(createClient(options)).name;
  const clusterName = (...rootNodes: Root[]) => nodeRedisNode(createCluster({ rootNodes })).name;

  it("a node's name is host:port", () => {
    expect(nodeName({ socket: { host: "redis-a", port: 6380 } })).toBe("redis-a:6380");
    expect(nodeName({ socket: { port: 6380 } })).toBe("localhost:6380");
    expect(nodeName()).toBe("localhost:6379");
    expect(nodeName({ url: "redis://redis-a:6380" })).toBe("redis-a:6380");
  });

  it("a node's name contains the database unless it is 0", () => {
    const socket = { host: "redis-a", port: 6379 };
    expect(nodeName({ socket, database: 3 })).toBe("redis-a:6379/3");
    expect(nodeName({ socket, database: 0 })).toBe("redis-a:6379");
    expect(nodeName({ url: "redis://redis-a:6379/3" })).toBe("redis-a:6379/3");
  });

  it("a node's name is the path of a socket", () => {
    expect(nodeName({ socket: { path: "/run/redis.sock" } as never })).toBe("/run/redis.sock");
  });

  it("a node's name is the first root node of a cluster", () => {
    expect(clusterName({ socket: { host: "a", port: 7000 } }, { url: "redis://b" })).toBe(
      "cluster:a:7000",
    );
    expect(clusterName({ socket: { host: "a" } })).toBe("cluster:a:6379");
    expect(clusterName({ url: "redis://a:7000" })).toBe("cluster:a:7000");
  });

  it("a node's name is a number for a pool and a sentinel, which do not show where they connect to", () => {
    const sentinelRootNodes = [{ host: "127.0.0.1", port: 1 }];
    const names = [
      createClientPool({ url: "redis://a" }),
      createClientPool({ url: "redis://b" }),
      createSentinel({ name: "main", sentinelRootNodes }),
    ].map((client) => nodeRedisNode(client).name);
    for (const name of names) expect(name).toMatch(/^node-redis-\d+$/);
    expect(new Set(names).size).toBe(3);
  });

  it("a node's name is a number for a cluster that does not show it either", () => {
    const cluster = Object.create(createCluster({ rootNodes: [] }), { _options: {} });
    expect(nodeRedisNode(cluster).name).toMatch(/^node-redis-\d+$/);
  });

  it("a node's name never contains credentials", () => {
    expect(nodeName({ url: "redis://user:secret@redis-a:6380/2" })).toBe("redis-a:6380/2");
    const socket = { host: "a", port: 1 };
    expect(nodeName({ username: "user", password: "secret", socket })).toBe("a:1");
    expect(clusterName({ url: "redis://user:secret@a:7000" })).toBe("cluster:a:7000");
    for (const url of ["redis://user:sec/ret@a:7000", "redis://user:sec?ret@a", "secret"]) {
      expect(clusterName({ url })).not.toMatch(/sec|ret/);
    }
  });

  it("a node keeps the name that it was given", () => {
    const client = createClient();
    expect(nodeRedisNode(client, { name: "eu-1" }).name).toBe("eu-1");
    expect(nodeRedisNode(client, { name: undefined }).name).toBe("localhost:6379");
  });

  it("two databases of one server are refused, whatever their names", () => {
    const urls = ["redis://localhost/1", "redis://localhost/2"];
    const path = "/run/redis.sock";
    const sockets = [{ socket: { path } }, { socket: { path }, database: 1 }] as never[];
    for (const [one, other] of [
      urls.map((url) => createClient({ url })),
      sockets.map(createClient),
    ]) {
      const nodes = [nodeRedisNode(one as never), nodeRedisNode(other as never, { name: "eu-1" })];
      expect(() => new Redlock(nodes)).toThrow(/two nodes have the same address .eu-1\)/);
    }
  });

  /** Creates all clients before their nodes, so that the last URL has overwritten the address in `socket`. */
  const shareSocket = (urls: string[], socket = {}) =>
    urls.map((url) => createClient({ url, socket })).map((client) => nodeRedisNode(client));

  it("separate servers are accepted and keep their names if their clients share a socket object", () => {
    const names = ["a:7000", "a:7001", "[::1]:7000", "b"];
    const nodes = shareSocket(names.map((name) => `redis://user:secret@${name}`));
    expect(() => new Redlock(nodes)).not.toThrow();
    expect(nodes.map(({ name }) => name)).toEqual(["a:7000", "a:7001", "[::1]:7000", "b:7000"]);
  });

  it("clients whose URLs have no port are named after the ports of their sockets", () => {
    const nodes = [6379, 7000, 7001].map((port) =>
      nodeRedisNode(createClient({ url: "redis://a", socket: { port } })),
    );
    expect(nodes.map(({ name }) => name)).toEqual(["a", "a:7000", "a:7001"]);
    expect(() => new Redlock(nodes)).not.toThrow();
  });

  it("two databases of one server are refused if their clients share a socket object", () => {
    const nodes = shareSocket(["redis://a:7000/1", "redis://b:7000", "redis://a:7000/2"]);
    expect(() => new Redlock(nodes)).toThrow("two nodes have the same address (a:7000/2)");
  });

  it.each([
    ["redis://a:7000/1", { host: "a", port: 7000 }],
    ["redis://a/1", { host: "a", port: 6379 }],
    ["redis://localhost:7000/1", { port: 7000 }],
    ["redis://[::1]:7000/1", { host: "::1", port: 7000 }],
    ["redis://[0:0:0:0:0:0:0:1]/1", { host: "::1" }],
  ])("%s and another database at the socket %o are refused", (url, socket) => {
    const nodes = [createClient({ url }), createClient({ socket, database: 2 })].map((client) =>
      nodeRedisNode(client),
    );
    expect(() => new Redlock(nodes)).toThrow("two nodes have the same address");
  });

  it.each([
    ["redis://a:7000", {}, "a:7000"],
    ["redis://a", {}, "a:7001"],
    ["redis://a:7000", { path: "/run/redis.sock" }, "/run/redis.sock"],
    [undefined, { host: "a", port: 7000 }, "b:7001"],
  ])(
    "a node has the address of its client's duplicate if the URL is %s and another client overwrites the socket %o",
    (url, options, address) => {
      const socket = { ...options };
      const client = createClient({ ...(url && { url }), socket });
      createClient({ url: "redis://b:7001", socket });
      expect(nodeRedisNode(client).address).toBe(`${address} `);
      const duplicate = client.duplicate({ socket: { ...socket } });
      const { path, host, port } = Object(duplicate.options.socket);
      expect(path ?? `${host}:${port}`).toBe(address);
    },
  );

  it.each([null, false, ""])("a client whose url is %j has the address of its socket", (url) => {
    const client = createClient({ url: url as never, socket: { host: "a", port: 7000 } });
    expect(nodeRedisNode(client)).toMatchObject({ name: "a:7000", address: "a:7000 " });
  });

  it("separate servers behind one TLS proxy are accepted if they have names of their own", () => {
    const nodes = ["a", "b"].map((servername) => {
      const client = createClient({ socket: { host: "proxy", tls: true, servername } });
      return nodeRedisNode(client, { name: servername });
    });
    expect(() => new Redlock(nodes)).not.toThrow();
  });

  it("separate servers, pools and clusters are accepted", () => {
    const clients = [
      ...["redis://a:7000", "redis://a:7001", "redis://b:7000"].map((url) => createClient({ url })),
      ...["/run/redis/1", "/run/redis/2"].map((path) =>
        createClient({ socket: { path } as never }),
      ),
      ...["redis://c", "redis://d"].map((url) => createClientPool({ url })),
      ...["redis://e", "redis://f"].map((url) => createCluster({ rootNodes: [{ url }] })),
    ];
    expect(() => new Redlock(clients.map((client) => nodeRedisNode(client)))).not.toThrow();
  });

  it("a node passes its client and its timeout to the core", () => {
    const client = createClient();
    expect(nodeRedisNode(client, { timeoutMs: 250 })).toMatchObject({ timeoutMs: 250 });
    expect(nodeRedisNode(client).timeoutMs).toBeUndefined();
    expect(nodeRedisNode(client).client).toBe(client);
  });
});

it("a node has the path in its unix: URL as its address, even if its client shares a socket object", () => {
  const socket = {};
  const addresses = [
    "unix:///run/a.sock?db=1",
    "unix://user:secret@/run/b%20c.sock",
    "unix:///run/d",
  ]
    .map((url) => drivers[0].createClient({ url, socket }))
    .map((client) => nodeRedisNode(client).address);
  expect(addresses).toEqual(["/run/a.sock ", "/run/b c.sock ", "/run/d "]);
});

it("a client of node-redis 5 can have a URL object as its url", () => {
  const client = drivers[1].createClient({ url: new URL("redis://a:7000/0") as never });
  expect(nodeRedisNode(client)).toMatchObject({ name: "a:7000", address: "a:7000 " });
});

it("all nodes of a pool have one name, so that a node for each request adds none", () => {
  const pool = drivers[0].createClientPool({ url: "redis://a" });
  expect(nodeRedisNode(pool).name).toBe(nodeRedisNode(pool).name);
});

it("pools get different names from two copies of the package", async () => {
  const names = new Set<string>();
  for (const url of ["redis://a", "redis://b"]) {
    vi.resetModules();
    const copy = await import("../src/index.ts");
    names.add(copy.nodeRedisNode(drivers[0].createClientPool({ url })).name);
  }
  expect(names.size).toBe(2);
});
