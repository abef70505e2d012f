import type { Command, RedisNode } from "@redlatch/core";
import type { Redis as Redis6, RedisOptions } from "ioredis";
import { afterEach, onTestFinished, vi } from "vitest";
import type { IoredisClient } from "../src/client.ts";
import { ioredisNode } from "../src/index.ts";

export { majors as drivers } from "./majors.ts";

const clients = new Set<{ disconnect(): void }>();

/** Closes the client after the test; never by quit(), which hangs on a hung server. */
export function closing<T extends { disconnect(): void }>(client: T): T {
  clients.add(client);
  return client;
}

afterEach(() => {
  for (const client of clients) client.disconnect();
  clients.clear();
});

/** A reconnection soon enough for a test. */
export const soon = { retryStrategy: () => 50 } satisfies RedisOptions;

export function send(
  node: RedisNode,
  command: Command,
  signal: AbortSignal = new AbortController().signal,
): Promise<unknown> {
  return node.send(command, { key: command[1] ?? "", signal });
}

/** Stops the clock until the end of the test, so that the pause after a failed attempt to connect never ends. */
export function stopClock(): void {
  const clock = vi.spyOn(performance, "now").mockReturnValue(performance.now());
  onTestFinished(() => void clock.mockRestore());
}

/** Makes the first node of a client, and returns the duplicate that its locks use. */
export async function getLockDriver<T extends IoredisClient>(client: T): Promise<T> {
  const duplicate = vi.spyOn(client as unknown as Redis6, "duplicate");
  await send(ioredisNode(client), ["EXISTS", "a"]);
  return duplicate.mock.results.at(-1)?.value;
}
