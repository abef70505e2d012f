import type { Command, RedisNode } from "@redlatch/core";
import { pollUntil } from "@redlatch/test-servers";
import { afterEach, onTestFinished, vi } from "vitest";

export { majors as drivers } from "./majors.ts";

interface Closable {
  readonly isOpen: boolean;
  destroy(): unknown;
}

const clients = new Set<Closable>();

/** Destroys the client after the test; close() would hang on a hung server. */
export function closing<T extends Closable>(client: T): T {
  clients.add(client);
  return client;
}

afterEach(async () => {
  for (const client of clients) if (client.isOpen) await client.destroy();
  clients.clear();
});

/** A reconnection soon enough for a test. */
export const soon = { reconnectStrategy: () => 50 };

export function send(
  node: RedisNode,
  command: Command,
  signal: AbortSignal = new AbortController().signal,
): Promise<unknown> {
  const key = /^eval/i.test(command[0]) ? command[3] : command[1];
  return node.send(command, { key: key ?? "", signal });
}

/** Waits until the node answers: its connection is not up at the same moment as the client's. */
export function answering(node: RedisNode): Promise<unknown> {
  return pollUntil("the node answers", async () => {
    await send(node, ["EXISTS", "a"]);
    return true;
  });
}

/** Stops the clock until the end of the test, so that the pause after a failed attempt to connect never ends. */
export function stopClock(): void {
  const clock = vi.spyOn(performance, "now").mockReturnValue(performance.now());
  onTestFinished(() => void clock.mockRestore());
}

/** Sets the clock forward until the end of the test, as if nothing had been sent for a minute. */
export function passIdleMinute(): void {
  const now = performance.now.bind(performance);
  const clock = vi.spyOn(performance, "now").mockImplementation(() => now() + 60_000);
  onTestFinished(() => void clock.mockRestore());
}

export const pause = (ms: number): Promise<void> =>
  new Promise((resolve) => {
    setTimeout(resolve, ms);
  });
