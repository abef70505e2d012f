import { describe, expect, it } from "vitest";
import { NO_POLLING, TTL_MS, useDeployment } from "./deployment.ts";
import { bothOrders, withNewest } from "./releases.ts";

const { servers, start, untilSubscribed } = useDeployment();

describe.each(bothOrders(withNewest("added-semaphores")))("first %s, then %s", (first, second) => {
  const startBoth = (options?: object) =>
    [
      start(first, { owner: "one", ...options }),
      start(second, { owner: "two", ...options }),
    ] as const;

  it("two processes share the permits of a semaphore, see each other and can release them by force", async () => {
    const [one, two] = startBoth();
    // A name with a hash tag has other keys.
    for (const name of ["api", "{shop}:api"]) {
      await one.ask("acquire", name, "permit");
      await two.ask("acquire", name, "permit");
      expect(await one.ask("tryAcquire", name, "permit")).toBeNull();
      expect(await two.ask("tryAcquire", name, "permit")).toBeNull();
      const { permits } = await two.ask("inspectPermits", name);
      expect(permits.map(({ holder }) => holder?.owner).sort()).toEqual(["one", "two"]);
      await two.ask("forceReleasePermits", name);
      await expect(one.ask("extend", name)).rejects.toThrow("LEASE_LOST");
    }
  });

  it("readers of both processes keep writers out until the last one has left", async () => {
    const [one, two] = startBoth();
    for (const name of ["catalogue", "{shop}:catalogue"]) {
      await one.ask("acquire", name, "read");
      await two.ask("acquire", name, "read");
      const { readers } = await two.ask("inspectReaders", name);
      expect(readers.map(({ owner }) => owner).sort()).toEqual(["one", "two"]);
      expect(await two.ask("release", name)).toBe("released");
      expect(await two.ask("tryAcquire", name, "write")).toBeNull();
      await one.ask("extend", name);
      await two.ask("forceReleaseReaders", name);
      await expect(one.ask("extend", name)).rejects.toThrow("LEASE_LOST");
      await two.ask("acquire", name, "write");
    }
  });

  it("a waiting writer keeps the other process's new readers out", async () => {
    const [reader, writer] = startBoth();
    const lateReader = start(first);
    await reader.ask("acquire", "catalogue", "read");
    const written = writer.ask("acquire", "catalogue", "write");
    // A writer subscribes one round before it announces itself.
    for (const server of servers())
      await expect.poll(() => server.command("EXISTS", "waiting-a5bc8:lock:catalogue")).toBe(1);
    expect(await lateReader.ask("tryAcquire", "catalogue", "read")).toBeNull();
    await reader.ask("release", "catalogue");
    await written;
  });

  it.each([
    { held: ["permit", "permit"], wanted: "permit" },
    { held: ["read"], wanted: "write" },
    { held: ["write"], wanted: "read" },
  ] as const)(
    "$held excludes $wanted, and a release wakes the other process",
    async ({ held, wanted }) => {
      const [holder, waiter] = startBoth(NO_POLLING);
      for (const kind of held) await holder.ask("acquire", "stock", kind);
      expect(await waiter.ask("tryAcquire", "stock", wanted)).toBeNull();
      const acquired = waiter.ask("acquire", "stock", wanted);
      await untilSubscribed("stock");
      const releasedMs = performance.now();
      await holder.ask("release", "stock");
      await acquired;
      expect(performance.now() - releasedMs).toBeLessThan(TTL_MS / 3);
    },
  );

  it("permits and write locks are handed over, and their fencing tokens grow even if the clocks differ", async () => {
    const giver = start(first, { fencing: true }, { aheadMs: 5_000 });
    const taker = start(second, { fencing: true });
    // Tokens grow for each permit, so only one is left free.
    await giver.ask("acquire", "permit", "permit");
    for (const kind of ["permit", "write"] as const) {
      const given = await giver.ask("acquire", kind, kind);
      const restored = await taker.ask("restore", kind, await giver.ask("handOver", kind));
      expect(restored.fencingToken).toBe(given.fencingToken);
      expect(await taker.ask("release", kind)).toBe("released");
      const next = await taker.ask("acquire", kind, kind);
      expect(next.fencingToken).toBeGreaterThan(given.fencingToken!);
    }
  });
});

it.each(withNewest("added-locks", "added-semaphores", "added-once"))(
  "an ordinary lock of %s excludes readers and writers, and they exclude it",
  async (release) => {
    const [old, current] = [start(release), start("current")];
    for (const kind of ["read", "write"] as const) {
      await old.ask("acquire", kind);
      expect(await current.ask("tryAcquire", kind, kind)).toBeNull();
      await old.ask("release", kind);
      await current.ask("acquire", kind, kind);
      expect(await old.ask("tryAcquire", kind)).toBeNull();
    }
  },
);

describe.each(bothOrders(withNewest("added-once")))("first %s, then %s", (first, second) => {
  it("a waiter gets locks and permits that the tasks of another process keep busy", async () => {
    const [busy, waiter] = [start(first), start(second, { waitMs: 60_000 })];
    for (const [name, kind] of [
      ["invoice", "lock"],
      ["{shop}:invoice", "lock"],
      ["api", "permit"],
    ] as const) {
      const turns = busy.ask("takeTurns", name, kind, 6);
      for (let turn = 0; turn < 3; turn++) {
        const before = await busy.ask("countTurns");
        await expect.poll(() => busy.ask("countTurns")).toBeGreaterThan(before + 6);
        await waiter.ask("acquire", name, kind);
        expect(await waiter.ask("release", name)).toBe("released");
      }
      await busy.ask("stopTurns");
      await turns;
    }
  });

  it("the waiters for a lock without a hash tag stand in one line", async () => {
    const [holder, early, late] = [start(first), start(first), start(second)];
    await holder.ask("acquire", "invoice");
    const turns: Promise<unknown>[] = [];
    for (const waiter of [early, late]) {
      turns.push(waiter.ask("acquire", "invoice").then(() => waiter.ask("release", "invoice")));
      await expect
        .poll(() => holder.ask("inspect", "invoice"))
        .toMatchObject({ waiters: turns.length });
    }
    await holder.ask("release", "invoice");
    await Promise.all(turns);
  });
});

describe.each(bothOrders(withNewest("moved-tombstones")))("first %s, then %s", (first, second) => {
  it("the other version sees a heavy waiter, is excluded by it, and takes its lease over", async () => {
    const [heavy, light] = [start(first, { waitMs: 60_000 }), start(second)];
    await light.ask("acquire", "api", "permit");
    const acquired = heavy.ask("acquire", "api", "two permits");
    await expect
      .poll(() => light.ask("inspectPermits", "api"))
      .toMatchObject({ free: 1, waiters: 1 });
    await light.ask("release", "api");
    await acquired;
    expect(await light.ask("tryAcquire", "api", "permit")).toBeNull();
    await light.ask("restore", "api", await heavy.ask("handOver", "api"));
    expect(await light.ask("release", "api")).toBe("released");
  });
});

describe.each(withNewest("moved-tombstones"))("weights and changed limits beside %s", (release) => {
  it("a heavy call gets its turn among busy tasks of that version, which can take its lease over", async () => {
    const [old, current] = [start(release), start("current", { waitMs: 60_000 })];
    const turns = old.ask("takeTurns", "api", "permit", 4);
    for (let turn = 0; turn < 3; turn++) {
      const before = await old.ask("countTurns");
      await expect.poll(() => old.ask("countTurns")).toBeGreaterThan(before + 4);
      await current.ask("acquire", "api", "two permits");
      expect(await old.ask("tryAcquire", "api", "permit")).toBeNull();
      await old.ask("restore", "api", await current.ask("handOver", "api"));
      expect(await old.ask("release", "api")).toBe("released");
    }
    await old.ask("stopTurns");
    await turns;
  });

  it("the largest limit bounds the holders of both", async () => {
    const [old, current] = [start(release), start("current")];
    for (const _ of [1, 2]) await old.ask("acquire", "api", "permit");
    const acquired = current.ask("acquire", "api", "permit");
    await expect.poll(() => old.ask("inspectPermits", "api")).toMatchObject({ waiters: 1 });
    await current.ask("setPermits", "api", 3);
    await acquired;
    expect(await current.ask("tryAcquire", "api", "permit")).toBeNull();
    expect(await old.ask("tryAcquire", "api", "permit")).toBeNull();
  });
});
