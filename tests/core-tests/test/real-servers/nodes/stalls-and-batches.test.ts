import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { allAdapters } from "../harness/adapters.ts";
import { Testbed } from "../harness/testbed.ts";

const DEFAULT_TIMEOUT = { nodeTimeoutMs: undefined };

describe.each(allAdapters(10_000))("over $name,", (harness) => {
  const bed = new Testbed(harness, 1);

  it("a try outlasts a stall that is longer than its timeout", async () => {
    const redlock = await bed.client(DEFAULT_TIMEOUT);
    await bed.hang(1);
    const [result] = await Promise.all([
      redlock.tryUsing("a", () => {}),
      sleep(1_100).then(() => bed.resume()),
    ]);
    expect(result).toMatchObject({ ran: true });
    await bed.expectNothingLeft();
  });

  it("10,000 calls get their locks from a server that has lost its scripts, and few send a script's text", async () => {
    // A loaded machine needs the long TTL. The batch takes longer than a timeout on any machine.
    const redlock = await bed.client({ ttlMs: 120_000, nodeTimeoutMs: 1_000, waitMs: 0 });
    const [server] = bed.servers;
    await server!.command("SCRIPT", "FLUSH");
    await server!.command("CONFIG", "RESETSTAT");

    const calls = Array.from({ length: 10_000 }, (_, id) => redlock.using(`job:${id}`, () => {}));
    const results = await Promise.allSettled(calls);

    expect(results.find(({ status }) => status === "rejected")).toBeUndefined();
    const statistics = String(await server!.command("INFO", "commandstats"));
    expect(Number(/cmdstat_eval:calls=(\d+)/.exec(statistics)?.[1])).toBeLessThan(4_000);
    await bed.expectNothingLeft();
  }, 120_000);
});
