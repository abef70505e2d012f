import type { Acquisition, RedisNode } from "@redlatch/core";
import { Redis } from "@upstash/redis";
import { afterEach, beforeEach, vi } from "vitest";
import { upstashNode } from "../src/index.ts";

/** A call of `fetch` that waits for the test to answer it. */
interface FakeRequest {
  readonly init: RequestInit;
  /** Resolves when the adapter has handled the response. */
  respond(body: unknown, options?: { status?: number; headers?: HeadersInit }): Promise<void>;
  fail(reason: unknown): Promise<void>;
  /** Responds with a body that cannot be read. */
  failInBody(reason: unknown): Promise<void>;
}

/** The calls of `fetch` in this test. */
export const requests: FakeRequest[] = [];

// The files that import this one run on fake timers, and without a network.
beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal("fetch", fakeFetch);
});
afterEach(() => {
  requests.length = 0;
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** Lets everything happen that needs no time. */
export const settle = async (): Promise<void> => void (await vi.advanceTimersByTimeAsync(0));

function fakeFetch(_url: string, init: RequestInit): Promise<Response> {
  return new Promise((resolve, reject) => {
    requests.push({
      init,
      respond(body, options) {
        resolve(Response.json(body, options));
        return settle();
      },
      fail(reason) {
        reject(reason);
        return settle();
      },
      failInBody(reason) {
        resolve(new Response(new ReadableStream({ start: (body) => body.error(reason) })));
        return settle();
      },
    });
  });
}

export function connect() {
  const redis = new Redis({ url: "http://127.0.0.1:1", token: "token" });
  return { redis, node: upstashNode(redis) };
}

/** Sends a command, and resolves with its reply or error. */
export function sendCommand(node: RedisNode, argument = "a", acquisition?: Acquisition) {
  const options = { key: "a", signal: new AbortController().signal, acquisition };
  return node.send(["ECHO", argument], options).catch((error) => error);
}

/** Returns the value of a promise, or "pending" if it needs time or a further response. */
export function peek(promise: Promise<unknown>): Promise<unknown> {
  return Promise.race([promise, settle().then(() => "pending")]);
}
