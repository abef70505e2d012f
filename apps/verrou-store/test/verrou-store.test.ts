import { describe, expect, it } from "vitest";
import { NotOwned, setUp } from "./set-up.ts";

it.each([2, 3, 5])(
  "a release of the store for Verrou does not free the next caller of its lock object, if one asks every %i ms",
  async (intervalMs) => {
    const { clock, roundTripsMs, run, servers, sleep, startStore } = setUp(3);
    const store = startStore();
    const save = () => store.save("a", "ann", 30_000);
    // The servers learn the scripts.
    await run(save().then(() => store.delete("a", "ann")));
    await run(save());
    // As after a race, the nearest server lacks the key. So the release reads the token of a later attempt there.
    await clock.advance(100);
    servers[0]!.execute(["DEL", "lock:a"]);
    roundTripsMs.splice(0, 3, 6, 10, 10);

    const release = store.delete("a", "ann");
    const saves = Array.from({ length: 50 }, (_, at) => sleep(at * intervalMs).then(save));
    expect((await run(Promise.all(saves))).filter(Boolean)).toHaveLength(1);
    await run(release);
    expect(await run(startStore().save("a", "bob", 30_000))).toBe(false);
  },
);

describe.each([1, 3])("on %i servers", (count) => {
  it("the store for Verrou releases its lock after a restart", async () => {
    const { clock, run, servers, startStore, stopRedis } = setUp(count);
    const store = startStore();
    await run(store.save("a", "ann", null));
    stopRedis();
    for (const server of servers) clock.after(3_000, () => server.restart({ persistence: "all" }));
    await run(store.delete("a", "ann"));
    expect(await run(store.exists("a"))).toBe(false);
  });

  it("the store for Verrou reports an outage to all callers that share a lock object", async () => {
    const { run, servers, sleep, startStore } = setUp(count);
    const store = startStore();
    for (const server of servers) server.hang();
    const save = () => store.save("a", "ann", 30_000).catch(({ code }) => code);
    const saves = [0, 50, 100].map((ms) => sleep(ms).then(save));
    expect(await run(Promise.all(saves))).toEqual(Array(3).fill("QUORUM_UNREACHABLE"));
    const [, behindRelease] = await run(
      Promise.allSettled([store.delete("a", "ann"), store.save("a", "ann", 30_000)]),
    );
    expect(behindRelease).toMatchObject({ reason: { message: "Redis is down" } });
  });

  it("the store for Verrou gives a lock to one caller that has waited for its release in a stall", async () => {
    const { clock, run, servers, startStore } = setUp(count);
    const store = startStore();
    const save = () => store.save("a", "ann", 30_000);
    await run(save());
    for (const server of servers) {
      server.hang();
      clock.after(8_000, () => server.resume());
    }
    const [, ...saves] = await run(Promise.all([store.delete("a", "ann"), save(), save()]));
    expect(saves).toEqual([true, false]);
  });

  it("the store for Verrou grants a lock once, even to its owner", async () => {
    const { run, startStore } = setUp(count);
    const [first, second] = [startStore(), startStore()];
    const saves = [first, first, second].map((store) => store.save("a", "ann", 30_000));
    expect((await run(Promise.all(saves))).filter(Boolean)).toHaveLength(1);
    expect(await run(second.save("a", "ann", 30_000))).toBe(false);
  });

  it("the store for Verrou lets another process extend and release a lock", async () => {
    const { clock, run, startStore } = setUp(count);
    const [first, second] = [startStore(), startStore()];
    await run(first.save("a", "ann", 30_000));
    await run(second.extend("a", "ann", 60_000));
    await clock.advance(20_000);
    await run(second.delete("a", "ann"));
    expect(await run(first.save("a", "bob", 1_000))).toBe(true);
  });

  it("the store for Verrou refuses an owner whose lock has expired", async () => {
    const { clock, run, startStore } = setUp(count);
    const store = startStore();
    await run(store.save("a", "ann", 1_000));
    await run(store.extend("a", "ann", 3_000));
    await clock.advance(2_000);
    expect(await run(store.exists("a"))).toBe(true);
    await clock.advance(2_000);
    await expect(run(store.extend("a", "ann", 1_000))).rejects.toThrow(NotOwned);
    expect(await run(store.save("a", "bob", 30_000))).toBe(true);
    await expect(run(store.delete("a", "ann"))).rejects.toThrow(NotOwned);
    expect(await run(store.exists("a"))).toBe(true);
  });

  it("the store for Verrou keeps a lock without a TTL until it is deleted", async () => {
    const { clock, run, startStore } = setUp(count);
    const store = startStore();
    await run(store.save("a", "ann", null));
    await clock.advance(1_000 * 86_400_000);
    expect(await run(store.exists("a"))).toBe(true);
    await run(store.forceDelete("a"));
    expect(await run(store.exists("a"))).toBe(false);
  });

  it("every call of the store for Verrou throws if Redis is down", async () => {
    const { run, startStore, stopRedis } = setUp(count);
    const store = startStore();
    stopRedis();
    const unreachable = { code: "QUORUM_UNREACHABLE" };
    await expect(run(store.save("a", "ann", 1_000))).rejects.toMatchObject(unreachable);
    await expect(run(store.extend("a", "ann", 1_000))).rejects.toMatchObject(unreachable);
    await expect(run(store.delete("a", "ann"))).rejects.toThrow("Redis is down");
    await expect(run(store.forceDelete("a"))).rejects.toThrow("Redis is down");
    await expect(run(store.exists("a"))).rejects.toThrow("Redis is down");
  });
});
