import { forget, type Lease, once, type RedisNode, Redlock } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { Deployment } from "../deployment.ts";

const KEEP = { keepMs: 60_000 };

const times = <Value>(length: number, create: (index: number) => Value): Value[] =>
  Array.from({ length }, (_, index) => create(index));

describe("with a time limit for each request", () => {
  /** Requests come for 1.5 s and may take 400 ms. Resolves with how many loads they have begun, and when the last failed. */
  async function serve(deployment: Deployment, redlocks: Redlock[], gapMs: number, hangMs: number) {
    const { clock } = deployment;
    const seen = { loads: 0, lastFailureMs: 0 };
    const load = ({ signal }: Lease) =>
      new Promise((resolve, reject) => {
        seen.loads++;
        if (clock.now >= hangMs) clock.after(60, () => resolve(42));
        signal.addEventListener("abort", () => reject(signal.reason));
      });
    const requests = times(1_500 / gapMs, async (index) => {
      await deployment.sleep(index * gapMs);
      const request = new AbortController();
      clock.after(400, () => request.abort());
      const redlock = redlocks[index % redlocks.length]!;
      await once(redlock, "a", { ...KEEP, signal: request.signal }, load).catch(() => {
        seen.lastFailureMs = clock.now;
      });
    });
    await deployment.run(Promise.all(requests));
    return seen;
  }

  it.each([1, 4])("once recovers soon after its source, in %i processes", async (processes) => {
    const deployment = new Deployment(1, 1);
    const redlocks = times(processes, () => deployment.redlock());
    const { loads, lastFailureMs } = await serve(deployment, redlocks, 10, 500);
    expect(lastFailureMs).toBeGreaterThan(400);
    expect(lastFailureMs).toBeLessThan(1_100);
    expect(loads).toBeLessThan(10);
  });

  it("a caller without that limit fills the entry if the work takes longer than the limit", async () => {
    const deployment = new Deployment(1, 1);
    const redlock = deployment.redlock();
    const loadSlowly = () => deployment.sleep(500).then(() => 42);
    const patient = deployment
      .sleep(50)
      .then(() => once(redlock, "a", KEEP, loadSlowly))
      .then(() => deployment.clock.now);
    await serve(deployment, [redlock], 10, Infinity);
    expect(await deployment.run(patient)).toBeLessThan(1_400);
  });

  it("once recovers although the oldest waiters have less time left than a round trip", async () => {
    const deployment = new Deployment(1, 10);
    const redlock = deployment.redlock();
    const failLate = () => deployment.sleep(500).then(() => Promise.reject(new Error("504")));
    once(redlock, "a", KEEP, failLate).catch(() => {});
    expect((await serve(deployment, [redlock], 5, 0)).lastFailureMs).toBeLessThan(700);
  });
});

it.each([
  ["the runner aborts", 0, [0, 3, 1, 2]],
  ["a waiter aborts", 1, [0, 2, 3]],
])("if %s and all work throws, the callers run in their order", async (_, aborts, expected) => {
  const deployment = new Deployment(1, 1);
  const redlock = deployment.redlock();
  const order: number[] = [];
  const calls = times(4, (index) => {
    const request = new AbortController();
    if (index === aborts) deployment.clock.after(10, () => request.abort());
    return once(redlock, "a", { ...KEEP, signal: request.signal }, async () => {
      order.push(index);
      await deployment.sleep(20);
      throw new Error("503");
    });
  });
  await deployment.run(Promise.allSettled(calls));
  expect(order).toEqual(expected);
});

describe("over HTTP", () => {
  /** One process whose requests are independent. `delayMs` says how much longer than usual each reply takes. */
  function setUp(servers: number, delayMs: (command: readonly string[]) => number) {
    const deployment = new Deployment(servers);
    const count = { commands: 0 };
    const connect = ({ name }: RedisNode): RedisNode => ({
      name,
      timeoutMs: 1_000,
      async send(command) {
        count.commands++;
        const backMs = deployment.vary(5) + delayMs(command);
        await deployment.sleep(deployment.vary(5));
        const server = deployment.servers.find((other) => other.name === name)!;
        return server.send(command).finally(() => deployment.sleep(backMs));
      },
    });
    const redlock = deployment.redlock({}, connect);
    /** Calls `once` every `gapMs`, and resolves with how long each call has taken. */
    const stream = (calls: number, gapMs: number, options = {}, key = "a") =>
      Promise.all(
        times(calls, async (index) => {
          await deployment.sleep(index * gapMs);
          const startMs = deployment.clock.now;
          await once(redlock, key, { ...KEEP, ...options }, () => "value");
          return deployment.clock.now - startMs;
        }),
      );
    return { deployment, redlock, count, stream };
  }

  it.each([10_000, 0])(
    "a slow request holds up only its own call of once, with waitMs %i",
    async (waitMs) => {
      let requests = 0;
      const { deployment, stream } = setUp(1, () => (++requests % 15 === 0 ? 900 : 0));
      await deployment.run(stream(1, 0));
      const waitsMs = await deployment.run(stream(200, 3, { waitMs }));
      const slow = waitsMs.filter((ms) => ms > 60);
      expect(slow.length).toBeGreaterThan(2);
      expect(slow.length).toBeLessThanOrEqual(requests / 15);
    },
  );

  it("hits do not wait for the slow reply to the command that has stored their value", async () => {
    const isStore = (command: readonly string[]) =>
      command.some((part) => part.includes('"value"'));
    let slowMs = 0;
    const { deployment, stream } = setUp(1, (command) => (isStore(command) ? slowMs : 0));
    await deployment.run(stream(2, 100, {}, "loads the scripts"));
    slowMs = 900;
    const [runner, ...hits] = await deployment.run(stream(50, 10));
    expect(runner).toBeGreaterThan(900);
    expect(Math.max(...hits)).toBeLessThan(60);
  });

  it("a server that stalls gets a few commands of once, and not one from each caller", async () => {
    let untilMs = 0;
    const { deployment, count, stream } = setUp(1, () =>
      Math.max(0, untilMs - deployment.clock.now),
    );
    await deployment.run(stream(2, 100));
    [untilMs, count.commands] = [deployment.clock.now + 900, 0];
    await deployment.run(stream(200, 4));
    expect(count.commands).toBeLessThan(10);
  });

  it("the hits of a key that is always slow share their commands, although other keys are fast", async () => {
    let large = 0;
    const { deployment, stream } = setUp(1, (command) => {
      if (!command.includes("lock:once:large")) return 0;
      large++;
      return 90;
    });
    await deployment.run(Promise.all([stream(1, 0), stream(1, 0, {}, "large")]));
    large = 0;
    await deployment.run(Promise.all([stream(100, 10), stream(100, 10, {}, "large")]));
    expect(large).toBeLessThan(18);
  });

  it.each(["once", "tryUsing"])(
    "healthy nodes never count as unreachable for %s, although its attempts cross releases",
    async (method) => {
      const { deployment, redlock } = setUp(3, () => deployment.nextArrivalMs(10));
      const work = () => Promise.reject(new Error("503"));
      const calls = times(300, async (index) => {
        await deployment.sleep(index * 10);
        if (method === "once") await once(redlock, "a", { ...KEEP, waitMs: 0 }, work);
        else await redlock.tryUsing("a", work);
      });
      const outcomes = await deployment.run(Promise.allSettled(calls));
      const errors = outcomes.flatMap((outcome) => ("reason" in outcome ? outcome.reason : []));
      expect(errors.filter(({ message }) => message === "503").length).toBeGreaterThan(20);
      expect(errors.filter(({ code }) => code === "QUORUM_UNREACHABLE")).toEqual([]);
    },
  );
});

it("tryUsing does not skip its work for the key of an aborted attempt whose command has failed late", async () => {
  const deployment = new Deployment(1);
  let failsLate = false;
  const redlock = deployment.redlock({}, (node) => ({
    name: node.name,
    async send(...args) {
      if (!failsLate) return node.send(...args);
      failsLate = false;
      await deployment.sleep(100);
      await node.send(...args);
      throw new Error("502");
    },
  }));
  redlock.on("nodeFailed", () => {});
  await deployment.run(redlock.tryUsing("a", () => {}));
  failsLate = true;
  const request = new AbortController();
  redlock.tryUsing("a", { signal: request.signal }, () => {}).catch(() => {});
  await deployment.clock.advance(10);
  request.abort();
  await deployment.clock.advance(150);
  await expect(deployment.run(redlock.tryUsing("a", () => {}))).rejects.toMatchObject({
    code: "QUORUM_UNREACHABLE",
  });
});

describe("on one node", () => {
  const RECORD_KEY = "result-00gd0:lock:once:a";

  it("a value that replaces a tombstone is gone five seconds after its keepMs", async () => {
    const deployment = new Deployment(1);
    const redlock = deployment.redlock();
    const readTtl = () => deployment.servers[0]!.send(["PTTL", RECORD_KEY]);
    await deployment.run(forget(redlock, "a"));
    expect(await readTtl()).toBeGreaterThan(86_000_000);
    await deployment.run(once(redlock, "a", { keepMs: 200 }, () => "secret"));
    await deployment.clock.advance(5_201);
    expect(await readTtl()).toBe(-2);
  });

  /** A runner loses its lease, `meanwhile` runs in another process, and the runner returns after `workMs`. */
  async function returnLate(
    workMs: number,
    ttlMs: number,
    meanwhile: (redlock: Redlock) => Promise<unknown>,
  ) {
    const deployment = new Deployment(1);
    const other = deployment.redlock();
    const work = () => deployment.sleep(workMs).then(() => "old");
    const options = { ...KEEP, ttlMs, autoExtend: false };
    const late = once(deployment.redlock(), "a", options, work).catch((error) => error.code);
    await deployment.clock.advance(200);
    await deployment.run(other.forceRelease("once:a"));
    await deployment.run(meanwhile(other));
    const outcome = await deployment.run(late);
    return [outcome, (await deployment.run(once(other, "a", KEEP, () => "new"))).value];
  }

  describe.each([100, 100_000])("with a ttlMs of %i", (ttlMs) => {
    it.each([1_000, 5_100, 5_300, 60_000])(
      "a runner that returns after %i ms does not store its value if its key was forgotten and filled again",
      async (workMs) => {
        const refill = (redlock: Redlock) =>
          forget(redlock, "a").then(() => once(redlock, "a", { keepMs: 10 }, () => "short"));
        expect(await returnLate(workMs, ttlMs, refill)).toEqual(["RESULT_NOT_STORED", "new"]);
      },
    );
  });

  it.each([3_000, 100_000])(
    "long work with a ttlMs of %i stores its value although the node is away just as it ends",
    async (ttlMs) => {
      const deployment = new Deployment(1);
      const isAway = () => deployment.clock.now > 2_000 && deployment.clock.now < 8_150;
      const redlock = deployment.redlock({ ttlMs }, (node) => ({
        ...node,
        send: (...args) => (isAway() ? Promise.reject(new Error("refused")) : node.send(...args)),
      }));
      redlock.on("nodeFailed", () => {});
      const call = () => once(redlock, "a", KEEP, () => deployment.sleep(8_000).then(() => "paid"));
      expect(await deployment.run(call())).toEqual({ value: "paid", ran: true });
      expect(await deployment.run(call())).toEqual({ value: "paid", ran: false });
    },
  );

  it.each([
    ["after a minute, if nobody has had the lock", 60_000, async () => {}],
    [
      "after a minute, if the work of the next holder has thrown",
      60_000,
      (redlock: Redlock) =>
        once(redlock, "a", KEEP, () => Promise.reject(new Error("503"))).catch(() => {}),
    ],
  ])("a runner that has lost its lease stores its value %s", async (_, workMs, meanwhile) => {
    expect(await returnLate(workMs, 100, meanwhile)).toEqual([{ value: "old", ran: true }, "old"]);
  });
});

describe("if a value is not stored", () => {
  /** Makes three calls, and resolves with the warnings and the events `notStored`. */
  async function callThreeTimes(work: (lease: Lease) => unknown, options = {}) {
    const warn = vi.spyOn(console, "warn").mockReturnValue();
    onTestFinished(() => warn.mockRestore());
    const redlock = new Redlock([memoryNode()]);
    const [events, errors]: [unknown[], unknown[]] = [[], []];
    redlock.on("notStored", (event) => events.push(event));
    for (const key of ["a", "a", "b"])
      errors.push(await once(redlock, key, { ...KEEP, ...options }, work).catch((error) => error));
    await redlock.close();
    expect(events).toEqual(errors.map((error) => ({ resources: expect.any(Array), error })));
    return warn.mock.calls.flat();
  }

  it.each([
    ["is not JSON", { secret: "s3cret", cents: 1n }, {}, "not JSON"],
    ["is too large", "s3cret".repeat(50_000), {}, "more than 262144 bytes"],
    ["is too large only in UTF-8", "€".repeat(87_400), {}, "more than 262144 bytes"],
    ["makes keepMs throw", "s3cret", { keepMs: JSON.parse }, "keepMs"],
    ["gets no number from keepMs", "s3cret", { keepMs: String }, "keepMs"],
  ])(
    "a value that %s causes one warning, which does not show it",
    async (_, value, options, why) => {
      const warnings = await callThreeTimes(() => value, options);
      expect(warnings).toEqual([expect.stringMatching(`"once:a" cannot be stored.*${why}`)]);
      expect(warnings[0]).not.toContain("s3cret");
    },
  );

  it("a value that is not stored because its lease has ended causes only the event", async () => {
    const work = (lease: Lease) => lease.release().then(() => lease.isHeld());
    expect(await callThreeTimes(work)).toEqual([]);
  });
});
