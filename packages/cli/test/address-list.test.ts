import { expect, it } from "vitest";
import { parseAddressList } from "../src/connection/address-list.ts";

const parse = (text: string) => parseAddressList(text, "--nodes");

it.each([
  "redis://a:1\nredis://b:2\n",
  "redis://a:1 redis://b:2",
  "redis://a:1; redis://b:2;",
  "redis://a:1,\r\n redis://b:2\r",
  '"redis://a:1,redis://b:2"',
  "'redis://a:1' 'redis://b:2' # both",
  "REDIS://A:1,valkey://b:2/",
  "a:1 b:2",
])("%j names the same servers as the clean form", (text) => {
  expect(parse(text)).toEqual(parse("redis://a:1,redis://b:2"));
});

it.each(["\n", " ", ";"])("%j also separates addresses that have parameters", (separator) => {
  const addresses = ["redis://a?family=0", "redis://b?family=0"];
  expect(parse(addresses.join(separator))).toEqual(parse(addresses.join(",")));
});

it.each([
  [
    "rediss://user:p%40ss@b:6380/2",
    { usesTls: true, port: 6380, options: { username: "user", password: "p@ss", db: 2 } },
  ],
  ["redis://:a b;c@d@[::1]:1", { host: "::1", options: { password: "a b;c@d" } }],
  ["REDISS://a", { usesTls: true }],
  ["valkeys://a", { usesTls: true }],
  ["redis://a?ssl=True", { usesTls: true }],
  ["redis://a?db=3&family=6&keyPrefix=app:", { options: { db: 3, family: 6, keyPrefix: "app:" } }],
  [
    "unix://:p@/run/redis.sock?db=1",
    { kind: "unix", target: "/run/redis.sock", options: { password: "p", db: 1 } },
  ],
  [
    "redis+sentinel://a/main/1?sentinel=b:2",
    { port: 26379, target: "main", seeds: [{ host: "b", port: 2 }] },
  ],
])("%s is one address", (text, address) => {
  expect(parse(text)).toMatchObject([address]);
});

it.each([
  ["redis://a,,redis://b", "--nodes: address 2 is empty"],
  ["redis://a?password=x;s3cret", "address 2 must begin"],
  ["redis://a?cluster=b:1 c:1", "address 2 would be another node"],
  ["redis://a?cluster=b:1,c:1", "address 2 would be another node"],
  ["redis+sentinel://a/main?sentinel=b:1 c:1", "repeat &sentinel="],
  ["redis+sentinel://a:1,b:1/main", "?sentinel="],
  ["redis://a:99999", "is not a URL"],
  ["redis:///0", "has no host"],
  ["redis://a/1?db=2", "two values for db"],
  ["rediss://a?ssl=false", "whether it wants TLS"],
  ["redis://a/s3cret", "not a database number"],
  ["redis://a?s3cret", "unknown parameter"],
  ["redis://:s3cret%zz@b", "%25"],
  ["redis://:s3cret/x@b", "%2F"],
  ["redis://:P@s3cret#1@b", "%23"],
  ["redis://:P@s3cret/1@b", "%2F"],
  ["redis://:s3cret,x@b", "%2C"],
  ["http://user:s3cret@host", "without TLS"],
  ["user:s3cret@host:7001", "must begin with redis://"],
  ["redis://a,s3cret", "address 2 must begin"],
  ["/run/redis.sock", "unix:///run"],
  ['["redis://:s3cret@a", "redis://b"]', "without brackets"],
  ["NODES=redis://:s3cret@a", "sets a variable"],
])("%j is refused with its cause, and without its password", (text, cause) => {
  expect(() => parse(text)).toThrow(cause);
  expect(() => parse(text)).not.toThrow("s3cret");
});
