import { readFileSync } from "node:fs";
import type { Lease } from "@redlatch/core";
import { expect, it } from "vitest";
import { Deployment } from "../memory/deployment.ts";

const PAGE = new URL("../../../../docs/start/coming-from-redlock.md", import.meta.url);
const [, table = ""] = readFileSync(PAGE, "utf8").split("### From redis-semaphore");

it.each(["acquire", "restore"])(
  "the call of %s in the table for redis-semaphore admits no second holder after the TTL",
  async (method) => {
    const [call] = table.match(new RegExp(`redlock\\.${method}\\(.*?\\)`))!;
    const takeLock = new Function("redlock", "handle", `return ${call}`);
    const deployment = new Deployment(1);
    const [holder, other] = [deployment.redlock(), deployment.redlock()];
    const handle =
      method === "restore" ? (await deployment.run(other.acquire("a"))).handOver() : undefined;

    const lease = await deployment.run<Lease>(takeLock(holder, handle));
    await deployment.run(deployment.sleep(60_000));
    expect(await deployment.run(other.tryAcquire("a"))).toBeNull();
    expect(await deployment.run(lease.release())).toBe("released");
  },
);

it("the call in the table for redlock's `retryCount: 0` throws at once if the lock is taken, as redlock does", async () => {
  const [, call] = /retryCount: 0.*\| `(.+?)`/.exec(readFileSync(PAGE, "utf8"))!;
  const takeLock = new Function("redlock", `return redlock.${call}`);
  const deployment = new Deployment(1);
  await deployment.run(deployment.redlock().acquire("a"));
  const refused = deployment.clock.runUntil(takeLock(deployment.redlock()), 100);
  await expect(refused).rejects.toMatchObject({ code: "RESOURCE_HELD" });
});
