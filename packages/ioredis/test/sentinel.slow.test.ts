import { once } from "node:events";
import { Redlock } from "@redlatch/core";
import { outcome, pollUntil, startSentinel, tcpProxy } from "@redlatch/test-servers";
import { describe, expect, it } from "vitest";
import { ioredisNode } from "../src/index.ts";
import { closing, drivers, send } from "./drivers.ts";

const POLLING = { timeoutMs: 30_000, intervalMs: 20 };

describe.each(drivers)("$driver behind Sentinel", ({ Redis }) => {
  it("a master that hangs is left as soon as it is replaced", async () => {
    await using watched = await startSentinel();
    const { sentinel, servers } = watched;
    const [master, replica] = servers;
    const sentinels = [{ host: sentinel.host, port: sentinel.port }];
    const client = closing(new Redis({ sentinels, name: "main" }));
    await once(client, "ready");
    const node = ioredisNode(client);
    await send(node, ["SET", "a", "1"]);
    await master.hang();
    await sentinel.command("SENTINEL", "FAILOVER", "main");
    const isWritten = async () => (await outcome(send(node, ["SET", "b", "1"]), 100)) === "OK";
    await pollUntil("the new master is written to", isWritten, POLLING);
    expect(await replica.command("GET", "b")).toBe("1");
  });

  it("a Sentinel that takes most of a second for each answer is still used", async () => {
    await using watched = await startSentinel();
    await using distant = await tcpProxy(watched.sentinel);
    distant.delay(800);
    const sentinels = [{ host: distant.host, port: distant.port }];
    const node = ioredisNode(closing(new Redis({ sentinels, name: "main" })));
    expect(await send(node, ["SET", "a", "1"])).toBe("OK");
  });

  it("a command says so if the Sentinels do not know the master", async () => {
    await using watched = await startSentinel();
    const { host, port } = watched.sentinel;
    const node = ioredisNode(closing(new Redis({ sentinels: [{ host, port }], name: "other" })));
    await expect(send(node, ["GET", "a"])).rejects.toThrow("All sentinels are unreachable");
  });

  it("a planned failover lets in no second holder, with the restart guard", async () => {
    await using watched = await startSentinel();
    const { sentinel, servers } = watched;
    const sentinels = [{ host: sentinel.host, port: sentinel.port }];
    const options = { ttlMs: 2_000, nodeTimeoutMs: 500, restartGuard: { maxTtlMs: 3_000 } };
    const start = () =>
      new Redlock([ioredisNode(closing(new Redis({ sentinels, name: "main" })))], options);
    const holder = start();
    await holder.trustNodes();
    const lease = await holder.acquire("shared", { autoExtend: true });
    await sentinel.command("SENTINEL", "FAILOVER", "main");
    const hasMoved = async () =>
      String(await sentinel.command("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "main")) ===
      `${servers[1].host},${servers[1].port}`;
    await pollUntil("the failover is over", hasMoved, POLLING);
    // A process that starts now. For some seconds the old master still takes itself for one.
    const second = await outcome(start().acquire("shared", { waitMs: 7_000 }), 60_000);
    expect(second instanceof Error || !lease.isHeld()).toBe(true);
    await Promise.all([holder.close({ graceMs: 0 }), lease.release()]);
  });
});
