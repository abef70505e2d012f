import { Redlock } from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { type RealServer, startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { expect, it, onTestFinished } from "vitest";
import { KeyAudit } from "../../tools/chaos/key-audit.ts";

const TTL_MS = 60_000;

it("the audit of a chaos run finds a lease whose key is gone or taken, and no other", async () => {
  await using pool = await startServers(1);
  const server = pool.servers[0] as RealServer;
  const audit = new KeyAudit([server.url]);
  const connection = new Redis(server.url);
  const redlock = new Redlock([ioredisNode(connection)], { ttlMs: TTL_MS, onLost: "return" });
  onTestFinished(() => {
    audit.end();
    connection.disconnect();
  });

  // The audit judges only leases that began a while after it connected.
  const findUnbacked = async (): Promise<readonly string[]> => {
    const names = ["kept", "gone", "taken"];
    await server.command("DEL", "lock:taken");
    const leases = await Promise.all(names.map((name) => redlock.acquire(name)));
    await server.command("DEL", "lock:gone");
    await server.command("SET", "lock:taken", "rival");
    await audit.check(leases.map((lease) => ({ lease, ttlMs: TTL_MS })));
    await Promise.all(leases.map((lease) => lease.release()));
    // A round may judge only its later leases, so the audit can find the two keys in either order.
    return audit.report.unbacked.toSorted();
  };
  await expect.poll(findUnbacked, { timeout: 20_000 }).toEqual(["lock:gone", "lock:taken"]);
  await redlock.close();
});
