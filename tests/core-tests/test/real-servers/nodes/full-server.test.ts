import { extendByOwner, releaseByOwner, tryAcquireOrExtendByOwner } from "@redlatch/core";
import { requireProgram } from "@redlatch/test-servers";
import { describe, expect, it } from "vitest";
import { ioredis } from "../harness/ioredis.ts";
import { Testbed } from "../harness/testbed.ts";

const bed = new Testbed(ioredis(60_000), 1);
const ann = { owner: "ann", ttlMs: 60_000 };

describe.each(["redis-server", "redis-6", "redis-8", "valkey"] as const)("%s", (name) => {
  it.each([
    [1, {}],
    [3, { restartGuard: { maxTtlMs: 120_000 } }],
  ])(
    "%i servers that are out of memory extend and release a lock by owner, with %j",
    async (count, options) => {
      const { servers } = await bed.startMore(count, { program: requireProgram(name) });
      const redlock = bed.redlock(await bed.connectedNodes(servers), {
        ...options,
        nodeTimeoutMs: 10_000,
      });
      redlock.on("nodeFailed", () => {});
      if ("restartGuard" in options) await redlock.trustNodes();
      await tryAcquireOrExtendByOwner(redlock, "a", ann);
      for (const server of servers) {
        await expect.poll(() => server.command("EXISTS", "lock:a")).toBe(1);
        await server.command("CONFIG", "SET", "maxmemory", "1");
      }

      await expect(tryAcquireOrExtendByOwner(redlock, "a", ann)).rejects.toThrow("OOM");
      expect(await extendByOwner(redlock, "a", { ...ann, ttlMs: 120_000 })).toBe(true);
      await expect.poll(() => servers[0]!.command("PTTL", "lock:a")).toBeGreaterThan(ann.ttlMs);
      expect(await releaseByOwner(redlock, "a", ann)).toBe("released");
    },
  );

  it("a server that is out of memory restores a handle, and only once", async () => {
    const { servers } = await bed.startMore(1, { program: requireProgram(name) });
    const redlock = bed.redlock(await bed.connectedNodes(servers), { nodeTimeoutMs: 10_000 });
    const handle = (await redlock.acquire(["a", "b"], { fencing: true })).handOver();
    await servers[0]!.command("CONFIG", "SET", "maxmemory", "1");

    const lease = await redlock.restore(handle);
    await expect(redlock.restore(handle)).rejects.toMatchObject({ code: "LEASE_LOST" });
    expect(await lease.release()).toBe("released");
  });
});
