import {
  CounterElection,
  Election,
  once,
  ReadWriteLock,
  type Redlock,
  type RedlockError,
  Semaphore,
} from "@redlatch/core";
import { afterEach, describe, expect, it } from "vitest";
import { type Fault, only, refused } from "../../recording-node.ts";
import { createSetup, heard } from "../../test-setup.ts";

it("a lease that ends at maxHoldMs names the limit in its signal, in the event and in the error of `using`", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 1_000, maxHoldMs: 1_500 });
  const losses = heard(redlock, "lost");
  let reason: unknown;
  const using = setup.watch(
    redlock.using("a", async ({ signal }) => {
      await new Promise<void>((resolve) => void setup.clock.after(3_500, resolve));
      reason = signal.reason;
    }),
  );
  await setup.clock.advance(3_500);
  const namesLimit = { message: expect.stringContaining("maxHoldMs (1500 ms)") };
  expect(reason).toMatchObject({ ...namesLimit, code: "HOLD_LIMIT" });
  expect(using.error).toMatchObject({ ...namesLimit, code: "LEASE_LOST" });
  expect(losses).toMatchObject([{ error: namesLimit }]);
});

it.each([
  ["granted", (_: unknown, execute: () => Promise<unknown>) => execute()],
  ["refused", refused],
] as [string, Fault][])(
  "a lease that ends at maxHoldMs names the limit if an extension in progress is %s after that",
  async (_, fault) => {
    const setup = createSetup(3);
    const redlock = setup.redlock({
      ttlMs: 1_000,
      maxHoldMs: 1_200,
      nodeTimeoutMs: 400,
    });
    const losses = heard(redlock, "lost");
    let reason: unknown;
    const using = setup.watch(
      redlock.using("a", async ({ signal }) => {
        await new Promise<void>((resolve) => void setup.clock.after(3_500, resolve));
        reason = signal.reason;
      }),
    );
    await setup.clock.advance(900);
    for (const node of setup.nodes) {
      node.fault = only("extend", async (...command) => {
        await new Promise<void>((resolve) => void setup.clock.after(300, resolve));
        return fault(...command);
      });
    }
    await setup.clock.advance(2_600);
    const namesLimit = { message: expect.stringContaining("maxHoldMs (1200 ms)") };
    expect(reason).toMatchObject({ ...namesLimit, code: "HOLD_LIMIT" });
    expect(using.error).toMatchObject({ ...namesLimit, code: "LEASE_LOST" });
    expect(losses).toMatchObject([{ error: namesLimit }]);
  },
);

it("a lease that expires names its TTL, which may have been meant in seconds", async () => {
  const setup = createSetup(3);
  const lease = await setup.run(setup.redlock({ ttlMs: 30, autoExtend: false }).acquire("a"));
  await setup.clock.advance(30);
  expect(() => lease.assertHeld()).toThrow("its deadline has passed (ttlMs: 30)");
});

it("a lease that ends because its extensions were refused has the votes of the last one, and names their causes", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 3_000 });
  const losses = heard(redlock, "lost");
  const lease = await setup.run(redlock.acquire("a"));
  for (const node of setup.nodes) {
    node.fault = only("extend", () => Promise.reject(new Error("NOPERM no right to evalsha")));
  }
  await setup.clock.advance(3_000);
  expect(lease.signal.reason).toBe(losses[0]?.error);
  expect(losses[0]?.error.votes.map(({ outcome }) => outcome)).toEqual(Array(3).fill("failed"));
  expect(losses[0]?.error.message).toMatch(/deadline has passed.*node-1: NOPERM no right/);
});

it("a lease that ends because its extensions were refused does not report one that the next one made good", async () => {
  const setup = createSetup(3);
  const redlock = setup.redlock({ ttlMs: 3_000, autoExtend: false });
  const lease = await setup.run(redlock.acquire("a"));
  for (const node of setup.nodes) node.fault = () => Promise.reject(new Error("ECONNRESET"));
  await setup.failure(lease.extend());
  for (const node of setup.nodes) node.fault = undefined;
  await setup.run(lease.extend());
  await setup.clock.advance(3_000);
  expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST", votes: [] });
  expect(String(lease.signal.reason)).not.toContain("ECONNRESET");
});

type Setup = ReturnType<typeof createSetup>;
type Work = (holder: { readonly signal: AbortSignal }) => Promise<void>;

/** Each of these holds for 3 seconds at a time, and extends that by itself. */
const HOLDERS: Record<string, (redlock: Redlock, work: Work, setup: Setup) => Promise<unknown>> = {
  "a lock": (redlock, work) => redlock.using("a", work),
  "a permit": (redlock, work) => new Semaphore(redlock, "a", 2).using(work),
  "a reader": (redlock, work) => new ReadWriteLock(redlock, "a").read.using(work),
  once: (redlock, work) => once(redlock, "a", { keepMs: 1_000 }, work),
  "an election": (redlock, work) =>
    new Election(redlock, "a", { leaseMs: 3_000 }).run(work, { once: true }),
  "a counter election": (_, work, { nodes: [node], clock }) => {
    const options = { clock, termMs: 3_000, retryPeriodMs: 400, officeDelayMs: 0 };
    const election = new CounterElection(node!, "a", options);
    election.on("error", () => {});
    return election.run(work, { once: true });
  },
};

describe.each(Object.entries(HOLDERS))("%s", (name, hold) => {
  let setup: Setup;

  // A leader that cannot reach its node leaves its record until that expires.
  afterEach(() => setup.clock.advance(30_000));

  async function start(nodeTimeoutMs = 100) {
    setup = createSetup(1);
    let signal: AbortSignal | undefined;
    const work: Work = (holder) => {
      signal = holder.signal;
      return new Promise((resolve) => signal?.addEventListener("abort", () => resolve()));
    };
    setup.watch(hold(setup.redlock({ ttlMs: 3_000, nodeTimeoutMs }), work, setup));
    await setup.clock.advance(100);
    const node = setup.nodes[0]!;
    const failWith = (message: string): void => {
      node.fault = () => Promise.reject(new Error(message));
    };
    return { clock: setup.clock, node, failWith, reason: () => signal?.reason as RedlockError };
  }

  it(`the loss of ${name} names why its last extension has failed, also as its cause`, async () => {
    const { clock, failWith, reason } = await start();
    failWith("ECONNRESET");
    await clock.advance(1_000);
    failWith("0 of 1 replicas");
    await clock.advance(3_000);
    const message = expect.stringContaining("0 of 1 replicas");
    expect(reason()).toMatchObject({
      code: "LEASE_LOST",
      message,
      votes: [{ outcome: "failed" }],
      cause: { code: "QUORUM_UNREACHABLE", message },
    });
  });

  it(`the loss of ${name} names the silence of a node whose timeout is longer than the lease`, async () => {
    const { clock, node, reason } = await start(Infinity);
    node.fault = () => new Promise(() => {});
    await clock.advance(4_000);
    expect(reason()).toMatchObject({
      message: expect.stringMatching(/no quorum for .*no answer/),
      cause: { code: "QUORUM_UNREACHABLE" },
    });
  });

  it(`the loss of ${name} in a paused process names no failure that a later extension has made good`, async () => {
    const { clock, node, failWith, reason } = await start();
    failWith("ECONNRESET");
    await clock.advance(1_000);
    node.fault = undefined;
    await clock.advance(500);
    expect(reason()).toBeUndefined();
    clock.freeze(4_000);
    await clock.advance(1_000);
    expect(reason().code).toBe("LEASE_LOST");
    expect(reason().message).not.toContain("ECONNRESET");
    expect(reason()).not.toHaveProperty("cause");
  });
});
