import type { Lease } from "@redlatch/core";
import { expect, it, vi } from "vitest";
import { first, only, type RecordingNode, slowReply } from "../recording-node.ts";
import { createSetup, heard, type TestSetup } from "../test-setup.ts";

/** The first waiter listens to its own channel, and to that of the lock. */
const CHANNELS = 2;

/** How many subscriptions are open, on all nodes. */
const subscriptions = (setup: TestSetup): number =>
  setup.nodes.reduce((sum, { memory }) => sum + memory.subscriptions, 0);

/** Who waits has made its attempts and sleeps. */
async function settled(setup: TestSetup): Promise<void> {
  await setup.clock.advance(5);
}

it("a waiting call gets the lock as soon as it is notified of a release, long before its retry delay ends", async () => {
  const setup = createSetup(5, { canSubscribe: true });
  const [holder, other] = [setup.redlock(), setup.redlock({ retryDelayMs: 5_000 })];
  const lease = await setup.run(holder.acquire("a"));
  const waiter = setup.watch(other.acquire("a"));
  await settled(setup);
  await setup.release(lease);
  await setup.clock.advance(1);
  expect(waiter.state).toBe("resolved");
  await setup.release(waiter.value);
});

it("a waiting call is woken if only some nodes can notify it, a few milliseconds after the first one", async () => {
  const setup = createSetup(5, { canSubscribe: true });
  for (const node of setup.nodes.slice(1)) delete node.subscribe;
  const [holder, other] = [setup.redlock(), setup.redlock({ retryDelayMs: 5_000 })];
  const lease = await setup.run(holder.acquire("a"));
  const waiter = setup.watch(other.acquire("a"));
  await settled(setup);
  await setup.release(lease);
  await setup.clock.advance(6);
  expect(waiter.state).toBe("resolved");
  await setup.release(waiter.value);
});

it("a plain lock's release wakes a waiting call at once although the lock was on other nodes before", async () => {
  const setup = createSetup(3);
  const publish: (() => void)[] = [];
  for (const [index, node] of setup.nodes.entries())
    node.subscribe = async (_, listener) => {
      publish[index] = listener;
      return async () => {};
    };
  const [holder, other] = [setup.redlock(), setup.redlock({ retryDelayMs: 5_000 })];
  const lease = await setup.run(holder.acquire("a", { ttlMs: 60_000 }));
  const waiter = setup.watch(other.acquire("a", { waitMs: 60_000 }));
  await settled(setup);
  for (let release = 0; release < 9; release++) {
    await setup.clock.advance(10);
    const before = setup.sent("acquire").length;
    for (const node of [release % 3, (release + 1) % 3]) publish[node]?.();
    await setup.clock.advance(0);
    expect(setup.sent("acquire").length).toBeGreaterThan(before);
  }
  await setup.release(lease);
  await setup.clock.advance(60_000);
  await setup.release(waiter.value);
});

it("a waiting call does not miss a release that happens before its subscription is confirmed", async () => {
  const setup = createSetup(3);
  for (const node of setup.nodes) {
    node.subscribe = async (channel, listener) => {
      await new Promise<void>((resolve) => void setup.clock.after(50, resolve));
      return node.memory.subscribe(channel, listener);
    };
  }
  const [holder, other] = [setup.redlock(), setup.redlock({ retryDelayMs: 5_000 })];
  const lease = await setup.run(holder.acquire("a"));
  const waiter = setup.watch(other.acquire("a"));
  await settled(setup);
  await setup.release(lease);
  await setup.clock.advance(40);
  expect(waiter.state).toBe("pending");
  await setup.clock.advance(10);
  expect(waiter.state).toBe("resolved");
  await setup.release(waiter.value);
});

it("a waiting call is notified of the next release by others after its own last lease has expired", async () => {
  const setup = createSetup(3, { canSubscribe: true });
  const [one, other] = [setup.redlock({ retryDelayMs: 5_000 }), setup.redlock()];
  const before = await setup.run(other.acquire("a"));
  const waiting = one.acquire("a", { ttlMs: 300 });
  await settled(setup);
  await setup.release(before);
  const expired = await setup.run(waiting);
  await setup.clock.advance(400);
  const lease = await setup.run(other.acquire("a"));
  expect(await setup.release(expired)).toBe("expired");
  const waiter = setup.watch(one.acquire("a"));
  await settled(setup);
  await setup.release(lease);
  await setup.clock.advance(1);
  expect(waiter.state).toBe("resolved");
  await setup.release(waiter.value);
});

it("a waiting call is notified of the next release by others after its own last one came before its subscription", async () => {
  const setup = createSetup(3);
  for (const node of setup.nodes) {
    node.subscribe = async (channel, listener) => {
      await new Promise<void>((resolve) => void setup.clock.after(50, resolve));
      return node.memory.subscribe(channel, listener);
    };
  }
  const [one, other] = [setup.redlock({ retryDelayMs: 20 }), setup.redlock()];
  const before = await setup.run(other.acquire("a"));
  const waiting = one.acquire("a");
  await settled(setup);
  await setup.release(before);
  await setup.release(await setup.run(waiting));
  expect(setup.clock.now).toBeLessThan(50);
  const lease = await setup.run(other.acquire("a"));
  const waiter = setup.watch(one.acquire("a", { retryDelayMs: 5_000 }));
  await setup.clock.advance(100);
  await setup.release(lease);
  await setup.clock.advance(1);
  expect(waiter.state).toBe("resolved");
  await setup.release(waiter.value);
});

it("a waiting call is woken even if no node could notify it when it began to wait, as after a restart", async () => {
  const setup = createSetup(3, { canSubscribe: true });
  const [holder, other] = [setup.redlock(), setup.redlock({ retryDelayMs: 100, retryJitter: 0 })];
  const lease = await setup.run(holder.acquire("a"));
  const refusals = setup.nodes.map((node) =>
    vi.spyOn(node, "subscribe").mockRejectedValue(new Error("not connected")),
  );
  const waiter = setup.watch(other.acquire("a"));
  await settled(setup);
  for (const refusal of refusals) refusal.mockRestore();
  // Past the next attempt, and long before the one after it.
  await setup.clock.advance(150);
  await setup.release(lease);
  await setup.clock.advance(1);
  expect(waiter.state).toBe("resolved");
  await setup.release(waiter.value);
});

it.each<[what: string, subscribe: RecordingNode["subscribe"]]>([
  ["rejects", () => Promise.reject(new Error("NOPERM"))],
  [
    "throws",
    () => {
      throw new Error("no subscriptions here");
    },
  ],
  ["never settles", () => new Promise(() => {})],
  ["confirms and never tells", async () => async () => {}],
  ["cannot be ended", async () => () => Promise.reject(new Error("gone"))],
])("a waiting call uses its retry delay if a subscription %s", async (_, subscribe) => {
  const setup = createSetup(3);
  for (const node of setup.nodes)
    node.subscribe = subscribe as NonNullable<RecordingNode["subscribe"]>;
  const [holder, other] = [setup.redlock(), setup.redlock({ retryDelayMs: 100 })];
  const lease = await setup.run(holder.acquire("a"));
  const waiter = setup.watch(other.acquire("a"));
  await settled(setup);
  await setup.release(lease);
  await setup.clock.advance(200);
  expect(waiter.state).toBe("resolved");
  await setup.release(waiter.value);
});

it("a message without a release costs a waiting call one attempt, and nothing else", async () => {
  const setup = createSetup(3, { canSubscribe: true });
  const [holder, other] = [setup.redlock(), setup.redlock({ retryDelayMs: 5_000 })];
  const attempts = heard(other, "attempt");
  const lease = await setup.run(holder.acquire("a"));
  const waiter = setup.watch(other.acquire("a"));
  await settled(setup);
  const before = attempts.length;
  for (const { memory } of setup.nodes) memory.execute(["PUBLISH", "lock:a", ""]);
  await settled(setup);
  expect(attempts).toHaveLength(before + 1);
  expect(waiter.state).toBe("pending");
  await setup.release(lease);
  await setup.clock.advance(1);
  await setup.release(waiter.value);
});

it("a process with wakeUp: false subscribes to nothing, and its releases notify nobody", async () => {
  const setup = createSetup(3, { canSubscribe: true });
  const [holder, other] = [setup.redlock({ wakeUp: false }), setup.redlock({ wakeUp: false })];
  const lease = await setup.run(holder.acquire("a"));
  const waiting = other.acquire("a");
  await settled(setup);
  expect(subscriptions(setup)).toBe(0);
  await setup.release(lease);
  expect(listChannels(setup)).toEqual([]);
  await setup.release(await setup.run(waiting));
});

/** The channels that each release was told to publish to. */
const listChannels = (setup: TestSetup): string[][] =>
  setup
    .sent("release")
    .map(({ command }) => command.filter((_, at) => command[at - 1] === "publish"))
    .filter((subscriptions) => subscriptions.length > 0);

it("a subscription ends a second after the last waiting call, and at once on close", async () => {
  const setup = createSetup(3, { canSubscribe: true });
  const [holder, other] = [setup.redlock(), setup.redlock()];
  const lease = await setup.run(holder.acquire("a"));
  await setup.failure(other.acquire("a", { waitMs: 50 }));
  expect(subscriptions(setup)).toBe(3 * CHANNELS);
  await setup.clock.advance(1_001);
  expect(subscriptions(setup)).toBe(0);
  await setup.failure(other.acquire("a", { waitMs: 50 }));
  expect(subscriptions(setup)).toBe(3 * CHANNELS);
  await setup.run(other.close());
  expect(subscriptions(setup)).toBe(0);
  await setup.release(lease);
});

it("a subscription lasts for a second after the last waiting call, and leaves nothing behind if calls come and go", async () => {
  const setup = createSetup(3, { canSubscribe: true });
  const [holder, other] = [setup.redlock(), setup.redlock()];
  const lease = await setup.run(holder.acquire("a", { ttlMs: 20_000 }));
  const patience = async (): Promise<void> => {
    await setup.failure(other.acquire("a", { waitMs: 50 }));
  };
  await patience();
  await setup.clock.advance(900);
  await patience();
  await setup.clock.advance(500);
  expect(subscriptions(setup)).toBe(3 * CHANNELS);
  await setup.clock.advance(501);
  expect(subscriptions(setup)).toBe(0);
  await patience();
  await setup.clock.advance(2_000);
  expect(subscriptions(setup)).toBe(0);
  await setup.release(lease);
});

it("there is no subscription if no call has to wait", async () => {
  const setup = createSetup(3, { canSubscribe: true });
  const redlock = setup.redlock();
  await setup.release(await setup.run(redlock.acquire("a")));
  await setup.release(await setup.run(redlock.tryAcquire("a")));
  expect(subscriptions(setup)).toBe(0);
});

it("all calls of one process that wait for a resource share one subscription", async () => {
  const setup = createSetup(3, { canSubscribe: true });
  const [holder, other] = [setup.redlock(), setup.redlock()];
  const lease = await setup.run(holder.acquire("a"));
  const waiting = [1, 2, 3].map(() => other.acquire("a"));
  await settled(setup);
  expect(subscriptions(setup)).toBe(3 * CHANNELS);
  await setup.release(lease);
  for (const next of waiting) await setup.release(await setup.run(next));
});

it("a release is published on the channels of its keys", async () => {
  const setup = createSetup(3, { canSubscribe: true });
  await setup.release(await setup.run(setup.redlock().acquire(["a", "b"])));
  expect(listChannels(setup)).toEqual(setup.nodes.map(() => ["lock:a", "lock:b"]));
});

it("a release that undoes an attempt is not published", async () => {
  const setup = createSetup(3, { canSubscribe: true });
  const lease = await setup.run(setup.redlock().acquire("a"));
  setup.node(2).memory.flush();
  expect(await setup.run(setup.redlock().tryAcquire("a"))).toBeNull();
  expect(setup.sent("release")).not.toEqual([]);
  expect(listChannels(setup)).toEqual([]);
  await setup.release(lease);
});

it("a release is not published while minHoldMs keeps the keys", async () => {
  const setup = createSetup(3, { canSubscribe: true });
  await setup.release(await setup.run(setup.redlock().acquire("a", { minHoldMs: 1_000 })));
  expect(listChannels(setup)).toEqual([]);
  await setup.clock.advance(1_001);
});

it("a release notifies other processes if the next call in its process still waits for another resource", async () => {
  const setup = createSetup(3, { canSubscribe: true });
  const redlock = setup.redlock();
  const [first, second] = [
    await setup.run(redlock.acquire("a")),
    await setup.run(redlock.acquire("b")),
  ];
  const both = redlock.acquire(["a", "b"]);
  await settled(setup);
  await setup.release(first);
  expect(listChannels(setup)).toEqual(setup.nodes.map(() => ["lock:a"]));
  await setup.release(second);
  await setup.release(await setup.run(both));
});

it("a release notifies other processes, and competing calls of its own, if tryAcquire had got the lock past them", async () => {
  const setup = createSetup(3, { canSubscribe: true });
  setup.occupy([0, 1, 2], 60_000);
  const [redlock, other] = [setup.redlock(), setup.redlock({ retryDelayMs: 1_000 })];
  const waiter = setup.watch(redlock.acquire("a", { waitMs: 60_000 }));
  await setup.clock.advance(5_000);
  for (const { memory } of setup.nodes) memory.execute(["DEL", "lock:a"]);
  const lease = await setup.run(redlock.tryAcquire("a"));
  const remote = setup.watch(other.acquire("a", { waitMs: 60_000 }));
  await settled(setup);
  await setup.release(lease);
  await setup.clock.advance(1);
  expect(waiter.state).toBe("resolved");
  await setup.release(waiter.value);
  await setup.clock.advance(1);
  expect(remote.state).toBe("resolved");
  await setup.release(remote.value);
});

it("a release notifies other processes if close ends the next call in its process at the same time", async () => {
  const setup = createSetup(3, { canSubscribe: true });
  const [one, other] = [setup.redlock(), setup.redlock({ retryDelayMs: 5_000 })];
  const untilTold = ({ signal }: Lease): Promise<void> =>
    new Promise((resolve) => void signal.addEventListener("abort", () => resolve()));
  const working = setup.watch(one.using("a", untilTold));
  await settled(setup);
  const next = setup.watch(one.using("a", { owner: "another" }, untilTold));
  const waiter = setup.watch(other.acquire("a"));
  await settled(setup);
  await setup.run(one.close());
  await setup.clock.advance(10);
  expect([working, next, waiter].map(({ state }) => state)).toEqual([
    "rejected",
    "rejected",
    "resolved",
  ]);
  await setup.release(waiter.value);
});

it("a release notifies other processes if the next call in its process stops waiting during its attempt", async () => {
  const setup = createSetup(3, { canSubscribe: true });
  const [one, other] = [setup.redlock(), setup.redlock({ retryDelayMs: 5_000 })];
  const lease = await setup.run(one.acquire("a"));
  const caller = new AbortController();
  const next = setup.watch(one.acquire("a", { owner: "another", signal: caller.signal }));
  const waiter = setup.watch(other.acquire("a"));
  await settled(setup);
  for (const node of setup.nodes) node.fault = only("acquire", slowReply(setup.clock, 20));
  await setup.release(lease);
  await setup.clock.advance(10);
  caller.abort("enough");
  await setup.clock.advance(30);
  expect([next.state, waiter.state]).toEqual(["rejected", "resolved"]);
  await setup.release(waiter.value);
});

it("a release notifies other processes if a caller stops waiting whose attempt had denied theirs", async () => {
  const setup = createSetup(3, { canSubscribe: true });
  const [one, other] = [setup.redlock(), setup.redlock({ retryDelayMs: 5_000 })];
  for (const node of setup.nodes) node.fault = first(1, slowReply(setup.clock, 20));
  const caller = new AbortController();
  const stopped = setup.watch(one.acquire("a", { signal: caller.signal }));
  const waiter = setup.watch(other.acquire("a"));
  await settled(setup);
  caller.abort("enough");
  await setup.clock.advance(30);
  expect([stopped.state, waiter.state]).toEqual(["rejected", "resolved"]);
  await setup.release(waiter.value);
});

it("a release notifies nobody for half a retry delay if a call of the same process is next", async () => {
  const setup = createSetup(3, { canSubscribe: true });
  const redlock = setup.redlock({ retryDelayMs: 100 });
  const waiting = Array.from({ length: 8 }, () => redlock.acquire("a"));
  const tellingAtMs: number[] = [];
  for (const next of waiting) {
    const lease = await setup.run(next);
    await setup.clock.advance(10);
    const before = listChannels(setup).length;
    await setup.release(lease);
    if (listChannels(setup).length > before) tellingAtMs.push(setup.clock.now);
  }
  // Behind the last one nobody waits.
  expect(tellingAtMs).toEqual([50, 80]);
});

it("the tasks of one process lose little time if every node refuses to notify them", async () => {
  const sections = async (subscribe: RecordingNode["subscribe"] | undefined): Promise<number> => {
    const setup = createSetup(3);
    for (const node of setup.nodes) Object.assign(node, { subscribe });
    const redlock = setup.redlock();
    let count = 0;
    const work = async (): Promise<void> => {
      while (setup.clock.now < 6_000) {
        const lease = await redlock.acquire("a", { waitMs: 30_000 });
        count++;
        await new Promise<void>((resolve) => void setup.clock.after(10, resolve));
        await lease.release();
      }
    };
    await setup.run(Promise.all([work(), work(), work(), work()]), 60_000);
    return count;
  };
  const denied = await sections(() => Promise.reject(new Error("NOPERM")));
  expect(denied / (await sections(undefined))).toBeGreaterThan(0.8);
});

it("the next call in a process sends its commands right behind the release if nodes get them in order", async () => {
  const setup = createSetup(3);
  for (const node of setup.nodes) Object.assign(node, { ordered: true });
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.acquire("a"));
  const next = redlock.acquire("a", { owner: "another" });
  await settled(setup);
  const before = setup.sent().length;
  const released = lease.release();
  await Promise.resolve()
    .then(() => {})
    .then(() => {});
  expect(
    setup
      .node(0)
      .sent.slice(-2)
      .map(({ kind }) => kind),
  ).toEqual(["release", "acquire"]);
  expect(setup.sent()).toHaveLength(before + 6);
  await setup.run(released);
  await setup.release(await setup.run(next));
});

it("the next call in a process waits behind a release that has to wait for an extension in flight", async () => {
  const setup = createSetup(3);
  for (const node of setup.nodes) {
    node.fault = only("extend", async (_, execute) => {
      await new Promise<void>((resolve) => void setup.clock.after(30, resolve));
      return execute();
    });
  }
  const redlock = setup.redlock();
  const lease = await setup.run(redlock.acquire("a"));
  const next = redlock.acquire("a", { owner: "another" });
  const extended = lease.extend().catch(() => {});
  await settled(setup);
  const released = lease.release();
  await setup.clock.advance(20);
  expect(setup.sent("acquire")).toHaveLength(3);
  await setup.run(Promise.all([released, extended]));
  await setup.release(await setup.run(next));
  await setup.clock.advance(40);
});
