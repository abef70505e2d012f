import { Redlock } from "@redlatch/core";
import { supervisedNode } from "@redlatch/driver";
import { expect, it } from "vitest";
import { run, Server, sleep, useFakeTimers } from "../memory/outage.ts";

// The limit that the JSDoc of `nodeTimeoutMs` states. The adapters supervise their connections as this node does.
it.each([
  { ttlMs: 10_000, nodeTimeoutMs: 2_000, outcome: "survives" },
  { ttlMs: 30_000, nodeTimeoutMs: 6_000, outcome: "survives" },
  { ttlMs: 10_000, nodeTimeoutMs: 3_000, outcome: "is lost" },
  { ttlMs: 5_000, nodeTimeoutMs: 1_000, outcome: "is lost" },
])(
  "with a TTL of $ttlMs and a timeout of $nodeTimeoutMs, a lease $outcome if its connection dies silently",
  async ({ outcome, ...options }) => {
    useFakeTimers();
    const server = new Server("redis");
    const connections: { isDead: boolean }[] = [];
    const node = supervisedNode(server.name, async () => {
      const connection = { isDead: false };
      connections.push(connection);
      return {
        send: (command) => (connection.isDead ? new Promise(() => {}) : server.send(command)),
        close() {},
      };
    });
    const call = new Redlock([node], options).using("a", async () => {
      await sleep(100);
      connections[0]!.isDead = true;
      await sleep(2 * options.ttlMs);
    });
    const code = await run(call.catch((error) => error.code));
    expect(code).toBe(outcome === "is lost" ? "LEASE_LOST" : undefined);
    node.close();
  },
);
