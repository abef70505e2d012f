import { lazy } from "@redlatch/test-servers";
import { describe, expect, it } from "vitest";
import { ioredisNode } from "../src/index.ts";
import { closing, drivers } from "./drivers.ts";

const make = (client: unknown) => () => ioredisNode(client as never);

it("a client of node-redis is refused with the name of its package", () => {
  const nodeRedis = { isOpen: true, isReady: true, options: {}, sendCommand() {} };
  expect(make(nodeRedis)).toThrow(TypeError);
  expect(make(nodeRedis)).toThrow("node-redis: use @redlatch/redis");
  expect(make(lazy(() => nodeRedis))).toThrow("node-redis: use @redlatch/redis");
});

it("a client of Upstash is refused with the name of its package, whether its commands are in a proxy or not", () => {
  const upstash = { client: {}, opts: {}, exec() {}, createScript() {} };
  expect(make(upstash)).toThrow("Upstash: use @redlatch/upstash");
  expect(make(lazy(() => upstash))).toThrow("@redlatch/upstash");
});

it.each([
  [undefined, "undefined"],
  [null, "null"],
  [{}, "Object"],
  // The class of ioredis-mock.
  [new (class _RedisMock {})(), "_RedisMock"],
  [5, "Number"],
  [() => {}, "Function"],
])("a client is refused if it is %s", (client, description) => {
  expect(make(client)).toThrow(TypeError);
  expect(make(client)).toThrow(
    `client of ioredis 5 or 6, like new Redis(url), got ${description}. For tests, use memoryNode()`,
  );
});

it("a client of an old ioredis is refused with its version", () => {
  const old = new (class Redis {
    readonly status = "wait";
    readonly options = {};
    sendCommand(): void {}
  })();
  expect(make(old)).toThrow(/client of ioredis 5 or 6, .*, got ioredis 4 or older$/);
});

it("a URL in place of a client is refused without showing it", () => {
  expect(make("redis://:secret@host")).toThrow(/like new Redis\(url\), got String\./);
  expect(make("redis://:secret@host")).not.toThrow(/secret/);
});

describe.each(drivers)("a replica's client of $driver", ({ Redis }) => {
  it.each([
    { readOnly: true },
    { sentinels: [{ host: "127.0.0.1", port: 1 }], name: "main", role: "slave" as const },
  ])("a replica's client is refused, as a replica's replies are never votes: %o", (options) => {
    const client = closing(new Redis({ ...options, lazyConnect: true }));
    expect(make(client)).toThrow("got a replica's");
  });
});

describe.each(drivers)("a client of $driver with a URL where an address belongs", (driver) => {
  const Redis = driver.Redis as new (...args: unknown[]) => { disconnect(): void };
  const url = "redis://user:secret@127.0.0.1:1";
  const lazyConnect = true;

  it.each([
    [{ host: url, lazyConnect }],
    [{ host: "user:secret@127.0.0.1", lazyConnect }],
    [{ path: url, lazyConnect }],
    // What ioredis takes for the path of a socket.
    ["redis//:secret@127.0.0.1:1", { lazyConnect }],
    ["redis:/user:secret@127.0.0.1:1", { lazyConnect }],
    [{ sentinels: [{ host: "127.0.0.1" }, { host: url }], name: "main", lazyConnect }],
  ])(
    "a URL in place of an address is refused, and not shown, as the driver's errors would show it: %o",
    (...args) => {
      const client = closing(new Redis(...args));
      expect(make(client)).toThrow(/got a URL for a host or path$/);
    },
  );

  it("a URL in place of a host is also refused among a Cluster's start-up nodes, which may be URLs themselves", () => {
    const cluster = (...nodes: ConstructorParameters<typeof driver.Cluster>[0]) =>
      closing(new driver.Cluster(nodes, { lazyConnect }));
    expect(make(cluster("redis://a", { host: url }))).toThrow(/URL for a host or path$/);
    expect(make(cluster(url))).not.toThrow();
  });

  it("a long host made of colons does not block the process", () => {
    const client = closing(new Redis({ host: ":".repeat(65_536), lazyConnect }));
    const startMs = performance.now();
    make(client)();
    expect(performance.now() - startMs).toBeLessThan(500);
  });

  it("a client with any other address is accepted", () => {
    for (const address of ["redis://user:secret@a:1", "/run/redis@1/redis.sock", "/run/a:1.sock"]) {
      expect(make(closing(new Redis(address, { lazyConnect })))).not.toThrow();
    }
    expect(make(closing(new Redis({ host: "fe80::1", lazyConnect })))).not.toThrow();
  });
});
