import type { SupervisedNode } from "@redlatch/driver";
import { afterEach, beforeEach, vi } from "vitest";
import type { RedisClient } from "../src/client.ts";

// The tests in the real runtime are in tests/runtimes.

/** Stands in for Bun's client. It opens no socket, and answers every command. */
class FakeRedisClient implements RedisClient {
  connected = true;
  onclose: RedisClient["onclose"] = null;
  readonly url: string;
  readonly options: object;
  readonly send = vi.fn<RedisClient["send"]>(async () => 1);
  readonly ping = vi.fn<RedisClient["ping"]>(async () => "PONG");
  readonly subscribe = vi.fn<RedisClient["subscribe"]>(async () => 1);
  readonly unsubscribe = vi.fn<RedisClient["unsubscribe"]>(async () => {});
  readonly close = vi.fn();

  constructor(url: string, options: object) {
    this.url = url;
    this.options = options;
  }
}

/** Defines the global `Bun`, and returns the list of its clients. `prepare` gets each of them before the adapter does. */
export function stubBun(prepare: (client: FakeRedisClient) => void = () => {}) {
  const clients: FakeRedisClient[] = [];
  class RedisClient extends FakeRedisClient {
    constructor(url: string, options: object) {
      super(url, options);
      clients.push(this);
      prepare(this);
    }
  }
  vi.stubGlobal("Bun", { RedisClient });
  return clients;
}

/** Runs each test of a file with the global `Bun`, and on fake timers. */
export function useFakeBun(): void {
  beforeEach(() => {
    vi.useFakeTimers();
    stubBun();
  });
  afterEach(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });
}

export const pass = (ms = 0) => vi.advanceTimersByTimeAsync(ms);

/** Sends a script, and resolves with its reply or its error, or with "pending" if it has to wait. */
export function send(node: SupervisedNode): Promise<unknown> {
  const options = { key: "a", signal: new AbortController().signal };
  const reply = node.send(["EVALSHA", "sha", "1", "a"], options).catch((error) => error);
  return Promise.race([reply, pass().then(() => "pending")]);
}
