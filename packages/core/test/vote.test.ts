import { expect, it } from "vitest";
import { keyValue, parseVote } from "../src/base/vote.ts";

const read = (reply: string, value = "mine") => parseVote("redis-a", reply, value);

it("the value of a key is the token, followed by a colon and the owner's label", () => {
  expect(keyValue("t0k3n", undefined)).toBe("t0k3n");
  expect(keyValue("t0k3n", "worker-1")).toBe("t0k3n:worker-1");
  expect(keyValue("t0k3n", "a:b\nc d")).toBe("t0k3n:a:b\nc d");
});

it("a reply of 1 is a grant", () => {
  expect(read("1")).toEqual({ node: "redis-a", outcome: "granted" });
});

it("a reply that shows the caller's own value is a grant, with the time that the key has left", () => {
  expect(read("held 1500 mine")).toEqual({
    node: "redis-a",
    outcome: "granted",
    remainingMs: 1500,
  });
  expect(read("held 1500 mine:me and you", "mine:me and you").outcome).toBe("granted");
});

it("a reply that contains a fence is a grant with the number that a token has to exceed", () => {
  const fence = 1_760_000_000_000_000;
  expect(read(`fence ${fence}`)).toEqual({ node: "redis-a", outcome: "granted", fence });
  expect(read("fence 0")).toEqual({ node: "redis-a", outcome: "granted", fence: 0 });
});

it.each(["fence", "fence ", "fence 1.76e+15", "fence -1", "fence 9007199254740991", "fence 1 x"])(
  "a reply of %j is invalid, as no token could certainly exceed it",
  (reply) => {
    expect(() => read(reply)).toThrow(/unexpected reply/);
  },
);

it.each(["0", ""])("a reply of %j is a denial of a key that is free", (reply) => {
  expect(read(reply)).toEqual({ node: "redis-a", outcome: "denied", free: true });
});

it("a reply that shows another holder is a denial with its token, label and remaining time", () => {
  expect(read("held 1500 them")).toEqual({
    node: "redis-a",
    outcome: "denied",
    remainingMs: 1500,
  });
  expect(read("held 1500 them:worker-1")).toMatchObject({ token: "them", owner: "worker-1" });
});

it.each(["a:b", "line\nbreak", " ", "two words", ":", "1 x", "ünïcode ☃"])(
  "a reply carries the owner label %j whole",
  (owner) => {
    expect(read(`held 7 ${keyValue("them", owner)}`)).toMatchObject({ token: "them", owner });
  },
);

it("a reply that shows a key without expiry tells neither its value nor a remaining time", () => {
  expect(read("held -1 other")).toEqual({ node: "redis-a", outcome: "denied" });
  expect(read("held -1 other:label")).toEqual({ node: "redis-a", outcome: "denied" });
});

it.each([
  '{"email":"a@b.c"}',
  "some words: more",
  "4111-1111",
  "a@b.example.com:pw",
  "john.smith",
  "a/bc",
])("a reply that shows data which expires, such as %j, tells only for how long", (data) => {
  const vote = { node: "redis-a", outcome: "denied", remainingMs: 1500 };
  expect(read(`held 1500 ${data}`)).toEqual(vote);
});

it("a reply that the keys existed already is a grant, with and without a fence", () => {
  const vote = { node: "redis-a", outcome: "granted", hadKeys: true };
  expect(read("again")).toEqual(vote);
  expect(read("again 7")).toEqual({ ...vote, fence: 7 });
  expect(() => read("again x")).toThrow(/unexpected reply/);
});

it("a reply that only begins like the caller's own value is not taken for it", () => {
  expect(read("held 5 mine:worker").outcome).toBe("denied");
  expect(read("held 5 mine", "mine:worker").outcome).toBe("denied");
});

it.each([
  "OK",
  "PONG",
  "QUEUED",
  "2",
  "-1",
  "-2",
  "true",
  "null",
  "undefined",
  "NaN",
  "[object Object]",
])("a reply of %j is invalid, and the error says so", (reply) => {
  expect(() => read(reply)).toThrow(/unexpected reply/);
  expect(() => read(reply)).toThrow(reply);
});

it.each([
  "<html><body><h1>502 Bad Gateway</h1></body></html>",
  "<!doctype html>\n<title>Sign in</title>",
  "granted mine",
  "503 Service Unavailable",
  " mine",
  "{} mine",
  '{"result": 1}',
  "[1]",
  "1,mine",
  "one mine",
])("a reply of %j is invalid", (reply) => {
  expect(() => read(reply)).toThrow(/unexpected reply/);
});

it("a reply that is a whole page is quoted only in part", () => {
  const page = `<html>${"x".repeat(100_000)}`;
  let message = "";
  try {
    read(page);
  } catch (error) {
    message = (error as Error).message;
  }
  expect(message).toContain("<html>");
  expect(message.length).toBeLessThan(200);
});
