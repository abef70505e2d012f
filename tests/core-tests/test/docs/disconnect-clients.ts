import { Redis } from "ioredis";
import { afterAll, vi } from "vitest";

/** Ends all clients of ioredis after this file. A recipe that keeps its clients open would go on reconnecting. */
export function disconnectClientsAfterAll(): void {
  const connect = vi.spyOn(Redis.prototype, "connect");
  afterAll(() => {
    for (const client of new Set(connect.mock.contexts as Redis[])) client.disconnect();
    connect.mockRestore();
  });
}
