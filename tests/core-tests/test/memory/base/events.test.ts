import { describe, expect, it, vi } from "vitest";
import { late, only, refused, slowReply } from "../recording-node.ts";
import { createSetup, heard } from "../test-setup.ts";

it("the event of an acquisition has what the caller gets", async () => {
  const setup = createSetup();
  setup.occupy([0, 1, 2], 150);
  const redlock = setup.redlock();
  const attempts = heard(redlock, "attempt");
  const acquired = heard(redlock, "acquired");
  const waits = heard(redlock, "waiting");
  const lease = await setup.run(redlock.acquire(["b", "a"]));
  expect(attempts.map(({ verdict }) => verdict)).toEqual(["lost", "lost", "lost", "lost", "won"]);
  for (const attempt of attempts) expect(attempt.resources).toEqual(["a", "b"]);
  expect(attempts[0]?.votes.length).toBeGreaterThanOrEqual(3);
  expect(attempts[0]?.votes[0]).toMatchObject({ node: "node-1", outcome: "denied" });
  expect(waits).toHaveLength(3);
  expect(acquired).toEqual([{ resources: ["a", "b"], attempts: 5, waitedMs: setup.clock.now }]);
  await setup.release(lease);
});

it("events report extension, release and loss", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const extended = heard(redlock, "extended");
  const released = heard(redlock, "released");
  const losses = heard(redlock, "lost");
  const lease = await setup.run(redlock.acquire("a"));
  await setup.run(lease.extend(20_000));
  const votes = expect.arrayContaining([{ node: "node-1", outcome: "granted" }]);
  expect(extended).toEqual([{ resources: ["a"], remainingMs: lease.remainingMs(), votes }]);
  const outcome = await setup.release(lease);
  expect(released).toEqual([{ resources: ["a"], outcome, votes }]);
  expect(losses).toEqual([]);
});

it("events report an extension only if it moved the deadline", async () => {
  const setup = createSetup(3);
  setup.quietAfterMs = 121_000;
  const redlock = setup.redlock({ ttlMs: 60_000 });
  const extended = heard(redlock, "extended");
  const lease = await setup.run(redlock.acquire("a"));
  await setup.run(lease.extend(1_000));
  expect(extended).toEqual([]);
  await setup.run(lease.extend(120_000));
  expect(extended).toMatchObject([{ resources: ["a"], remainingMs: 120_000 - 1_202 }]);
  await setup.release(lease);
});

it("events report waiting in the queue of the same Redlock, too", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const waits = heard(redlock, "waiting");
  const held = await setup.run(redlock.acquire("a"));
  const waiter = setup.watch(redlock.acquire(["b", "a"], { waitMs: 3_000 }));
  await setup.clock.settle();
  expect(waits).toEqual([{ resources: ["a", "b"], delayMs: 3_000, ahead: 0 }]);
  await setup.release(held);
  await setup.clock.settle();
  expect(waits).toHaveLength(1);
  await setup.release(waiter.value);
});

it("events report tryAcquire, too", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const acquired = heard(redlock, "acquired");
  const attempts = heard(redlock, "attempt");
  const lease = await setup.run(redlock.tryAcquire("a"));
  expect(acquired).toMatchObject([{ attempts: 1, waitedMs: 0 }]);
  await setup.release(lease);
  setup.occupy([0, 1, 2]);
  await setup.run(redlock.tryAcquire("a"));
  expect(attempts.map(({ verdict }) => verdict)).toEqual(["won", "lost"]);
  expect(acquired).toHaveLength(1);
});

it("a listener that throws or rejects harms neither the other listeners nor the lock", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const names = [
    "attempt",
    "acquired",
    "refused",
    "extended",
    "lost",
    "released",
    "handedOver",
    "nodeFailed",
    "nodeRecovered",
    "waiting",
    "unreleased",
    "error",
  ] as const;
  for (const name of names) {
    redlock.on(name, () => {
      throw new Error("listener");
    });
    redlock.on(name, () => Promise.reject(new Error("listener")));
    redlock.on(name, () => Promise.reject(undefined));
    redlock.on(name, () => ({
      // biome-ignore lint/suspicious/noThenProperty: a hostile thenable is the point
      get then() {
        throw new Error("listener");
      },
    }));
  }
  const released = heard(redlock, "released");
  setup.occupy([0, 1, 2], 50);
  setup.node(3).memory.kill();
  const lease = await setup.run(redlock.acquire("a"));
  await setup.run(lease.extend());
  expect(await setup.release(lease)).toBe("released");
  expect(released).toHaveLength(1);
  const next = await setup.run(redlock.acquire("a", { ttlMs: 100 }));
  await setup.clock.advance(200);
  expect(next.isHeld()).toBe(false);
});

it("events stop after unsubscribing, and only for that subscription", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  let mine = 0;
  let theirs = 0;
  const count = () => {
    mine++;
  };
  const unsubscribe = redlock.on("acquired", count);
  redlock.on("acquired", () => {
    theirs++;
  });
  await setup.run(redlock.using("a", () => {}));
  unsubscribe();
  unsubscribe();
  await setup.run(redlock.using("a", () => {}));
  expect([mine, theirs]).toEqual([1, 2]);
});

it("events come once per subscription, even for the same listener", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  let count = 0;
  const listener = () => {
    count++;
  };
  const unsubscribe = redlock.on("acquired", listener);
  redlock.on("acquired", listener);
  await setup.run(redlock.using("a", () => {}));
  expect(count).toBe(2);
  unsubscribe();
  await setup.run(redlock.using("a", () => {}));
  expect(count).toBe(3);
});

it("a listener can unsubscribe itself or others during an event", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const order: string[] = [];
  const first = redlock.on("acquired", () => {
    order.push("first");
    first();
  });
  redlock.on("acquired", () => {
    order.push("second");
    third();
  });
  const third = redlock.on("acquired", () => {
    order.push("third");
  });
  await setup.run(redlock.using("a", () => {}));
  await setup.run(redlock.using("a", () => {}));
  expect(order).toEqual(["first", "second", "second"]);
});

it("a listener that subscribes again during an event is called once for that event", async () => {
  const setup = createSetup(1);
  const redlock = setup.redlock();
  let calls = 0;
  const listenAgain = (): void => {
    unsubscribe();
    // Ends if it is called without end.
    if (++calls < 100) unsubscribe = redlock.on("acquired", listenAgain);
  };
  let unsubscribe = redlock.on("acquired", listenAgain);
  for (const turn of [1, 2]) {
    await setup.release(await setup.run(redlock.acquire("a")));
    expect(calls).toBe(turn);
  }
});

it("the event `error` reports every failure of a node and every loss of a lease, as an Error", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ autoExtend: false });
  const errors = heard(redlock, "error");
  const losses = heard(redlock, "lost");
  setup.node(1).fault = refused;
  const lease = await setup.run(redlock.acquire("a"));
  expect(errors).toEqual([expect.any(Error)]);
  expect(errors[0]).toMatchObject({
    message: expect.stringMatching(/^node node-2 failed: .*ECONNREFUSED/),
    cause: { message: expect.stringContaining("ECONNREFUSED") },
  });
  await setup.clock.advance(10_000);
  expect(lease.isHeld()).toBe(false);
  expect(errors.slice(1)).toEqual([losses[0]?.error]);
});

it("the event `error` stops after unsubscribing", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const errors: Error[] = [];
  const unsubscribe = redlock.on("error", (error) => errors.push(error));
  unsubscribe();
  setup.node(1).fault = refused;
  await setup.run(redlock.using("a", () => {}));
  expect(errors).toEqual([]);
});

describe("a listener for an event that does not exist", () => {
  const listen = (name: string, times = 1): string[] => {
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
    const redlock = createSetup(1).redlock();
    for (let time = 0; time < times; time++) redlock.on(name as never, () => {})();
    const warnings = warn.mock.calls.map(([text]) => String(text));
    warn.mockRestore();
    return warnings;
  };

  it.each([
    ["release", "released"],
    ["leaseLost", "lost"],
    ["clientError", "error"],
    ["node-failed", "nodeFailed"],
  ])(
    "a listener for the unknown event %s causes one warning, which suggests %s",
    (name, nearest) => {
      expect(listen(name, 3)).toEqual([
        `[redlatch] there is no event "${name}": did you mean "${nearest}"?`,
      ]);
    },
  );

  it("the warning about an unknown event lists all events if none is similar", () => {
    expect(listen("zzz")).toEqual([expect.stringMatching(/"zzz": there are attempt, acquired, /)]);
  });

  it("a listener for an event that exists causes no warning", () => {
    for (const name of ["lost", "error"]) expect(listen(name)).toEqual([]);
  });
});

it("a node that fails is reported once until it recovers, and its recovery once, too", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const failures = heard(redlock, "nodeFailed");
  const recoveries = heard(redlock, "nodeRecovered");
  setup.node(1).fault = refused;
  for (let round = 0; round < 5; round++) await setup.run(redlock.using("a", () => {}));
  expect(failures).toHaveLength(1);
  expect(failures[0]).toMatchObject({ node: "node-2" });
  expect(failures[0]?.cause.message).toMatch(/ECONNREFUSED/);
  expect(recoveries).toEqual([]);
  setup.node(1).fault = undefined;
  for (let round = 0; round < 3; round++) await setup.run(redlock.using("a", () => {}));
  expect(recoveries).toEqual([{ node: "node-2" }]);
  expect(failures).toHaveLength(1);
  setup.node(1).fault = refused;
  await setup.run(redlock.using("a", () => {}));
  await setup.clock.settle();
  expect(failures).toHaveLength(2);
});

it("a node that fails by its timeout is reported with that cause", async () => {
  const setup = createSetup();
  const redlock = setup.redlock();
  const failures = heard(redlock, "nodeFailed");
  setup.node(1).memory.hang();
  const lease = await setup.run(redlock.acquire("a"));
  await setup.clock.advance(500);
  expect(failures).toMatchObject([
    { node: "node-2", cause: { message: expect.stringMatching(/no answer within 500/) } },
  ]);
  setup.node(1).memory.resume();
  await setup.release(lease);
  await setup.clock.settle();
});

it("a node that always answers after its timeout is reported once, not once per reply", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock();
  const failures = heard(redlock, "nodeFailed");
  const recoveries = heard(redlock, "nodeRecovered");
  setup.node(1).fault = slowReply(setup.clock, 700);
  for (let round = 0; round < 50; round++) {
    await setup.run(redlock.using("a", () => {}));
    await setup.clock.advance(1_000);
  }
  expect(failures).toHaveLength(1);
  expect(recoveries).toEqual([]);
});

it("a node that denies a held resource is not reported as failing", async () => {
  const setup = createSetup();
  setup.occupy([0, 1, 2]);
  const redlock = setup.redlock();
  const failures = heard(redlock, "nodeFailed");
  await setup.failure(redlock.acquire("a", { waitMs: 1_000 }));
  expect(failures).toEqual([]);
});

it("a node is not reported as failing if only its undo was slow while the next attempt waited for it", async () => {
  const setup = createSetup(3);
  setup.occupy([0, 1], 5_000);
  const redlock = setup.redlock({ nodeTimeoutMs: 500 });
  const failures = heard(redlock, "nodeFailed");
  setup.node(2).fault = only("release", late(setup.clock, 400));
  await setup.failure(redlock.acquire("a", { waitMs: 2_000 }));
  await setup.clock.advance(1_000);
  expect(failures).toEqual([]);
});
