import { setTimeout as sleep } from "node:timers/promises";
import { type Lease, QuorumUnreachableError } from "@redlatch/core";
import { pollUntil } from "@redlatch/test-servers";
import { describe, expect, it } from "vitest";
import { ioredis } from "../harness/ioredis.ts";
import { Testbed } from "../harness/testbed.ts";

const harness = ioredis(10_000);

describe(`an extension (${harness.title})`, () => {
  const bed = new Testbed(harness);

  /** For as long as the lease believes, a majority keeps the key. */
  async function expectKeysOutliveBelief(
    lease: Pick<Lease, "deadline" | "remainingMs">,
  ): Promise<void> {
    const { deadline } = lease;
    const [, , third] = await bed.ttlsMs("a");
    // If the lease was extended meanwhile, the TTLs that were read are out of date.
    if (lease.deadline !== deadline) return;
    expect(third).toBeGreaterThanOrEqual(lease.remainingMs());
  }

  it("an extension to a shorter TTL moves neither the deadline nor the keys' expiry back", async () => {
    const lease = await (await bed.client()).acquire("a", { autoExtend: false });
    const { deadline } = lease;
    await lease.extend(bed.ttlMs / 10);
    expect(lease.deadline).toBe(deadline);
    expect(lease.remainingMs()).toBeGreaterThan(bed.ttlMs / 2);
    await expectKeysOutliveBelief(lease);
    await lease.release();
    await bed.expectNothingLeft();
  });

  it("an extension to a shorter TTL also applies to automatic extensions, and still shortens nothing", async () => {
    const shorterMs = 3_000;
    const redlock = await bed.client({ ttlMs: 6_000 });
    let extensions = 0;
    redlock.on("extended", () => extensions++);
    const lease = await redlock.acquire("a");
    await lease.extend(shorterMs);
    let { deadline } = lease;
    // Until the shorter ttl, too, has moved the deadline three times.
    for (let looks = 0; extensions < 3 && looks < 1_000; looks++) {
      await expectKeysOutliveBelief(lease);
      expect(lease.deadline).toBeGreaterThanOrEqual(deadline);
      deadline = lease.deadline;
      await sleep(10);
    }
    expect(extensions).toBeGreaterThanOrEqual(3);
    expect(lease.isHeld()).toBe(true);
    expect(lease.remainingMs()).toBeLessThanOrEqual(shorterMs);
    await lease.release();
    await bed.expectNothingLeft();
  });

  it.each(["longer", "shorter"])(
    "an extension to a %s TTL whose replies are lost moves no deadline, and the keys outlive it",
    async (kind) => {
      const proxies = await bed.proxies();
      const redlock = bed.redlock(await bed.connectedNodes(proxies));
      const lease = await redlock.acquire("a", { autoExtend: false });
      const { deadline } = lease;
      // One lost reply would only make the core ask again.
      for (const proxy of proxies) proxy.dropReplies(Infinity);
      const error = await lease
        .extend(kind === "longer" ? 2 * bed.ttlMs : bed.ttlMs / 10)
        .catch((reason) => reason);
      for (const proxy of proxies) await proxy.heal();
      expect(error).toBeInstanceOf(QuorumUnreachableError);
      expect(lease.deadline).toBe(deadline);
      expect(lease.isHeld()).toBe(true);
      await expectKeysOutliveBelief(lease);
      await pollUntil("an extension succeeds again", async () => {
        await lease.extend();
        return true;
      });
      expect(lease.deadline).toBeGreaterThanOrEqual(deadline);
      await expectKeysOutliveBelief(lease);
      await lease.release();
      await bed.expectNothingLeft();
    },
  );
});
