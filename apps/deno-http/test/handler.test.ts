import { Redlock } from "@redlatch/core";
import { nodeRedisNode } from "@redlatch/redis";
import { startServers } from "@redlatch/test-servers";
import { createClient } from "redis";
import { expect, it, onTestFinished, vi } from "vitest";
import { createHandler } from "../src/handler.ts";

it.each<[code: string, afterWrite: (redlock: Redlock) => Promise<unknown>]>([
  ["RESOURCE_HELD", (redlock) => redlock.using("show:hamlet", { waitMs: 0 }, () => {})],
  [
    "CLOSED",
    (redlock) => {
      void redlock.close();
      return redlock.using("invoices", () => {});
    },
  ],
])("a request gets 500 if a second lock throws %s after its write", async (code, afterWrite) => {
  using _errors = vi.spyOn(console, "error").mockReturnValue();
  const pool = await startServers(1);
  onTestFinished(() => pool.stop());
  const client = await createClient({ url: pool.servers[0]!.url }).connect();
  onTestFinished(() => client.destroy());
  const redlock = new Redlock([nodeRedisNode(client)], { nodeTimeoutMs: 5_000 });
  const store = { read: async () => ({}), write: async () => void (await afterWrite(redlock)) };
  const response = await createHandler({ redlock, store, capacity: 10 })(
    new Request("http://127.0.0.1/shows/hamlet/reservations", {
      method: "POST",
      headers: { "idempotency-key": crypto.randomUUID() },
      body: JSON.stringify({ seats: 1 }),
    }),
  );
  expect([response.status, response.headers.get("retry-after")]).toEqual([500, null]);
  expect(await response.json()).toMatchObject({ code });
});
