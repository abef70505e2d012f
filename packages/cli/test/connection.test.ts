import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { rootCertificates } from "node:tls";
import { afterAll, expect, it } from "vitest";
import { findAddresses } from "../src/connection/find-addresses.ts";
import { readLockSettings } from "../src/connection/lock-settings.ts";
import { readTlsOptions } from "../src/connection/tls.ts";

const folder = mkdtempSync(join(tmpdir(), "redlatch-nodes-"));
afterAll(() => rmSync(folder, { recursive: true }));

function nodesFile(text: string | Buffer): string {
  const file = join(folder, "nodes");
  writeFileSync(file, text);
  return file;
}

const findNodeUrls = (...args: Parameters<typeof findAddresses>) =>
  findAddresses(...args).addresses.map(
    ({ host, options: { password } }) =>
      `redis://${password ? `:${encodeURIComponent(password)}@` : ""}${host}`,
  );

it("the servers come from an option, otherwise from REDLATCH_NODES, otherwise from REDIS_URLS", () => {
  const environment = { REDLATCH_NODES: "redis://b,redis://:s3cret@c", REDIS_URLS: "redis://d" };
  expect(findNodeUrls({ nodes: "redis://a" }, environment)).toEqual(["redis://a"]);
  const file = nodesFile("redis://e\n");
  expect(findNodeUrls({ nodesFile: file }, environment)).toEqual(["redis://e"]);
  expect(findNodeUrls({}, environment)).toEqual(["redis://b", "redis://:s3cret@c"]);
  expect(findNodeUrls({}, { ...environment, REDLATCH_NODES: "" })).toEqual(["redis://d"]);
});

it("a file of servers has one on each line, or commas, and may have comments", () => {
  const text = "# production\nredis://:p%231@a\r\n\n  redis://b,\nredis://c, redis://d";
  const urls = ["redis://:p%231@a", "redis://b", "redis://c", "redis://d"];
  expect(findNodeUrls({ nodesFile: nodesFile(text) }, {})).toEqual(urls);
});

it("without servers there is no default, and the error says how to name them", () => {
  expect(() => findNodeUrls({}, {})).toThrow("Set REDLATCH_NODES");
});

it("a password is refused on the command line, and not repeated", () => {
  const find = () => findNodeUrls({ nodes: "redis://a,redis://:s3cret@b" }, {});
  expect(find).toThrow("use REDLATCH_NODES or --nodes-file");
  expect(find).not.toThrow("s3cret");
});

it.each([
  [() => findNodeUrls({ nodesFile: join(folder, "missing") }, {}), "--nodes-file: ENOENT"],
  [() => findNodeUrls({ nodesFile: nodesFile("# none\n") }, {}), "contains no address"],
  [() => findNodeUrls({ nodes: "redis://a", nodesFile: "b" }, {}), "cannot be used together"],
  [() => findNodeUrls({}, { REDIS_URLS: "redis://a,b" }), "REDIS_URLS: address 2 must begin"],
])("a mistake in the servers' addresses names its source (%#)", (find, message) => {
  expect(find).toThrow(message);
});

it.each(["redis://:s3cret@a", "a:1,password=s3cret", btoa("s3cret".repeat(20))])(
  "a secret in the place of a file's name is not repeated (%#)",
  (nodesFile) => {
    expect(() => findAddresses({ nodesFile }, {})).toThrow(
      /^--nodes-file: ENOENT: it takes the name of a file$/,
    );
  },
);

it("the key prefix and the restart guard come from the environment", () => {
  expect(readLockSettings({})).toEqual({ keyPrefix: "lock:" });
  const { keyPrefix, restartGuard } = readLockSettings({
    REDLATCH_KEY_PREFIX: "app:",
    REDLATCH_RESTART_GUARD: "30s,durable",
  });
  expect(keyPrefix).toBe("app:");
  expect(restartGuard).toEqual({ maxTtlMs: 30_000, durable: true });
  expect(readLockSettings({ REDLATCH_RESTART_GUARD: "1m" }).restartGuard).toEqual({
    maxTtlMs: 60_000,
  });
  for (const text of ["off", "false", ' "OFF"\r'])
    expect(readLockSettings({ REDLATCH_RESTART_GUARD: text }).restartGuard).toBe(false);
  for (const text of ["30", "0s", "30s,fast", "durable", "30s,durable,x", "off,durable", "on"]) {
    const read = () => readLockSettings({ REDLATCH_RESTART_GUARD: text });
    expect(read).toThrow(
      `REDLATCH_RESTART_GUARD must be off, or like 30s or 30s,durable, got "${text}"`,
    );
  }
});

it.each([
  "\ufeffredis://a\r\nredis://b\r\n",
  "redis://a\rredis://b",
  '"redis://a", # east, rack 2\n"redis://b" # west',
  Buffer.from("\ufeffredis://a\r\nredis://b", "utf16le"),
  Buffer.from("\ufeffredis://a\nredis://b", "utf16le").swap16(),
])("a file of servers is read as editors save it (%#)", (contents) => {
  expect(findNodeUrls({ nodesFile: nodesFile(contents) }, {})).toEqual(["redis://a", "redis://b"]);
});

it.each([
  ["UTF-16LE without a byte order mark", Buffer.from("redis://a\nredis://b", "utf16le")],
  ["UTF-16BE without a byte order mark", Buffer.from("redis://a\nredis://b", "utf16le").swap16()],
  // As `>>` of Windows PowerShell appends to a file in UTF-8. The comment would hide the second server.
  [
    "two encodings",
    Buffer.concat([Buffer.from("redis://a # "), Buffer.from("redis://b", "utf16le")]),
  ],
])("a file of servers in %s is refused with advice", (_, contents) => {
  expect(() => findAddresses({ nodesFile: nodesFile(contents) }, {})).toThrow(
    /^--nodes-file: .+ contains null bytes: save it as UTF-8, or as UTF-16 with a byte order mark$/,
  );
});

it("a PEM file in UTF-16 is read only with a byte order mark", () => {
  const [pem] = rootCertificates;
  const read = (text: string) =>
    readTlsOptions({ cacert: nodesFile(Buffer.from(text, "utf16le")) }, []);
  expect(read(`\ufeff${pem}`)?.ca).toBe(pem);
  expect(() => read(`${pem}`)).toThrow(/^--cacert: .+ is not in PEM format.+ byte order mark$/);
});

it.each(['"app:"', "app:\r", " app:", "app: # ours"])("the key prefix %j is refused", (prefix) => {
  expect(() => readLockSettings({ REDLATCH_KEY_PREFIX: prefix })).toThrow("names other locks");
});

it.each(["redis://a?password=x", "https://x@a", "redis+sentinel://a/m?sentinelPassword=x"])(
  "--nodes refuses the secret in %s",
  (nodes) => {
    expect(() => findAddresses({ nodes }, {})).toThrow("contains a password");
  },
);

it("Upstash's token goes only to its own database", () => {
  const environment = { UPSTASH_REDIS_REST_URL: "https://a", UPSTASH_REDIS_REST_TOKEN: "t" };
  expect(findAddresses({ nodes: "https://a" }, environment).addresses[0]?.options).toEqual({
    password: "t",
  });
  expect(() => findAddresses({ nodes: "https://b" }, environment)).toThrow("needs its token");
});

it("without Upstash's URL, its token goes to an address only if there is no other", () => {
  const environment = { UPSTASH_REDIS_REST_TOKEN: "t" };
  expect(findAddresses({ nodes: "https://a" }, environment).addresses[0]?.options).toEqual({
    password: "t",
  });
  expect(() => findAddresses({ nodes: "https://a,https://b" }, environment)).toThrow(
    "needs its token",
  );
});

it("rediss+sentinel:// names a master behind Sentinel, with TLS", () => {
  expect(findAddresses({ nodes: "rediss+sentinel://a/main" }, {}).addresses).toMatchObject([
    { kind: "sentinel", host: "a", port: 26379, target: "main", usesTls: true },
  ]);
});
