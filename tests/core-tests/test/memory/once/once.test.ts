import { inspect } from "node:util";
import { forget, once, type RedisNode } from "@redlatch/core";
import { expect, it, vi } from "vitest";
import { Deployment } from "../deployment.ts";

const KEEP = { keepMs: 60_000 };

function setUp() {
  const deployment = new Deployment(3, 10);
  const redlock = deployment.redlock();
  const ask = (work: () => unknown, options = {}, by = redlock) =>
    deployment.run(once(by, "a", { ...KEEP, ...options }, work));
  /** A process that cannot reach one server. */
  const without = (name: string) =>
    deployment.redlock(
      {},
      (node): RedisNode =>
        node.name === name ? { name, send: () => Promise.reject(new Error("down")) } : node,
    );
  return { deployment, redlock, ask, without };
}

it.each([
  [undefined, undefined],
  [null, null],
  ["é\n\u2028", "é\n\u2028"],
  [{ at: new Date(0) }, { at: "1970-01-01T00:00:00.000Z" }],
])("the runner and later callers get the same value: %j", async (returned, value) => {
  const { ask } = setUp();
  expect(await ask(() => returned)).toEqual({ value, ran: true });
  expect(await ask(() => "other")).toEqual({ value, ran: false });
});

it("a first run takes two round trips, and a known result one", async () => {
  const { deployment, redlock, ask } = setUp();
  await deployment.run(once(redlock, "warm-up", KEEP, () => 1));
  for (const roundTrips of [2, 1]) {
    await deployment.clock.advance(100);
    const startMs = deployment.clock.now;
    await ask(() => 1);
    expect(Math.round((deployment.clock.now - startMs) / 10)).toBe(roundTrips);
  }
});

it("50 tasks in each of three processes get one value together, however short keepMs is", async () => {
  const { deployment } = setUp();
  let runs = 0;
  const work = () => deployment.sleep(1_000).then(() => ++runs);
  const processes = [1, 2, 3].map(async () => {
    const redlock = deployment.redlock();
    const calls = Array.from({ length: 50 }, async () => {
      expect((await once(redlock, "a", { keepMs: 10 }, work)).value).toBe(1);
      return deployment.clock.now;
    });
    const times = await Promise.all(calls);
    expect(Math.max(...times) - Math.min(...times)).toBeLessThan(150);
  });
  await deployment.run(Promise.all(processes));
  expect(runs).toBe(1);
});

it("the work runs again after it has thrown, after keepMs, and after forget", async () => {
  const { deployment, redlock, ask } = setUp();
  await expect(ask(() => Promise.reject(new Error("failed")))).rejects.toThrow("failed");
  expect(await ask(() => 1)).toEqual({ value: 1, ran: true });
  await deployment.clock.advance(KEEP.keepMs - 50);
  expect(await ask(() => 2)).toEqual({ value: 1, ran: false });
  await deployment.clock.advance(100);
  expect(await ask(() => 2)).toEqual({ value: 2, ran: true });
  await deployment.run(forget(redlock, "a"));
  expect(await ask(() => 3)).toEqual({ value: 3, ran: true });
});

it("a forgotten value does not come back from a node that was away, even after a newer one has expired", async () => {
  const { deployment, ask, without } = setUp();
  await ask(() => 1);
  await deployment.run(forget(without("s0"), "a"));
  await ask(() => 2, { keepMs: 100 }, without("s0"));
  await deployment.clock.advance(30_000);
  expect(await ask(() => 3, {}, without("s1"))).toEqual({ value: 3, ran: true });
});

it("a value survives one minority after the other, also for callers that do not wait", async () => {
  const { ask, without } = setUp();
  for (const name of ["s0", "s1", "s2"])
    expect((await ask(() => name, { waitMs: 0 }, without(name))).value).toBe("s0");
});

it("another fingerprint is an error, and neither it nor any event shows the value", async () => {
  const { redlock, ask } = setUp();
  const seen: unknown[] = [];
  for (const event of ["attempt", "released", "refused"] as const)
    redlock.on(event, (data) => seen.push(data));
  await ask(() => "s3cret", { fingerprint: "x" });
  const error = await ask(() => "", { fingerprint: "y" }).catch((error) => error);
  expect(error.code).toBe("FINGERPRINT_MISMATCH");
  expect(inspect([error, seen], { depth: null })).not.toContain("s3cret");
});

it.each([
  ["too large", "s3cret".repeat(50_000)],
  ["no JSON", new Set(["s3cret"])],
  ["not taken by a majority", "s3cret"],
])("the runner keeps a value that is %s", async (_, value) => {
  const { deployment, ask } = setUp();
  const error = await ask(() => {
    if (value === "s3cret") for (const server of deployment.servers.slice(1)) server.kill();
    return value;
  }).catch((error) => error);
  expect(error.code).toBe("RESULT_NOT_STORED");
  expect(error.value).toBe(value);
  expect(inspect(error, { depth: null })).not.toContain("s3cret");
});

it("keepMs is required", async () => {
  await expect(setUp().ask(() => 1, { keepMs: undefined })).rejects.toThrow("keepMs must be");
});

it("a runner learns why the nodes have not stored its value", async () => {
  const { deployment, ask } = setUp();
  const limited = deployment.redlock({}, (node) => ({
    name: node.name,
    send: (command, options) =>
      command.some((part) => part.includes("s3cret"))
        ? Promise.reject(new Error("ERR max request size exceeded"))
        : node.send(command, options),
  }));
  const error = await ask(() => "s3cret", {}, limited).catch((error) => error);
  expect(error.code).toBe("RESULT_NOT_STORED");
  expect(error.message).toContain("max request size exceeded");
  expect(error.votes).toHaveLength(3);
});

it.each([
  ["may have stopped at its signal is not", true],
  ["ignores its signal is", false],
])("after close, the value of work that %s shared", async (_, watches) => {
  const { deployment, redlock, ask } = setUp();
  const running = once(redlock, "a", KEEP, async (lease) => {
    redlock.close();
    return watches && lease.signal.aborted ? "half" : "all";
  });
  expect(await deployment.run(running).catch((error) => error)).toMatchObject(
    watches ? { code: "RESULT_NOT_STORED", value: "half" } : { ran: true, value: "all" },
  );
  expect(await ask(() => "all", {}, deployment.redlock())).toEqual({ value: "all", ran: watches });
});

it.each([
  [(seconds: number) => seconds * 1_000.3, 2_000],
  [() => -5, 10],
])("keepMs can be a function of the value: %s", async (keepMs, expectedMs) => {
  const { deployment, ask } = setUp();
  deployment.roundTripsMs.fill(0.1);
  await ask(() => 2, { keepMs });
  await deployment.clock.advance(expectedMs - 3);
  expect((await ask(() => 3)).ran).toBe(false);
  await deployment.clock.advance(6);
  expect((await ask(() => 3)).ran).toBe(true);
});

it("keepMs gets what the work has returned, and only in the runner. It may return Infinity", async () => {
  const { deployment, ask } = setUp();
  const returned = { at: new Date(0) };
  const keepMs = vi.fn(() => Infinity);
  await ask(() => returned, { keepMs });
  await deployment.clock.advance(3_600_000);
  expect((await ask(() => "other", { keepMs })).ran).toBe(false);
  expect(keepMs.mock.calls).toEqual([[returned]]);
});

it.each([
  ["throws", () => JSON.parse("{"), "JSON"],
  ["returns NaN", () => Number.NaN, "keepMs must return a number of milliseconds, got NaN"],
  ["returns the value", (value: string) => value, "got string"],
  ["is async", () => Promise.reject(new Error("unheard")), "got a promise"],
])(
  "if keepMs %s, the runner keeps its value, and nothing is stored",
  async (_, keepMs, message) => {
    const { ask } = setUp();
    const error = await ask(() => "s3cret", { keepMs }).catch((error) => error);
    expect(error).toMatchObject({ code: "RESULT_NOT_STORED", value: "s3cret" });
    expect(error.message).toContain(message);
    expect(inspect(error, { depth: null })).not.toContain("s3cret");
    expect(await ask(() => "next", { waitMs: 0 })).toEqual({ value: "next", ran: true });
  },
);

it.each([600, 1_200, 1_700, 5_000])(
  "a runner whose store is confirmed %i ms late gets its value, or an error that has it",
  async (lateMs) => {
    const { deployment, ask } = setUp();
    let isLate = false;
    const slow = deployment.redlock({}, (node) => ({
      ...node,
      send: (command, options) =>
        node.send(command, options).finally(() => isLate && deployment.sleep(lateMs)),
    }));
    await ask(() => "loads the scripts", { keepMs: 10 });
    await deployment.clock.advance(100);
    const work = () => {
      isLate = true;
      return "charged";
    };
    const outcome = await ask(work, {}, slow).catch((error) => error);
    expect([undefined, "RESULT_NOT_STORED"]).toContain(outcome.code);
    expect(outcome.value).toBe("charged");
    if (lateMs === 600) expect(outcome.ran).toBe(true);
  },
);

it('a runner that has lost its lease gets its stored value, also with onLost: "throw"', async () => {
  const { deployment, ask } = setUp();
  const work = () => deployment.sleep(500).then(() => "charged");
  const options = { ttlMs: 100, autoExtend: false, keepLostKeys: true, onLost: "throw" };
  expect(await ask(work, options).catch((error) => error)).toEqual({ value: "charged", ran: true });
  expect(await ask(() => "again")).toEqual({ value: "charged", ran: false });
});

it.each([
  ["the same text", "old", "old", true],
  ["another text", "new", "old", false],
  ["the same JSON", { at: new Date(0), no: undefined }, { at: new Date(0).toJSON() }, true],
  ["undefined and no value", undefined, undefined, true],
  ["undefined and a value", "new", undefined, false],
  ["null and no value", undefined, null, false],
])("forget with a value compares the JSON: %s", async (_, stored, value, isForgotten) => {
  const { deployment, redlock, ask } = setUp();
  await ask(() => stored, { fingerprint: "x" });
  await deployment.run(forget(redlock, "a", { value }));
  expect((await ask(() => 1, { fingerprint: "x" })).ran).toBe(isForgotten);
});

it("forget refuses a value that is not JSON, and stores nothing for a key without a result", async () => {
  const { deployment, redlock } = setUp();
  await expect(forget(redlock, "a", { value: new Map() })).rejects.toThrow("value must be");
  await deployment.run(forget(redlock, "a", { value: "old" }));
  expect(await deployment.servers[0]!.send(["GET", "result-00gd0:lock:once:a"])).toBeNull();
});

it("one refresh serves 40 callers in four processes that forget a revoked token", async () => {
  const { deployment } = setUp();
  let tokens = 0;
  const refresh = () => deployment.sleep(100).then(() => ++tokens);
  const requests = [1, 2, 3, 4].flatMap(() => {
    const redlock = deployment.redlock();
    return Array.from({ length: 10 }, async () => {
      const { value } = await once(redlock, "a", KEEP, refresh);
      await deployment.sleep(2_000 - deployment.clock.now + deployment.vary(300));
      await forget(redlock, "a", { value });
      return (await once(redlock, "a", KEEP, refresh)).value;
    });
  });
  expect(new Set(await deployment.run(Promise.all(requests)))).toEqual(new Set([2]));
});

it("forget with a value completes a forget that has reached only a minority", async () => {
  const { deployment, ask, without } = setUp();
  await ask(() => "revoked");
  const failing = deployment.redlock({}, (node) => ({
    name: node.name,
    send: (command, options) =>
      node.name !== "s0" && command.some((part) => /^\d+ \d+ $/.test(part))
        ? Promise.reject(new Error("down"))
        : node.send(command, options),
  }));
  const options = { value: "revoked", ttlMs: 500, waitMs: 0 };
  await expect(deployment.run(forget(failing, "a", options))).rejects.toThrow();
  await deployment.clock.advance(5_000);
  await deployment.run(forget(without("s2"), "a", options));
  expect(await ask(() => "new", {}, without("s0"))).toEqual({ value: "new", ran: true });
});

it("the work runs at once after forget, even in the same millisecond", async () => {
  const { deployment, redlock, ask } = setUp();
  deployment.roundTripsMs.fill(0.05);
  for (let run = 0; run < 20; run++) {
    expect(await ask(() => run, { waitMs: 0 })).toEqual({ value: run, ran: true });
    await deployment.run(forget(redlock, "a"));
  }
});
