import { SILENCE_MS } from "@redlatch/connection";
import { expect, it, vi } from "vitest";
import { createNode, FakeClient, FakeCluster, open, peek, sendScript } from "./fake-client.ts";

// The same on real servers: tests/core-tests/test/adapters/ordinary-events.test.ts.

const REFUSED = new Error("connect ECONNREFUSED");

const at = (...ports: number[]) => ports.map((port) => ({ host: "127.0.0.1", port }));

function createBehindSentinels(listed: number[], known?: number[]) {
  const client = new FakeClient({ name: "main", sentinels: at(...listed) });
  client.knownSentinels = known && at(...known);
  return createNode(client);
}

const listSentinelsAsked = ({ duplicates }: FakeClient) =>
  duplicates.map(({ options }) => options["sentinels"]);

it("a command waits for a second attempt, with the Sentinels that the client knows, if the listed one is gone", async () => {
  const { node, client, own } = createBehindSentinels([1], [1, 2, 3]);
  const reply = sendScript(node);
  own.fail(REFUSED);
  await open(client.duplicates[1]!);
  expect(await peek(reply)).toBe(1);
  expect(listSentinelsAsked(client)).toEqual([at(1), at(2, 3, 1)]);
});

it("a command rejects with the cause of the second attempt, and there is no third", async () => {
  const { node, client, own } = createBehindSentinels([1], [1, 2]);
  const reply = sendScript(node);
  own.fail(REFUSED);
  const cause = new Error("connect EHOSTUNREACH");
  client.duplicates[1]!.fail(cause);
  expect(await peek(reply)).toMatchObject({ code: "NOT_SENT", cause });
  expect(client.duplicates).toHaveLength(2);
});

it("while the client does not work either, only the listed Sentinels are asked, once for each attempt", async () => {
  const { node, client, own } = createBehindSentinels([1], [1, 2]);
  client.status = "reconnecting";
  const reply = sendScript(node);
  own.fail(REFUSED);
  expect(await peek(reply)).toMatchObject({ cause: REFUSED });
  await vi.advanceTimersByTimeAsync(100);
  sendScript(node);
  expect(listSentinelsAsked(client)).toEqual([at(1), at(1)]);
});

it("the next attempt begins with another Sentinel if the first hangs, and so do later connections", async () => {
  const { node, client } = createBehindSentinels([1, 2, 3], [1, 2, 3]);
  const reply = sendScript(node);
  await vi.advanceTimersByTimeAsync(SILENCE_MS);
  await open(client.duplicates[1]!);
  expect(await peek(reply)).toBe(1);
  await vi.advanceTimersByTimeAsync(SILENCE_MS);
  client.duplicates[1]!.enter("end");
  sendScript(node);
  expect(listSentinelsAsked(client)).toEqual([at(1, 2, 3), at(2, 3, 1), at(2, 3, 1)]);
});

it("a distant Sentinel may answer after the next attempt has begun, and is asked first again", async () => {
  const { node, client, own } = createBehindSentinels([1], [1, 2]);
  const reply = sendScript(node);
  await vi.advanceTimersByTimeAsync(SILENCE_MS + 500);
  await open(own);
  expect(await peek(reply)).toBe(1);
  own.enter("end");
  sendScript(node);
  expect(listSentinelsAsked(client)).toEqual([at(1), at(2, 1), at(1)]);
});

it("connections that are opened at the same time all ask the listed Sentinel", () => {
  const { node, client } = createBehindSentinels([1], [1, 2]);
  node.subscribe?.("a", () => {});
  expect(listSentinelsAsked(client)).toEqual([at(1), at(1)]);
});

it("the listed Sentinels take turns if ioredis hides those that it knows", () => {
  const { client, own } = createBehindSentinels([1, 2]);
  own.fail(REFUSED);
  expect(listSentinelsAsked(client)).toEqual([at(1, 2), at(2, 1)]);
});

it("no attempt follows one that was closed with the client", () => {
  const { client } = createBehindSentinels([1], [1, 2]);
  client.emit("end");
  expect(client.duplicates).toHaveLength(1);
});

it("a question to a Sentinel has seconds, but not for ever", () => {
  const { sentinelCommandTimeout } = createBehindSentinels([1]).own.options;
  expect(sentinelCommandTimeout).toBeGreaterThan(2 * SILENCE_MS);
  expect(sentinelCommandTimeout).toBeLessThan(10_000);
});

it("a connection that its master has ended is disconnected, so that it leaves its Sentinels", async () => {
  const { own } = createBehindSentinels([1]);
  await open(own);
  const disconnect = vi.spyOn(own, "disconnect").mockImplementation(() => {});
  own.enter("end");
  expect(disconnect).toHaveBeenCalledOnce();
});

it("the second attempt of a Cluster starts from the nodes that the client knows, each with its login", () => {
  const client = new FakeCluster();
  const login = { username: "app", password: "secret", tls: { servername: "cache" } };
  Object.assign(client.addMaster("10.0.0.2", 2).options, login);
  client.replicas.push(new FakeClient({ host: "10.0.0.3", port: 3, password: "other" }));
  const duplicate = vi.spyOn(client, "duplicate");
  createNode(client).own.fail(REFUSED);
  expect(duplicate.mock.calls.map(([startupNodes]) => startupNodes)).toEqual([
    [],
    [
      { host: "10.0.0.2", port: 2, ...login },
      { host: "10.0.0.3", port: 3, password: "other" },
    ],
  ]);
  expect(client.duplicates[0]!.options["redisOptions"]).not.toHaveProperty("password");
  expect(client.duplicates[1]!.options["redisOptions"]).toMatchObject(login);
});
