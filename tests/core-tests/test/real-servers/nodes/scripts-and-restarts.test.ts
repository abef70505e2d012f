import { pollUntil } from "@redlatch/test-servers";
import { describe, expect, it } from "vitest";
import { SCRIPTS } from "../../../../../packages/core/test/scripts.ts";
import { allAdapters } from "../harness/adapters.ts";
import { Testbed } from "../harness/testbed.ts";

for (const harness of allAdapters(10_000)) {
  describe(`script cache and restarts (${harness.title})`, () => {
    const bed = new Testbed(harness);
    const forgetScripts = () =>
      Promise.all(bed.servers.map((server) => server.command("SCRIPT", "FLUSH")));

    it("a client falls back to EVAL in every call after the script cache was flushed", async () => {
      const redlock = await bed.client();
      await forgetScripts();
      const lease = await redlock.acquire("a", { waitMs: 0 });
      // One that is late counts as failed at first.
      await expect
        .poll(() => lease.votes.map(({ outcome }) => outcome))
        .toEqual(Array(5).fill("granted"));
      await forgetScripts();
      await lease.extend();
      await forgetScripts();
      expect((await redlock.inspect("a")).verdict).toBe("held");
      await forgetScripts();
      expect(await lease.release()).toBe("released");
      await bed.expectNothingLeft();
    });

    it("a client uses the cached scripts if the servers have them", async () => {
      const redlock = await bed.client();
      const [first] = bed.servers;
      for (const { lua } of SCRIPTS) await first!.command("SCRIPT", "LOAD", lua);
      await first!.command("CONFIG", "RESETSTAT");
      await (await redlock.acquire("a")).release();
      await bed.expectNothingLeft();
      const stats = String(await first!.command("INFO", "commandstats"));
      expect(stats).toContain("cmdstat_evalsha:");
      // Only the reading of the server is sent as text.
      expect(Number(/cmdstat_eval:calls=(\d+)/.exec(stats)?.[1] ?? 0)).toBeLessThanOrEqual(1);
      expect(await first!.command("INFO", "errorstats")).not.toContain("NOSCRIPT");
    });

    it("a client succeeds in the next call after one node was restarted", async () => {
      const redlock = await bed.client();
      await (await redlock.acquire("a")).release();
      await bed.servers[0]!.restart();
      const lease = await redlock.acquire("a", { waitMs: 0 });
      await lease.extend();
      expect(await lease.release()).toBe("released");
      await bed.expectNothingLeft();
    });

    it("a client succeeds again once all nodes were restarted, without their scripts and keys", async () => {
      const redlock = await bed.client();
      const lost = await redlock.acquire("a");
      await Promise.all(bed.servers.map((server) => server.restart()));
      await pollUntil(
        "the restart is known as a loss",
        async () => {
          await lost.extend().catch(() => {});
          return lost.signal.aborted;
        },
        { timeoutMs: 30_000 },
      );
      // Its keys may have come back.
      await lost.release();
      const lease = await redlock.acquire("a", { waitMs: 30_000 });
      await lease.extend();
      expect(await lease.release()).toBe("released");
      await bed.expectNothingLeft();
    });
  });
}
