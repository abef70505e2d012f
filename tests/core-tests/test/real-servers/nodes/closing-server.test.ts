import { describe, expect, it } from "vitest";
import { allAdapters } from "../harness/adapters.ts";
import { Testbed } from "../harness/testbed.ts";

const nodeTimeoutMs = 10_000;

describe.each(allAdapters(60_000))("$title", (harness) => {
  const bed = new Testbed(harness, 1);

  it("tryAcquire fails long before its timeout if the server accepts and then closes each connection", async () => {
    const proxies = await bed.proxies();
    const redlock = bed.redlock(await bed.connectedNodes(proxies), { nodeTimeoutMs });
    let attempts = 0;
    redlock.on("attempt", () => attempts++);
    redlock.on("nodeFailed", () => {});
    proxies[0]!.dropReplies(Infinity);
    const startMs = performance.now();
    await expect(redlock.tryAcquire("a")).rejects.toMatchObject({ code: "QUORUM_UNREACHABLE" });
    expect(performance.now() - startMs).toBeLessThan(nodeTimeoutMs / 4);
    expect(attempts).toBeLessThanOrEqual(3);
  });
});
