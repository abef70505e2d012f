import type { Command } from "@redlatch/core";
import { vi } from "vitest";
import { type Replication, Supervisor, type UserClient } from "../src/index.ts";
import { createClient, FakeServer } from "./fake-driver.ts";
import { pass } from "./fake-time.ts";

// The tests with real servers are in tests/core-tests/test/adapters.

export const READONLY = "READONLY You can't write against a read only replica.";
export const LOADING = "LOADING Redis is loading the dataset in memory";
export const WRONGPASS = "WRONGPASS invalid username-password pair or user is disabled.";

export const ONE_REPLICA: Replication = { minReplicas: 1, waitTimeoutMs: 200 };

/** Creates a supervisor of a fake client. It has no connection yet. */
export function supervise(options: Partial<UserClient> = {}, replication?: Replication) {
  const client = createClient(options);
  const { server, connections } = client;
  const supervisor = new Supervisor(client, replication);

  /** Resolves with the reply or the error. */
  const sendCommand = (command: Command, key: string, signal = new AbortController().signal) =>
    supervisor.send(command, { key, signal }, "node").catch((error: unknown) => error);

  return {
    client,
    supervisor,
    /** The server to which the address leads at first. */
    server,
    connections,
    sendCommand,
    /** Sends a script. Resolves with the reply or the error. */
    send: (key = "a", signal?: AbortSignal) =>
      sendCommand(["EVALSHA", "sha", "1", key], key, signal),
    /** Subscribes on a server that confirms it at once. */
    async listen(channel: string, listener = vi.fn()) {
      const subscribed = supervisor.subscribe(channel, listener);
      await pass();
      const late = Promise.reject(new Error(`the subscription to ${channel} is pending`));
      return { listener, end: await Promise.race([subscribed, late]) };
    },
    /** Lets the address lead to a new server, and returns that. */
    moveAddress(replies?: FakeServer["replies"]) {
      client.server = new FakeServer(replies);
      return client.server;
    },
    /** For each connection, how often it was closed. */
    countCloses: () => connections.map(({ closeCount }) => closeCount),
    /** For each connection, what was sent over it. */
    listLogs: () => connections.map(({ log }) => log),
    /** For each connection, how long after the first one it was started. */
    listStartsMs: () => connections.map(({ startedMs }) => startedMs - connections[0]!.startedMs),
  };
}

/** Creates a supervisor whose connection for locks is open. */
export async function superviseConnected(...args: Parameters<typeof supervise>) {
  const supervised = supervise(...args);
  supervised.supervisor.open();
  await pass();
  return { ...supervised, first: supervised.connections[0]! };
}
