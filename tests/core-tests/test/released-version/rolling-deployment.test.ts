import { describe, expect, it } from "vitest";
import { NO_POLLING, TTL_MS, useDeployment } from "./deployment.ts";
import type { ElectionKind } from "./programs/participant.ts";
import { bothOrders, RELEASES, withNewest } from "./releases.ts";

const { start, servers, urls, untilSubscribed } = useDeployment();

describe.each(bothOrders(RELEASES))("first %s, then %s", (first, second) => {
  const startBoth = (options?: object) => [start(first, options), start(second, options)] as const;

  it("one process holds a lock at a time, and its release wakes the other", async () => {
    const [holder, waiter] = startBoth(NO_POLLING);
    await holder.ask("acquire", "invoice");
    expect(await waiter.ask("tryAcquire", "invoice")).toBeNull();
    const acquired = waiter.ask("acquire", "invoice");
    await untilSubscribed("invoice");
    await holder.ask("extend", "invoice");
    const releasedMs = performance.now();
    // The oldest release tries only once, 5 ms after the first server's message. A slow holder may still have the others.
    waiter.pause();
    expect(await holder.ask("release", "invoice")).toBe("released");
    waiter.resume();
    await acquired;
    expect(performance.now() - releasedMs).toBeLessThan(TTL_MS / 3);
    expect(await holder.ask("tryAcquire", "invoice")).toBeNull();
  });
});

// The releases between these two store the same locks, fences, markers, terms and handles.
describe.each(bothOrders(withNewest("added-locks")))("first %s, then %s", (first, second) => {
  const startBoth = (options?: object) => [start(first, options), start(second, options)] as const;

  it("the locks of a dead process stay taken, name their owner and can be released by force", async () => {
    const [holder, operator] = startBoth({ keyPrefix: "shop:", owner: "worker 1" });
    const { token } = await holder.ask("acquire", "invoice", "pair");
    holder.end();
    expect(await operator.ask("tryAcquire", "invoice")).toBeNull();
    expect(await operator.ask("inspect", "invoice")).toMatchObject({
      verdict: "held",
      holder: { token, owner: "worker 1" },
    });
    expect(await operator.ask("forceRelease", "invoice")).toBe("released");
    await operator.ask("acquire", "invoice");
    expect(await operator.ask("tryAcquire", "another")).toBeNull();
  });

  it("a lease is handed over with its fencing token", async () => {
    const [giver, taker] = startBoth({ fencing: true });
    const given = await giver.ask("acquire", "invoice");
    const handle = await giver.ask("handOver", "invoice");
    const { fencingToken } = await taker.ask("restore", "invoice", handle);
    expect(fencingToken).toBe(given.fencingToken);
    expect(await giver.ask("isHeld", "invoice")).toBe(false);
    await taker.ask("extend", "invoice");
    await giver.ask("release", "invoice");
    expect(await giver.ask("tryAcquire", "invoice")).toBeNull();
    expect(await taker.ask("release", "invoice")).toBe("released");
  });

  it("neither version restores a handle that the current one has restored", async () => {
    const both = startBoth();
    await both[0].ask("acquire", "invoice");
    const handle = await both[0].ask("handOver", "invoice");
    await start("current").ask("restore", "invoice", handle);
    for (const late of both)
      await expect(late.ask("restore", "invoice", handle)).rejects.toThrow(/lost/);
  });

  it("fencing tokens grow from one lease to the next, even if the clocks differ", async () => {
    const both = [
      start(first, { fencing: true }, { aheadMs: 5_000 }),
      start(second, { fencing: true }),
    ];
    const tokens: unknown[] = [];
    for (const participant of [...both, ...both]) {
      const { fencingToken } = await participant.ask("acquire", "invoice");
      tokens.push(fencingToken);
      await participant.ask("release", "invoice");
    }
    expect(new Set(tokens).size).toBe(4);
    expect(tokens).toEqual(tokens.toSorted((a, b) => Number(a) - Number(b)));
  });

  it.each<ElectionKind>(["quorum", "counter"])(
    "one process leads at a time, and terms grow (%s election)",
    async (kind) => {
      const [leader, follower] = startBoth();
      const term = await leader.ask("lead", kind);
      // A leader writes its record after it has won.
      await expect.poll(() => follower.ask("leader", kind)).not.toBeNull();
      const seen = await follower.ask("leader", kind);
      expect(seen).toEqual(
        await leader
          .ask("leader", kind)
          .then((own) => ({ ...own, remainingMs: seen?.remainingMs })),
      );
      expect(seen?.term).toBe(term);
      let isElected = false;
      const next = follower.ask("lead", kind).finally(() => {
        isElected = true;
      });
      await follower.ask("leader", kind);
      expect(isElected).toBe(false);
      await leader.ask("resign", kind);
      expect(await next).toBeGreaterThan(term);
    },
  );

  it("the restart guard trusts nodes that the other process has marked, until they lose their data", async () => {
    const [operator, client] = startBoth({ restartGuard: { maxTtlMs: TTL_MS }, waitMs: 0 });
    await expect(client.ask("acquire", "invoice")).rejects.toThrow("QUORUM_UNREACHABLE");
    expect(await operator.ask("trustNodes")).toBe(3);
    await client.ask("acquire", "invoice");
    expect(await operator.ask("tryAcquire", "invoice")).toBeNull();
    await Promise.all(servers().map((server) => server.flush()));
    await expect(operator.ask("acquire", "invoice")).rejects.toThrow("QUORUM_UNREACHABLE");
    await expect(client.ask("acquire", "other")).rejects.toThrow("QUORUM_UNREACHABLE");
  });
});

describe.each(bothOrders(withNewest("added-semaphores")))("first %s, then %s", (first, second) => {
  it("a stored node list admits clients with the same nodes, and refuses others", async () => {
    const options = { onNodeListMismatch: "refuse", waitMs: 0 } as const;
    await start(first, options).ask("acquire", "invoice");
    for (const server of servers()) {
      await expect.poll(() => server.command("EXISTS", "node-list:lock:")).toBe(1);
    }
    const stranger = start(second, options, { urls: urls().slice(0, 1) });
    await expect(stranger.ask("acquire", "order")).rejects.toThrow(
      /QUORUM_UNREACHABLE.*other clients/s,
    );
    await start(second, options, { urls: urls().toReversed() }).ask("acquire", "order");
  });
});
