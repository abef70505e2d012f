import { expect, it, vi } from "vitest";
import { type BunNodeOptions, bunNode } from "../src/index.ts";
import { send, stubBun, useFakeBun } from "./fake-bun.ts";

useFakeBun();

const CACHE = "redis://cache.invalid:7000";

/** Returns the arguments with which a node creates Bun's client. */
async function readArguments(url: string, options?: BunNodeOptions) {
  const clients = stubBun();
  await send(bunNode(url, options));
  return clients[0]!;
}

const readAddress = (url: string, options?: BunNodeOptions) => bunNode(url, options).address;

it.each([
  ["redis://cache.invalid", "cache.invalid:6379"],
  ["rediss://user:secret@cache.invalid:7000/", "cache.invalid:7000"],
  ["redis+tls://cache.invalid:7000/0", "cache.invalid:7000"],
  ["valkey://cache.invalid:7000/12", "cache.invalid:7000/12"],
  ["valkeys://[::1]:7000", "[::1]:7000"],
  ["redis+unix:///run/a@/redis.sock", "/run/a@/redis.sock"],
  ["redis+tls+unix://user:secret@/run/redis.sock", "/run/redis.sock"],
  ["REDIS+UNIX://user:secret@/run/redis.sock", "/run/redis.sock"],
])("the node of %s is named %s", (url, name) => {
  expect(bunNode(url).name).toBe(name);
});

it.each([
  ["rediss://user:secret@cache.invalid/2", "rediss://user:secret@cache.invalid/2"],
  ["redis+unix://user:secret@/run/redis.sock", "redis+unix://user:secret@localhost/run/redis.sock"],
])("for %s, Bun gets the URL %s, and must not reconnect", async (given, passed) => {
  const { url, options } = await readArguments(given);
  expect(url).toBe(passed);
  expect(options).toStrictEqual({ autoReconnect: false });
});

it.each<[unknown, RegExp]>([
  [undefined, /got undefined\. Is an environment variable missing\?$/],
  [null, /got null\. Is an environment variable missing\?$/],
  ["", /got an empty string\. Is an environment variable missing\?$/],
  [{ password: "secret" }, /got object$/],
  ["redis://:secret@cache.invalid?db=1", /has a part after \? or #/],
  ["redis://cache.invalid#secret", /has a part after \? or #/],
  ["http://:secret@cache.invalid", /does not begin with redis:\/\//],
  ["redis+unix:secret", /does not begin with redis:\/\//],
  ["redis:///0", /has no host/],
  ["redis://cache.invalid/1secret", /has a database that is not a number/],
  ["redis://cache.invalid/secret/1", /has a database that is not a number/],
  ["redis+unix://user:12/secret@/run/redis.sock", /seems to have a \/ in its password/],
  ["redis://:secret@cache.invalid:port", /cannot be parsed/],
])("the URL %j is refused without showing any part of it", (url, message) => {
  const create = () => bunNode(url as string);
  expect(create).toThrow(TypeError);
  expect(create).toThrow(message);
  expect(create).not.toThrow("secret");
  expect(create).not.toThrow(expect.objectContaining({ cause: expect.anything() }));
});

it("a node passes its options to the core, and keeps the order of commands", () => {
  const options = { name: "cache", timeoutMs: 250, minReplicas: 2 };
  expect(bunNode(CACHE, options)).toMatchObject({ ...options, ordered: true, atMostOnce: true });
});

it("a node ignores colocate, because Bun's client has no Cluster", () => {
  expect(bunNode(CACHE, { colocate: () => "" } as BunNodeOptions).colocate).toBeUndefined();
});

it.each(["keyPrefix", "ttlMs", "minReplica"])("a node refuses the option %s", (name) => {
  expect(() => bunNode(CACHE, { [name]: 1 })).toThrow(`${name} is not an option of an adapter`);
});

it("nodes have the same address unless their servers or their names in the TLS handshake differ", () => {
  expect(readAddress(`${CACHE}/1`, { name: "other", tls: true })).toBe(readAddress(CACHE));
  expect(readAddress(CACHE, { tls: { servername: "one" } })).toBe(
    readAddress(CACHE, { tls: { serverName: "one" } }),
  );
  const addresses = [
    readAddress(CACHE),
    readAddress("redis://cache.invalid:7001"),
    readAddress(CACHE, { tls: { serverName: "one" } }),
    readAddress(CACHE, { tls: { serverName: "two" } }),
  ];
  expect(new Set(addresses).size).toBe(addresses.length);
});

it.each([
  ["a certificate", { ca: "pem", key: undefined }],
  ["only a false value", { rejectUnauthorized: false }],
  ["only inherited values", Object.create({ ca: "pem" })],
])("TLS options with %s reach Bun as they are", async (_, tls) => {
  const { options } = await readArguments(CACHE, { tls });
  expect(Reflect.get(options, "tls")).toBe(tls);
});

it.each([true, {}, Object.create(null), { ca: undefined }, { ca: null }, { ca: [] }])(
  "the option tls: %o turns on Bun's defaults, as Bun refuses an object without a value",
  async (tls) => {
    const { options } = await readArguments(CACHE, { tls });
    expect(options).toStrictEqual({ autoReconnect: false, tls: true });
  },
);

it("the option tls: false leaves the decision to the URL", async () => {
  const { options } = await readArguments(CACHE, { tls: false });
  expect(options).toStrictEqual({ autoReconnect: false });
});

it.each([
  [undefined, "this runtime is not Bun"],
  [{}, "run `bun upgrade`"],
])("if the global Bun is %o, bunNode says: %s", (Bun, cure) => {
  vi.stubGlobal("Bun", Bun);
  expect(() => bunNode(CACHE)).toThrow(TypeError);
  expect(() => bunNode(CACHE)).toThrow(cure);
});
