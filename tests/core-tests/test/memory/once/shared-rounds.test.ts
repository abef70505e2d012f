import { AsyncLocalStorage } from "node:async_hooks";
import { forget, once, type RedisNode, type RedlockOptions } from "@redlatch/core";
import { expect, it, onTestFinished, vi } from "vitest";
import { Deployment } from "../deployment.ts";

const KEEP = { keepMs: 60_000 };
const PAGE = "x".repeat(10_000);

const times = <Value>(length: number, create: (index: number) => Value): Value[] =>
  Array.from({ length }, (_, index) => create(index));

/** One process on one server, with a count of its commands, and of the replies that contain the page. */
function setUp(options: RedlockOptions = {}) {
  const deployment = new Deployment(1, 10);
  const count = { commands: 0, pages: 0 };
  const redlock = deployment.redlock(
    options,
    (node): RedisNode => ({
      ...node,
      async send(command, options) {
        count.commands++;
        const reply = await node.send(command, options);
        if (String(reply).includes(PAGE)) count.pages++;
        return reply;
      },
    }),
  );
  const after = <Value>(ms: number, value: Value) => deployment.sleep(ms).then(() => value);
  return { deployment, redlock, count, after };
}

it("200 callers read the value that their own process has made only once", async () => {
  const { deployment, redlock, count, after } = setUp();
  const results = await deployment.run(
    Promise.all(times(200, () => once(redlock, "a", KEEP, () => after(100, PAGE)))),
  );
  expect(results.filter(({ ran }) => ran)).toHaveLength(1);
  expect(results.every(({ value }) => value === PAGE)).toBe(true);
  expect(count.pages).toBe(1);
  expect(count.commands).toBeLessThan(10);
});

it.each([
  ["is stored", 0, 10_000],
  ["is stored, and they do not wait", 0, 0],
  ["is being made by another process", 500, 10_000],
])("200 callers read a value a few times if it %s", async (_, workMs, waitMs) => {
  const { deployment, redlock, count, after } = setUp();
  const running = once(deployment.redlock(), "a", KEEP, () => after(workMs, PAGE));
  await deployment.clock.advance(100);
  const results = await deployment.run(
    Promise.all(times(200, () => once(redlock, "a", { ...KEEP, waitMs }, () => "other"))),
  );
  await running;
  expect(results.every(({ value, ran }) => value === PAGE && !ran)).toBe(true);
  expect(count.pages).toBeLessThanOrEqual(3);
});

it.each([[[0]], [[10_000]], [[0, 10_000, 5]]])(
  "a stream of hits with waitMs %j reads the value once or twice in each round trip",
  async (waitsMs) => {
    const { deployment, redlock, count } = setUp();
    await deployment.run(once(redlock, "a", KEEP, () => PAGE));
    const calls = times(500, async (index) => {
      await deployment.sleep(index / 5);
      const startMs = deployment.clock.now;
      const waitMs = waitsMs[index % waitsMs.length];
      expect((await once(redlock, "a", { ...KEEP, waitMs }, () => "other")).ran).toBe(false);
      return deployment.clock.now - startMs;
    });
    expect(Math.max(...(await deployment.run(Promise.all(calls))))).toBeLessThan(30);
    expect(count.pages).toBeLessThan(30);
  },
);

it("work that throws costs a few commands for each caller, and each gets its own error", async () => {
  const { deployment, redlock, count, after } = setUp();
  const context = new AsyncLocalStorage<number>();
  onTestFinished(() => context.disable());
  const fail = () => {
    const caller = context.getStore();
    return after(20, 0).then(() => Promise.reject(caller));
  };
  const calls = times(100, (index) => context.run(index, () => once(redlock, "a", KEEP, fail)));
  expect(await deployment.run(Promise.allSettled(calls))).toEqual(
    times(100, (reason) => ({ status: "rejected", reason })),
  );
  expect(count.commands).toBeLessThan(300);
});

it.each(["throws", "loses its lease", "returns no JSON"])(
  "if the runner %s, the next caller runs its own work with its own options",
  async (fault) => {
    const { deployment, redlock, after } = setUp();
    const options = { ...KEEP, ttlMs: 200, autoExtend: false };
    const first = once(redlock, "a", options, async ({ signal }) => {
      await deployment.sleep(fault === "loses its lease" ? 5_000 : 50);
      if (fault === "throws") throw new Error("failed");
      signal.throwIfAborted();
      return new Map();
    }).catch(() => "failed");
    const second = once(redlock, "a", { keepMs: 100, ttlMs: 30_000 }, (lease) =>
      after(10, lease.remainingMs() > 20_000),
    );
    const third = once(redlock, "a", KEEP, () => false);
    expect(await deployment.run(Promise.all([second, third]))).toEqual([
      { value: true, ran: true },
      { value: true, ran: false },
    ]);
    expect(deployment.clock.now).toBeLessThan(500);
    expect(await deployment.run(first)).toBe("failed");
    await deployment.clock.advance(200);
    expect((await deployment.run(once(redlock, "a", KEEP, () => "new"))).ran).toBe(true);
  },
);

it("each caller keeps its own signal, waitMs, fingerprint and copy of the value", async () => {
  const { deployment, redlock, after } = setUp();
  const request = new AbortController();
  const call = async (options = {}) => {
    const result = await once(redlock, "a", { ...KEEP, fingerprint: "x", ...options }, () =>
      after(1_000, { list: [1] }),
    ).then(
      ({ value }) => value,
      (error) => error.code ?? error,
    );
    return [result, Math.round(deployment.clock.now / 100) * 100];
  };
  deployment.clock.after(200, () => request.abort("hung up"));
  const results = await deployment.run(
    Promise.all([
      call(),
      call({ signal: request.signal }),
      call({ waitMs: 500 }),
      call({ fingerprint: "y" }),
      call(),
      call(),
    ]),
  );
  expect(results.map(([result]) => result)).toEqual([
    { list: [1] },
    "hung up",
    "RESOURCE_HELD",
    "FINGERPRINT_MISMATCH",
    { list: [1] },
    { list: [1] },
  ]);
  expect([results[1]![1], results[2]![1]]).toEqual([200, 500]);
  expect(results[4]![0].list).not.toBe(results[5]![0].list);
});

it.each([0, 10_000])(
  "a caller with waitMs %i does not accept a round from before it began",
  async (waitMs) => {
    const deployment = new Deployment(1, 10);
    const distant = deployment.redlock(
      {},
      (node): RedisNode => ({
        ...node,
        send: (command, options) =>
          node.send(command, options).finally(() => deployment.sleep(200)),
      }),
    );
    const near = deployment.redlock();
    await deployment.run(once(near, "a", KEEP, () => "revoked"));
    const early = once(distant, "a", KEEP, () => "unused");
    await deployment.clock.advance(20);
    await deployment.run(forget(near, "a"));
    const late = once(distant, "a", { ...KEEP, waitMs }, () => "new");
    expect(await deployment.run(Promise.all([early, late]))).toEqual([
      { value: "revoked", ran: false },
      { value: "new", ran: true },
    ]);
  },
);

it("callers that do not wait are told at once that the work is running", async () => {
  const { deployment, redlock, count, after } = setUp();
  const running = once(deployment.redlock(), "a", KEEP, () => after(1_000, 1));
  await deployment.clock.advance(100);
  const errors = await deployment.run(
    Promise.all(
      times(100, () => once(redlock, "a", { ...KEEP, waitMs: 0 }, () => 2).catch((error) => error)),
    ),
  );
  expect(new Set(errors.map(({ code }) => code))).toEqual(new Set(["RESOURCE_HELD"]));
  expect(new Set(errors).size).toBe(100);
  expect(deployment.clock.now).toBeLessThan(150);
  expect(count.commands).toBeLessThan(10);
  await deployment.run(running);
});

it.each([0, 300])("all callers with waitMs %i learn that the server is down", async (waitMs) => {
  const { deployment, redlock } = setUp();
  deployment.servers[0]!.kill();
  const calls = times(20, () =>
    once(redlock, "a", { ...KEEP, waitMs }, () => 1).catch(({ code }) => code),
  );
  expect(new Set(await deployment.run(Promise.all(calls)))).toEqual(
    new Set(["QUORUM_UNREACHABLE"]),
  );
});

it("callers that do not wait all get a value that has to be stored again", async () => {
  const deployment = new Deployment(3, 10);
  const without = (name: string) =>
    deployment.redlock(
      {},
      (node): RedisNode =>
        node.name === name ? { name, send: () => Promise.reject(new Error("down")) } : node,
    );
  await deployment.run(once(without("s0"), "a", KEEP, () => "first"));
  const redlock = without("s1");
  const calls = times(30, async (index) => {
    await deployment.sleep(index * 2);
    return (await once(redlock, "a", { ...KEEP, waitMs: 0 }, () => "second")).value;
  });
  expect(new Set(await deployment.run(Promise.all(calls)))).toEqual(new Set(["first"]));
});

it("another process is told of a result at once, although callers wait behind the runner", async () => {
  const deployment = new Deployment(1, 2);
  const [first, second] = times(2, () =>
    deployment.redlock({}, (node) => deployment.subscribing(node)),
  );
  await deployment.run(once(first!, "warm-up", KEEP, () => 1));
  const startMs = deployment.clock.now;
  const work = () => deployment.sleep(20);
  const local = times(3, () => once(first!, "a", KEEP, work));
  await deployment.clock.advance(3);
  await deployment.run(Promise.all([...local, once(second!, "a", KEEP, work)]));
  expect(deployment.clock.now - startMs).toBeLessThan(35);
});

it("each call emits one event that says whether it was a hit, a run or a timeout", async () => {
  const { deployment, redlock, after } = setUp();
  const seen: string[] = [];
  redlock.on("acquired", ({ isHit }) => seen.push(isHit ? "hit" : "run"));
  redlock.on("refused", ({ isHit, code }) => seen.push(isHit ? "hit" : code));
  const call = (waitMs: number) =>
    once(redlock, "a", { keepMs: 1_000, waitMs }, () => after(100, 1)).catch(() => {});
  for (const before of ["nothing", "an expired result"]) {
    await deployment.run(Promise.all([1_000, 0, 50, 1_000, 1_000].map(call)));
    await deployment.run(Promise.all([0, 0].map(call)));
    expect(seen.splice(0), `after ${before}`).toEqual([
      "run",
      "RESOURCE_HELD",
      "RESOURCE_HELD",
      ...times(4, () => "hit"),
    ]);
    await deployment.clock.advance(1_500);
  }
});

it("close ends the calls that wait for a shared round", async () => {
  const { deployment, redlock } = setUp();
  const calls = [0, 0, 0, 1_000].map((waitMs) =>
    once(redlock, "a", { ...KEEP, waitMs }, () => 1).catch(({ code }) => code),
  );
  await deployment.clock.advance(1);
  await deployment.run(redlock.close());
  expect(await Promise.all(calls)).toEqual(times(4, () => "CLOSED"));
});

it("hits with a deadline recover after a stall, although each call that asks has little time left", async () => {
  const { deployment, redlock } = setUp();
  await deployment.run(once(redlock, "a", KEEP, () => 1));
  deployment.clock.after(20, () => deployment.roundTripsMs.fill(300));
  deployment.clock.after(40, () => deployment.roundTripsMs.fill(10));
  const calls = times(400, async (index) => {
    await deployment.sleep(index * 2);
    const request = new AbortController();
    deployment.clock.after(100, () => request.abort());
    return once(redlock, "a", { ...KEEP, signal: request.signal }, () => 2).then(
      () => "hit",
      () => "aborted",
    );
  });
  const outcomes = await deployment.run(Promise.all(calls));
  expect(outcomes).toContain("aborted");
  expect(new Set(outcomes.slice(250))).toEqual(new Set(["hit"]));
});

it("forget gets its turn while the callers of its process pass on the lock for work that throws", async () => {
  const { deployment, redlock, after } = setUp();
  const fail = () => after(20, 0).then(() => Promise.reject(new Error("503")));
  const calls = Promise.allSettled(times(50, () => once(redlock, "a", KEEP, fail)));
  await deployment.clock.advance(100);
  await deployment.run(forget(redlock, "a"));
  expect(deployment.clock.now).toBeLessThan(250);
  await deployment.run(calls);
});

it.each(["revoked", "newer", undefined])(
  "300 calls of forget with a value take a few round trips if the result is %s",
  async (stored) => {
    const { deployment, redlock, count } = setUp();
    if (stored) await deployment.run(once(redlock, "a", KEEP, () => stored));
    const calls = times(300, () => forget(redlock, "a", { value: "revoked" }));
    await deployment.run(Promise.all(calls));
    expect(count.commands).toBeLessThan(15);
    const { value } = await deployment.run(once(redlock, "a", KEEP, () => "new"));
    expect(value).toBe(stored === "newer" ? "newer" : "new");
  },
);

it("forget does not rely on a call that has looked for another value", async () => {
  const { deployment, redlock } = setUp();
  await deployment.run(once(redlock, "a", KEEP, () => 4));
  await deployment.run(Promise.all([1, 2, 3, 4].map((value) => forget(redlock, "a", { value }))));
  expect((await deployment.run(once(redlock, "a", KEEP, () => 5))).ran).toBe(true);
});

it("in a Worker each caller reads the value itself", async () => {
  vi.stubGlobal("WebSocketPair", class {});
  onTestFinished(() => void vi.unstubAllGlobals());
  const { deployment, redlock, count } = setUp();
  await deployment.run(once(redlock, "a", KEEP, () => PAGE));
  await deployment.run(Promise.all(times(10, () => once(redlock, "a", KEEP, () => "other"))));
  expect(count.pages).toBe(10);
});
