import { Redlock } from "@redlatch/core";
import type { RedisOptions } from "ioredis";
import { describe, expect, it } from "vitest";
import { ioredisNode } from "../src/index.ts";
import { closing, drivers } from "./drivers.ts";

type Options = Omit<RedisOptions, "replyMapping">;

describe.each(drivers)("the name of a node over $driver", ({ Redis, Cluster }) => {
  const lazyConnect = true;
  const nodeName = (options: Options) => ioredisNode(closing(new Redis(options))).name;
  const clusterName = (...nodes: ConstructorParameters<typeof Cluster>[0]) =>
    ioredisNode(closing(new Cluster(nodes, { lazyConnect }))).name;

  it("a node's name is host:port", () => {
    expect(nodeName({ host: "redis-a", port: 6380, lazyConnect })).toBe("redis-a:6380");
    expect(nodeName({ lazyConnect })).toBe("localhost:6379");
  });

  it("a node's name contains the database unless it is 0", () => {
    expect(nodeName({ host: "redis-a", db: 3, lazyConnect })).toBe("redis-a:6379/3");
    expect(nodeName({ host: "redis-a", db: 0, lazyConnect })).toBe("redis-a:6379");
  });

  it("a node's name is the path of a socket", () => {
    expect(nodeName({ path: "/run/redis.sock", lazyConnect })).toBe("/run/redis.sock");
  });

  it("a node's name is the master's name with Sentinel", () => {
    const sentinels = [{ host: "10.0.0.1", port: 26379 }];
    expect(nodeName({ sentinels, name: "orders", lazyConnect })).toBe("orders");
  });

  it("a node's name never contains credentials", () => {
    const client = closing(new Redis("redis://user:secret@redis-a:6380/2", { lazyConnect }));
    expect(ioredisNode(client).name).toBe("redis-a:6380/2");
    expect(nodeName({ username: "user", password: "secret", host: "a", lazyConnect })).toBe(
      "a:6379",
    );
  });

  it("a node's name is the first start-up node of a Cluster, in whatever form it is given", () => {
    expect(clusterName({ host: "a", port: 7000 }, { host: "b" })).toBe("cluster:a:7000");
    expect(clusterName({ host: "a" })).toBe("cluster:a:6379");
    expect(clusterName("redis://user:secret@a:7000/0?password=p@ss")).toBe("cluster:a:7000");
    expect(clusterName("a:7000")).toBe("cluster:a:7000");
    expect(clusterName("127.0.0.1:7000")).toBe("cluster:127.0.0.1:7000");
    expect(clusterName(7000)).toBe("cluster:7000");
    expect(clusterName("redis://user:sec/ret@a:7000")).toBe("cluster:unnamed");
  });

  it("the user has to name a node if ioredis does not show a Cluster's start-up nodes", () => {
    const client = closing(new Cluster([{ host: "a" }], { lazyConnect }));
    const changed = Object.create(client, { startupNodes: { value: undefined } });
    expect(ioredisNode(changed).name).toBe("cluster:unnamed");
    expect(ioredisNode(changed, { name: "eu-1" }).name).toBe("eu-1");
  });

  it("a node keeps the name that it was given", () => {
    const client = closing(new Redis({ lazyConnect }));
    expect(ioredisNode(client, { name: "eu-1" }).name).toBe("eu-1");
    expect(ioredisNode(client, { name: undefined }).name).toBe("localhost:6379");
  });

  it.each<[Options, Options]>([
    [{ path: "/run/redis.sock" }, { path: "/run/redis.sock", db: 1 }],
    [
      { host: "a", db: 1 },
      { host: "a", db: 2 },
    ],
    [
      { name: "main", sentinels: [{ host: "s" }] },
      { name: "main", sentinels: [{ host: "s" }], db: 1 },
    ],
  ])("two databases of one server are refused, whatever their names: %j and %j", (...both) => {
    const [one, other] = both.map((options) => closing(new Redis({ ...options, lazyConnect })));
    const nodes = [ioredisNode(one as never), ioredisNode(other as never, { name: "eu-1" })];
    expect(() => new Redlock(nodes)).toThrow(/two nodes have the same address .eu-1\)/);
  });

  it.each<[Options, Options]>([
    [{ path: "/run/redis/1" }, { path: "/run/redis/2" }],
    [{ host: "a" }, { host: "b" }],
    [{ port: 7000 }, { port: 7001 }],
    [
      { name: "orders", sentinels: [{ host: "s" }] },
      { name: "billing", sentinels: [{ host: "s" }] },
    ],
    [
      { host: "a", tls: { servername: "b" } },
      { host: "a", tls: { servername: "c" } },
    ],
    [
      { name: "main", sentinels: [{ host: "s" }] },
      { name: "main", sentinels: [{ host: "t" }] },
    ],
  ])("separate servers are accepted if they have names of their own: %j and %j", (...both) => {
    const nodes = both.map((options, index) =>
      ioredisNode(closing(new Redis({ ...options, lazyConnect })), { name: `eu-${index}` }),
    );
    expect(() => new Redlock(nodes)).not.toThrow();
  });

  it("separate Clusters are accepted", () => {
    const clusters = ["a", "b"].map((host) => closing(new Cluster([{ host }], { lazyConnect })));
    expect(() => new Redlock(clusters.map((cluster) => ioredisNode(cluster)))).not.toThrow();
  });

  it("a node passes its client and its timeout to the core", () => {
    const client = closing(new Redis({ lazyConnect }));
    expect(ioredisNode(client, { timeoutMs: 250 })).toMatchObject({ timeoutMs: 250 });
    expect(ioredisNode(client).timeoutMs).toBeUndefined();
    expect(ioredisNode(client).client).toBe(client);
  });
});
