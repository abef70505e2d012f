import { OPEN_TIMEOUT_MS } from "@redlatch/connection";
import { expect, it } from "vitest";
import {
  BEHIND_SENTINEL,
  createNode,
  FakeClient,
  FakeCluster,
  type Options,
} from "./fake-client.ts";

// options.slow.test.ts shows that the user's values are replaced. These tests are about what replaces them.

const readOptions = (client: FakeClient): Options => createNode(client).own.options;

it("ioredis has seconds to connect, but gives up before the adapter does, so that votes can name its error", () => {
  const { connectTimeout } = readOptions(new FakeClient());
  expect(connectTimeout).toBeGreaterThanOrEqual(2_000);
  expect(connectTimeout).toBeLessThan(OPEN_TIMEOUT_MS);
});

it("a closed connection to a hung server keeps the process alive for less than a second", () => {
  expect(readOptions(new FakeClient())["disconnectTimeout"]).toBeLessThan(1_000);
});

it("the connection for locks neither reconnects nor gives up on a command", () => {
  const options = readOptions(new FakeClient({ commandTimeout: 1, socketTimeout: 1 }));
  expect(options).toMatchObject({
    retryStrategy: null,
    reconnectOnError: null,
    commandTimeout: undefined,
    socketTimeout: undefined,
  });
});

it("the connections for locks get a keep-alive of 30 seconds in place of the default of ioredis 5", () => {
  const probing = { keepAlive: 30_000 };
  expect(readOptions(new FakeClient({ keepAlive: 0 }))).toMatchObject(probing);
  expect(readOptions(new FakeClient({ keepAlive: 0, ...BEHIND_SENTINEL }))).toMatchObject(probing);
  expect(readOptions(new FakeCluster())).toMatchObject({ redisOptions: probing });
});

it("the ready check stays on only behind Sentinel, where it tells a master from a replica", () => {
  const check = { enableReadyCheck: true };
  expect(readOptions(new FakeClient({ ...check, ...BEHIND_SENTINEL }))).toMatchObject(check);
  expect(readOptions(new FakeClient(check))).toMatchObject({ enableReadyCheck: false });
});

it("a Cluster for locks asks only masters, and never repeats a command whose connection was lost", () => {
  expect(readOptions(new FakeCluster())).toMatchObject({
    scaleReads: "master",
    retryDelayOnFailover: 0,
    clusterRetryStrategy: null,
  });
});

it("a Cluster for locks follows a slot that moves with the defaults of ioredis", () => {
  expect(readOptions(new FakeCluster())).toMatchObject({
    maxRedirections: 16,
    retryDelayOnMoved: 0,
    retryDelayOnTryAgain: 100,
    retryDelayOnClusterDown: 100,
  });
});

it("the connections to a Cluster's masters have its password, TLS and keyPrefix", () => {
  const redisOptions = { password: "secret", tls: { servername: "cache" } };
  const options = readOptions(new FakeCluster({ keyPrefix: "app:", redisOptions }));
  expect(options["redisOptions"]).toMatchObject({ ...redisOptions, keyPrefix: "app:" });
});

it("the connections to a Cluster's masters keep the Cluster's own settings for retries and queues", () => {
  const { redisOptions } = readOptions(new FakeCluster());
  expect(redisOptions).not.toHaveProperty("retryStrategy");
  expect(redisOptions).not.toHaveProperty("enableOfflineQueue");
});
