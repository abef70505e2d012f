import {
  Election,
  LeaseLostError,
  ReadWriteLock,
  type Redlock,
  type RedlockEvents,
  Semaphore,
} from "@redlatch/core";
import { expect, it } from "vitest";
import { lost } from "../recording-node.ts";
import { createSetup, heard } from "../test-setup.ts";

it("`refused` says who held the lock when the waiting time was over", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock({ owner: "billing-1" }).acquire("a"));
  const redlock = setup.redlock();
  const refused = heard(redlock, "refused");
  await setup.failure(redlock.acquire("a", { waitMs: 400 }));
  expect(refused).toEqual([
    { resources: ["a"], code: "RESOURCE_HELD", waitedMs: 400, owner: "billing-1" },
  ]);
  await setup.release(lease);
});

it("`refused` says that too few nodes have answered", async () => {
  const setup = createSetup(3);
  for (const index of [0, 1]) setup.node(index).fault = lost;
  const redlock = setup.redlock();
  const refused = heard(redlock, "refused");
  await setup.failure(redlock.tryAcquire("a"));
  expect(refused).toEqual([
    {
      resources: ["a"],
      code: "QUORUM_UNREACHABLE",
      reason: "outage",
      waitedMs: setup.clock.now,
      owner: undefined,
    },
  ]);
});

it("`refused` does not call it an abort if the nodes forbid a feature", async () => {
  const setup = createSetup(3);
  for (const node of setup.nodes) node.fault = () => Promise.reject(new Error("NOPERM no access"));
  const redlock = setup.redlock({ fencing: true });
  const refused = heard(redlock, "refused");
  expect(await setup.failure(redlock.acquire("a"))).toBeInstanceOf(TypeError);
  expect(refused).toMatchObject([{ code: "QUORUM_UNREACHABLE" }]);
});

const attempts: Record<string, (redlock: Redlock) => Promise<unknown>> = {
  acquire: (redlock) => redlock.acquire("a", { waitMs: 0 }),
  tryAcquire: (redlock) => redlock.tryAcquire("a"),
  using: (redlock) => redlock.using("a", { waitMs: 0 }, () => {}),
  tryUsing: (redlock) => redlock.tryUsing("a", () => {}),
  "a semaphore": (redlock) => new Semaphore(redlock, "a", 1).acquire({ waitMs: 0 }),
  "tryAcquire of a semaphore": (redlock) => new Semaphore(redlock, "a", 1).tryAcquire(),
  "a reader": (redlock) => new ReadWriteLock(redlock, "a").read.acquire({ waitMs: 0 }),
  "tryUsing of a reader": (redlock) => new ReadWriteLock(redlock, "a").read.tryUsing(() => {}),
  "a writer": (redlock) => new ReadWriteLock(redlock, "a").write.acquire({ waitMs: 0 }),
};

it.each(Object.entries(attempts))("`refused` is emitted once by %s", async (_, attempt) => {
  const setup = createSetup(3);
  const holder = setup.redlock();
  const leases = [
    await setup.run(holder.acquire("a")),
    await setup.run(new Semaphore(holder, "a", 1).acquire()),
  ];
  const redlock = setup.redlock();
  const refused = heard(redlock, "refused");
  await setup.run(attempt(redlock).catch(() => {}));
  expect(refused).toMatchObject([{ resources: ["a"], code: "RESOURCE_HELD" }]);
  for (const lease of leases) await setup.release(lease);
});

it("`refused` is emitted, too, if the same Redlock holds the lock and no node is asked", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ owner: "me" });
  const refused = heard(redlock, "refused");
  const lease = await setup.run(redlock.acquire("a"));
  expect(await setup.run(redlock.tryAcquire("a"))).toBe(null);
  await setup.failure(redlock.acquire("a", { waitMs: 50 }));
  expect(refused).toEqual([
    { resources: ["a"], code: "RESOURCE_HELD", waitedMs: 0, owner: "me" },
    { resources: ["a"], code: "RESOURCE_HELD", waitedMs: 50, owner: "me" },
  ]);
  await setup.release(lease);
});

it("`refused` has the code ABORTED if the caller's signal ends the call, whatever its reason", async () => {
  const setup = createSetup(3);
  setup.occupy([0, 1, 2], 500);
  const redlock = setup.redlock();
  const refused = heard(redlock, "refused");
  const caller = new AbortController();
  const call = setup.watch(redlock.acquire("a", { signal: caller.signal }));
  await setup.clock.advance(100);
  caller.abort(new LeaseLostError(["b"], "lost"));
  await setup.clock.settle();
  expect(call.state).toBe("rejected");
  for (const reason of [null, undefined])
    await setup.failure(redlock.tryAcquire("a", { signal: AbortSignal.abort(reason) }));
  const event = { resources: ["a"], code: "ABORTED", owner: undefined };
  expect(refused).toEqual([
    { ...event, waitedMs: 100 },
    { ...event, waitedMs: 0 },
    { ...event, waitedMs: 0 },
  ]);
});

it("`refused` is emitted for calls that `close` ends, and not for later ones", async () => {
  const setup = createSetup(3);
  setup.occupy([0, 1, 2], 500);
  const redlock = setup.redlock();
  const refused = heard(redlock, "refused");
  const call = setup.watch(redlock.acquire("a"));
  await setup.clock.advance(100);
  await setup.run(redlock.close());
  expect(call.state).toBe("rejected");
  await setup.failure(redlock.acquire("a"));
  expect(refused).toMatchObject([{ code: "CLOSED", waitedMs: 100 }]);
});

it("a candidate emits `refused` when its campaign is stopped, and not while another one leads", async () => {
  const setup = createSetup(3);
  setup.occupy([0, 1, 2], 60_000);
  setup.quietAfterMs = 60_000;
  const redlock = setup.redlock();
  const refused = heard(redlock, "refused");
  const waiting = heard(redlock, "waiting");
  const shutdown = new AbortController();
  const times = { leaseMs: 1_500, renewDeadlineMs: 1_000, retryPeriodMs: 200 };
  const running = setup.watch(
    new Election(redlock, "a", times).run(() => {}, { signal: shutdown.signal }),
  );
  await setup.clock.advance(20_000);
  expect(refused).toEqual([]);
  expect(new Set(waiting.map(({ resources }) => resources)).size).toBe(1);
  shutdown.abort();
  await setup.clock.settle();
  expect(running.state).toBe("resolved");
  expect(refused).toMatchObject([{ resources: ["a"], code: "ABORTED" }]);
});

it("`handedOver` ends a lease that another process takes over", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const handedOver = heard(redlock, "handedOver");
  const released = heard(redlock, "released");
  const lease = await setup.run(redlock.acquire("a"));
  const handle = lease.handOver();
  await setup.release(lease);
  expect(handedOver).toEqual([{ resources: ["a"] }]);
  expect(released).toEqual([]);
  await setup.release(await setup.run(setup.redlock().restore(handle)));
});

it("the events of one call have the same `resources` object, and those of another call have not", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 1_000, autoExtend: false });
  const calls = new Map<readonly string[], string[]>();
  const names = ["waiting", "attempt", "acquired", "extended", "lost", "released"] as const;
  for (const name of names)
    redlock.on<keyof RedlockEvents>(name, (event) => {
      const { resources } = event as RedlockEvents[typeof name];
      calls.getOrInsert(resources, []).push(name);
    });
  setup.occupy([0, 1, 2], 50);
  const lease = await setup.run(redlock.acquire("a"));
  await setup.run(lease.extend(2_000));
  await setup.clock.advance(2_000);
  await setup.release(lease);
  await setup.run(new Semaphore(redlock, "a", 2).using(() => {}));
  expect([...calls.values()]).toEqual([
    [
      "attempt",
      "attempt",
      "waiting",
      "attempt",
      "waiting",
      "attempt",
      "acquired",
      "extended",
      "lost",
      "released",
    ],
    ["attempt", "acquired", "released"],
  ]);
});

it("every call ends with either `acquired` or `refused`, whenever it is aborted, and every lease ends once", async () => {
  const setup = createSetup(3);
  const endings = new Map<readonly string[], string[]>();
  const note = (name: string) => (event: { readonly resources: readonly string[] }) => {
    endings.getOrInsert(event.resources, []).push(name);
  };
  const redlocks = [setup.redlock(), setup.redlock()];
  for (const redlock of redlocks)
    for (const name of ["acquired", "refused", "released"] as const) redlock.on(name, note(name));
  const outcomes = { acquired: 0, refused: 0 };
  const call = async (redlock: Redlock, index: number): Promise<void> => {
    await new Promise<void>((resolve) => void setup.clock.after(index * 7, resolve));
    const caller = new AbortController();
    setup.clock.after(index * 13, () => caller.abort());
    const resources = index % 3 === 0 ? ["a", "b"] : "a";
    const options = { signal: caller.signal, waitMs: (index * 37) % 400 };
    const lease = await redlock.acquire(resources, options).catch(() => undefined);
    outcomes[lease ? "acquired" : "refused"]++;
    await new Promise<void>((resolve) => void setup.clock.after(20, resolve));
    await lease?.release();
  };
  await setup.run(
    Promise.all(Array.from({ length: 60 }, (_, index) => call(redlocks[index % 2]!, index))),
  );
  expect(outcomes.acquired).toBeGreaterThan(5);
  expect(outcomes.refused).toBeGreaterThan(5);
  const seen = [...endings.values()].map((names) => names.join(" "));
  expect(seen.filter((names) => names === "acquired released")).toHaveLength(outcomes.acquired);
  expect(seen.filter((names) => names === "refused")).toHaveLength(outcomes.refused);
});

it.each(["aborts", "sleeps"])(
  "a lock that is passed on inside the process while the next caller %s is no lease of that call yet",
  async (what) => {
    const setup = createSetup(3);
    const redlock = setup.redlock();
    const lease = await setup.run(redlock.acquire("a"));
    const caller = new AbortController();
    const seen: string[] = [];
    const next = setup.watch(redlock.acquire("a", { signal: caller.signal }));
    await setup.clock.settle();
    for (const name of ["acquired", "refused", "lost", "released"] as const)
      redlock.on(name, ({ resources }) => resources !== lease.resources && seen.push(name));
    const released = lease.release();
    if (what === "aborts") caller.abort();
    else setup.suspend(10_000);
    await setup.run(released);
    await setup.clock.settle();
    expect(seen).toEqual([what === "aborts" ? "refused" : "acquired"]);
    if (next.value) await setup.release(next.value);
  },
);
