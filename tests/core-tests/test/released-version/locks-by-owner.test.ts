import { describe, expect, it } from "vitest";
import { NO_POLLING, TTL_MS, useDeployment } from "./deployment.ts";
import { bothOrders, withNewest } from "./releases.ts";

const { servers, start, untilSubscribed } = useDeployment();

// The release moved-tombstones does not have these calls.
describe.each(withNewest("moved-tombstones"))("locks by owner beside %s", (release) => {
  it("a process of that version is kept out, sees the owner, and is woken by the release", async () => {
    const [current, old] = [start("current"), start(release, NO_POLLING)];
    expect(await current.ask("tryAcquireOrExtendByOwner", "page", "tab", 4 * TTL_MS)).toBe(true);
    expect(await old.ask("tryAcquire", "page")).toBeNull();

    const acquired = old.ask("acquire", "page");
    await untilSubscribed("page");
    await expect.poll(() => current.ask("inspect", "page")).toMatchObject({ waiters: 1 });
    expect(await current.ask("tryAcquireOrExtendByOwner", "page", "tab", TTL_MS)).toBe(true);
    await expect
      .poll(() => old.ask("inspect", "page"))
      .toMatchObject({ verdict: "held", holder: { owner: "tab" } });

    const releasedMs = performance.now();
    expect(await current.ask("releaseByOwner", "page", "tab")).toBe("released");
    await acquired;
    expect(performance.now() - releasedMs).toBeLessThan(TTL_MS / 3);
  });

  it("a lock that a process of that version has taken is extended and released by its owner", async () => {
    const [old, current] = [start(release, { owner: "tab" }), start("current")];
    await old.ask("acquire", "page");
    expect(await current.ask("extendByOwner", "page", "another tab", TTL_MS)).toBe(false);
    expect(await current.ask("extendByOwner", "page", "tab", 4 * TTL_MS)).toBe(true);

    // The extension has replaced the token, which ends the old lease but not the lock.
    await expect(old.ask("extend", "page")).rejects.toThrow("LEASE_LOST");
    await expect
      .poll(() => old.ask("inspect", "page"))
      .toMatchObject({
        holder: { owner: "tab", remainingMs: expect.toSatisfy((ms) => ms > TTL_MS) },
      });

    expect(await current.ask("releaseByOwner", "page", "tab")).toBe("released");
    await old.ask("acquire", "page");
    expect(await current.ask("releaseByOwner", "page", "tab")).toBe("released");
    await expect(old.ask("extend", "page")).rejects.toThrow("LEASE_LOST");
  });
});

describe.each(bothOrders(withNewest("0.9.0")))("%s, then %s", (first, second) => {
  const readValues = () =>
    Promise.all(servers().map((server) => server.command("GET", "lock:page")));

  it("a lock by owner keeps out another owner in the other version", async () => {
    const [holder, rival] = [start(first), start(second)];
    expect(await holder.ask("tryAcquireOrExtendByOwner", "page", "tab", TTL_MS)).toBe(true);
    expect(await rival.ask("tryAcquireOrExtendByOwner", "page", "rival", TTL_MS)).toBe(false);
    expect(await rival.ask("extendByOwner", "page", "rival", TTL_MS)).toBe(false);
    expect(await rival.ask("releaseByOwner", "page", "rival")).toBe("expired");
    expect(await holder.ask("extendByOwner", "page", "tab", TTL_MS)).toBe(true);
  });

  it("a lock by owner is extended by both versions in turn, and released by the other one", async () => {
    const [taker, other] = [start(first), start(second)];
    const untilServersAgree = () =>
      expect.poll(async () => new Set(await readValues()).size).toBe(1);
    for (const call of ["tryAcquireOrExtendByOwner", "extendByOwner"] as const) {
      for (const process of [taker, other, taker]) {
        expect(await process.ask(call, "page", "tab", TTL_MS)).toBe(true);
        await untilServersAgree();
      }
    }
    expect(await other.ask("releaseByOwner", "page", "tab")).toBe("released");
    expect(await taker.ask("extendByOwner", "page", "tab", TTL_MS)).toBe(false);
    expect(await taker.ask("tryAcquireOrExtendByOwner", "page", "rival", TTL_MS)).toBe(true);
  });
});
