import { setTimeout as sleep } from "node:timers/promises";
import { type Lease, LeaseLostError } from "@redlatch/core";
import { pollUntil } from "@redlatch/test-servers";
import { describe, expect, it } from "vitest";
import { ioredis } from "../harness/ioredis.ts";
import { Testbed } from "../harness/testbed.ts";

const harness = ioredis(10_000);

describe(`an expired lease (${harness.title})`, () => {
  const bed = new Testbed(harness);
  /** A release has half of it to be answered. */
  const ttlMs = 2_000;

  it("an expired lease is released with `expired`", async () => {
    const lease = await (await bed.client()).acquire("a", { ttlMs });
    await pollUntil("the keys expired", async () => (await bed.keys()).flat().length === 0);
    expect(lease.isHeld()).toBe(false);
    expect(await lease.release()).toBe("expired");
    expect(await lease.release()).toBe("expired");
  });

  it("an expired lease is released with `expired`, and a later holder keeps its keys", async () => {
    const lease = await (await bed.client()).acquire("a", { ttlMs });
    const next = await (await bed.client()).acquire("a");
    expect(await lease.release()).toBe("expired");
    await next.extend();
    expect(await next.release()).toBe("released");
  });

  it("an expired lease does not cost the result of the work", async () => {
    const redlock = await bed.client({ ttlMs, autoExtend: false });
    const outlive = async (lease: Lease) => {
      await sleep(1.5 * ttlMs);
      return `held: ${lease.isHeld()}`;
    };
    const error = await redlock.using("a", outlive).catch((reason) => reason);
    expect(error).toBeInstanceOf(LeaseLostError);
    expect(error.value).toBe("held: false");
    expect(await redlock.using("a", { onLost: "return" }, outlive)).toBe("held: false");
    const thrown = redlock.using("a", async () => {
      await sleep(1.5 * ttlMs);
      throw new RangeError("of the work");
    });
    await expect(thrown).rejects.toThrow(new RangeError("of the work"));
    await bed.expectNothingLeft();
  });
});
