import { expect, it } from "vitest";
import { upstashNode } from "../src/index.ts";
import { connect, peek, requests, sendCommand, settle } from "./fake-fetch.ts";

it("a node sends each command at most once, but is not ordered, as requests can overtake each other", () => {
  const { node } = connect();
  expect(node.atMostOnce).toBe(true);
  expect(node.ordered).toBeFalsy();
});

it("minReplicas is refused, unless it is 0", () => {
  const { redis } = connect();
  expect(() => upstashNode(redis, { minReplicas: 1 } as object)).toThrow(TypeError);
  expect(() => upstashNode(redis, { minReplicas: 0 } as object)).not.toThrow();
});

it("a request has the client's newest sync token", async () => {
  const { redis, node } = connect();
  redis.readYourWritesSyncToken = "newest";
  sendCommand(node);
  await settle();
  expect(new Headers(requests[0]?.init.headers).get("upstash-sync-token")).toBe("newest");
});

it("the sync token of a failed request does not reach the client", async () => {
  const { redis, node } = connect();
  redis.readYourWritesSyncToken = "its own";
  sendCommand(node);
  await settle();
  const headers = { "upstash-sync-token": "of the failure" };
  await requests[0]!.respond({ error: "ERR no" }, { status: 400, headers });
  expect(redis.readYourWritesSyncToken).toBe("its own");
});

it("a response that has been in a cache for a single second is no reply", async () => {
  const reply = sendCommand(connect().node);
  await settle();
  await requests[0]!.respond({ result: 1 }, { headers: { age: "1" } });
  expect(await peek(reply)).toMatchObject({ message: "HTTP 200: from a cache, 1 s old" });
});

it("an error hides each quoted word of 16 characters, and keeps shorter ones", async () => {
  const [long, short] = ["x".repeat(16), "y".repeat(15)];
  const reply = sendCommand(connect().node, `${long} ${short}`);
  await settle();
  await requests[0]!.respond({ error: `ERR ${long} ${short} ${long}` }, { status: 400 });
  expect(await peek(reply)).toMatchObject({ message: `ERR *** ${short} ***` });
});

it.each([
  { status: 401, error: "Unauthorized" },
  { status: 400, error: "WRONGPASS invalid password" },
])("a command whose login is refused was not executed: %o", async ({ status, error }) => {
  const reply = sendCommand(connect().node);
  await settle();
  await requests[0]!.respond({ error }, { status });
  expect(await peek(reply)).toMatchObject({ code: "NOT_SENT" });
});
