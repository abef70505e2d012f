import { extendByOwner, Redlock, tryAcquireOrExtendByOwner } from "@redlatch/core";
import { virtualClock } from "@redlatch/testing";
import { describe, expect, it } from "vitest";
import { Server } from "../../fault-table/servers.ts";

/** Each takes a lock, and returns a call that resolves with whether it has extended the lock. */
const HOLDERS = {
  "lease.extend": async (redlock: Redlock, ttlMs: number) => {
    const lease = await redlock.acquire("a", { ttlMs });
    return () => lease.extend().then(() => true);
  },
  extendByOwner: async (redlock: Redlock, ttlMs: number) => {
    const options = { owner: "ann", ttlMs };
    await tryAcquireOrExtendByOwner(redlock, "a", options);
    return () => extendByOwner(redlock, "a", options);
  },
};

describe.each(Object.entries(HOLDERS))("%s", (_, hold) => {
  it.each([6_000, 8_000, 10_000])(
    "after every quarter of a TTL of %i ms keeps the lock if its connection dies silently",
    async (ttlMs) => {
      const clock = virtualClock();
      const server = new Server("server", clock);
      const redlock = new Redlock([server.createNode()], { clock });
      redlock.on("nodeFailed", () => {});
      const extend = await clock.runUntil(hold(redlock, ttlMs));
      server.silenceConnections();

      const outcomes = [];
      for (let beat = 0; beat < 3; beat++) {
        await clock.advance(ttlMs / 4);
        outcomes.push(await clock.runUntil(extend().catch((error) => error.code)));
      }

      expect(outcomes).toEqual(["QUORUM_UNREACHABLE", true, true]);
    },
  );
});
