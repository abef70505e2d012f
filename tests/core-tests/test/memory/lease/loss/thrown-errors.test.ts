import { inspect } from "node:util";
import {
  CounterElection,
  Election,
  type Lease,
  once,
  ReadWriteLock,
  type Redlock,
  type RedlockError,
  type RunOptions,
  runScheduled,
  Semaphore,
  type UsingOptions,
} from "@redlatch/core";
import { reentrant } from "@redlatch/reentrant";
import { beforeEach, describe, expect, it } from "vitest";
import { Deployment } from "../../deployment.ts";

type Work = (lease: Pick<Lease, "signal" | "assertHeld">) => Promise<unknown>;

let world: Deployment;
let redlock: Redlock;

beforeEach(() => {
  world = new Deployment(1);
  redlock = world.redlock();
});

const loseKeys = (): void => world.servers[0]!.flush();

const untilAborted = (signal: AbortSignal): Promise<unknown> =>
  new Promise((resolve) => signal.addEventListener("abort", resolve));

/** Resolves with the error of a call, or with undefined. */
const settle = (call: Promise<unknown>): Promise<RedlockError | undefined> =>
  world.run(call.then(() => undefined).catch((error) => error));

const closeSoon = (): void => void world.sleep(50).then(() => redlock.close());

function abortSoon(): AbortSignal {
  const controller = new AbortController();
  world.sleep(50).then(() => controller.abort());
  return controller.signal;
}

describe.each<[string, (options: UsingOptions<false>, work: Work) => Promise<unknown>]>([
  ["using", (options, work) => redlock.using("a", options, work)],
  ["tryUsing", (options, work) => redlock.tryUsing("a", options, work)],
  ["a semaphore", (options, work) => new Semaphore(redlock, "a", 2).using(options, work)],
  ["a reader", (options, work) => new ReadWriteLock(redlock, "a").read.using(options, work)],
  ["a writer", (options, work) => new ReadWriteLock(redlock, "a").write.tryUsing(options, work)],
  ["reentrant", (options, work) => reentrant(redlock).using("a", options, work)],
  [
    "a nested call",
    (options, work) =>
      reentrant(redlock).using("a", options, () => reentrant(redlock).using("a", options, work)),
  ],
  [
    "a nested call for a further resource",
    (options, work) =>
      reentrant(redlock).using("a", options, () =>
        reentrant(redlock).using(["a", "b"], options, work),
      ),
  ],
  ["runScheduled", (options, work) => runScheduled(redlock, "a", "1", options, work)],
])("%s", (name, call) => {
  const losingWork = (afterMs: number) => async () => {
    loseKeys();
    await world.sleep(afterMs);
    return "rows";
  };
  const stoppingWork: Work = ({ signal }) => untilAborted(signal).then(() => "rows");

  it.each([
    ["its release", 0],
    ["an extension", 30_000],
  ])(`${name} throws a loss that %s finds, with the work's value`, async (_, afterMs) => {
    const error = await settle(call({}, losingWork(afterMs)));
    expect([error?.code, error?.value]).toEqual(["LEASE_LOST", "rows"]);
  });

  it(`${name} throws a loss after a check that has passed`, async () => {
    const work: Work = async (lease) => {
      lease.assertHeld();
      loseKeys();
    };
    expect(await settle(call({}, work))).toMatchObject({ code: "LEASE_LOST" });
  });

  it(`${name} throws CLOSED with the value of work that close has told to stop`, async () => {
    closeSoon();
    const error = await settle(call({}, stoppingWork));
    expect([error?.code, error?.value]).toEqual(["CLOSED", "rows"]);
  });

  it(`${name} throws HOLD_LIMIT with the value of work that maxHoldMs has told to stop`, async () => {
    const error = await settle(call({ maxHoldMs: 300 }, stoppingWork));
    expect([error?.code, error?.value]).toEqual(["HOLD_LIMIT", "rows"]);
  });

  it(`${name} resolves after close and maxHoldMs if the work never reads its signal`, async () => {
    closeSoon();
    expect(await settle(call({ maxHoldMs: 30 }, () => world.sleep(100)))).toBeUndefined();
  });

  it(`${name} throws ABORTED with the value of work that the caller's signal has stopped, even if close follows`, async () => {
    const signal = abortSoon();
    signal.addEventListener("abort", () => queueMicrotask(() => redlock.close()));
    const error = await settle(call({ signal }, stoppingWork));
    expect([error?.code, error?.value]).toEqual(["ABORTED", "rows"]);
    expect(error?.cause).toBe(signal.reason);
  });

  it(`${name} resolves after the caller's abort if the work never reads its signal`, async () => {
    expect(await settle(call({ signal: abortSoon() }, () => world.sleep(100)))).toBeUndefined();
  });

  it(`${name} resolves after the caller's abort if onLost is "return"`, async () => {
    const options = { signal: abortSoon(), onLost: "return" } as const;
    expect(await settle(call(options, stoppingWork))).toBeUndefined();
  });

  it(`${name} passes on the error of work that the caller's signal has stopped`, async () => {
    const signal = abortSoon();
    const work: Work = (lease) => stoppingWork(lease).then(() => lease.signal.throwIfAborted());
    expect(await settle(call({ signal }, work))).toBe(signal.reason);
  });

  it(`${name} resolves after a loss and after close if onLost is "return"`, async () => {
    expect(await settle(call({ onLost: "return" }, losingWork(30_000)))).toBeUndefined();
    loseKeys();
    closeSoon();
    expect(await settle(call({ onLost: "return" }, stoppingWork))).toBeUndefined();
  });
});

it("using resolves if close comes between the end of the work and the answer to the release", async () => {
  world.roundTripsMs[0] = 100;
  const work: Work = async ({ signal }) => {
    closeSoon();
    return signal.aborted;
  };
  expect(await world.run(redlock.using("a", work))).toBe(false);
});

it("using resolves if the caller aborts between the end of the work and the answer to the release", async () => {
  world.roundTripsMs[0] = 100;
  const caller = new AbortController();
  const work: Work = async ({ signal }) => {
    world.sleep(20).then(() => caller.abort());
    return signal.aborted;
  };
  expect(await world.run(redlock.using("a", { signal: caller.signal }, work))).toBe(false);
});

it("using throws the loss if work that the caller has aborted also loses its lock", async () => {
  const work: Work = ({ signal }) => untilAborted(signal).then(loseKeys);
  const error = await settle(redlock.using("a", { signal: abortSoon() }, work));
  expect(error).toMatchObject({ code: "LEASE_LOST" });
});

it("a nested call for a further resource throws ABORTED after its own signal, and its caller goes on", async () => {
  const locks = reentrant(redlock);
  const work: Work = ({ signal }) => untilAborted(signal).then(() => "rows");
  const outer = locks.using("a", () =>
    locks.using(["a", "b"], { signal: abortSoon() }, work).catch((error) => error),
  );
  expect(await world.run(outer)).toMatchObject({ code: "ABORTED", resources: ["b"] });
});

it.each([
  ["LEASE_LOST", () => world.servers[0]!.execute(["DEL", "lock:a"])],
  ["CLOSED", () => redlock.close()],
  ["HOLD_LIMIT", () => {}],
])("using throws %s if that has stopped a nested call through its signal", async (code, stop) => {
  world.sleep(50).then(() => void stop());
  const inner: Work = ({ signal }) => untilAborted(signal).then(() => "rows");
  const outer: Work = ({ signal }) => redlock.using("b", { signal }, inner);
  const error = await settle(redlock.using("a", { maxHoldMs: 5_000 }, outer));
  expect(error).toMatchObject({ code, resources: ["a"], value: undefined });
});

it("once does not store the value of work that the caller's signal has stopped", async () => {
  const work: Work = ({ signal }) => untilAborted(signal).then(() => "rows");
  const error = await settle(once(redlock, "a", { keepMs: 1_000, signal: abortSoon() }, work));
  expect([error?.code, error?.value]).toEqual(["RESULT_NOT_STORED", "rows"]);
});

it("using throws the loss if work that maxHoldMs has told to stop outlasts its lease", async () => {
  const work: Work = ({ signal }) => untilAborted(signal).then(() => world.sleep(20_000));
  const error = await settle(redlock.using("a", { maxHoldMs: 300 }, work));
  expect(error).toMatchObject({ code: "LEASE_LOST", cause: { code: "HOLD_LIMIT" } });
});

it("the error of a call is the reason of its signal, and logs do not show its value", async () => {
  let signal: AbortSignal | undefined;
  const error = await settle(
    redlock.using("a", (lease) => {
      signal = lease.signal;
      loseKeys();
      return "s3cret";
    }),
  );
  expect(error).toBe(signal?.reason);
  const logs = [
    inspect(error, { depth: null, showHidden: true }),
    JSON.stringify({ ...error }),
    JSON.stringify(error, Object.getOwnPropertyNames(error)),
  ];
  expect(logs.join()).not.toContain("s3cret");
});

it("once returns a value that it has stored after a loss", async () => {
  const work = async () => {
    loseKeys();
    await world.sleep(5_000);
    return "rows";
  };
  const result = await world.run(once(redlock, "a", { keepMs: 1_000 }, work));
  expect(result).toEqual({ ran: true, value: "rows" });
});

describe("under reentrant", () => {
  it("each nested call throws the loss with its own value, or without one if it has not run", async () => {
    const locks = reentrant(redlock);
    const errors: RedlockError[] = [];
    const nest = (work: () => unknown) =>
      locks.using("a", work).catch((error) => errors.push(error));
    const outer = await settle(
      locks.using("a", async () => {
        await nest(() => redlock.forceRelease("a").then(() => "first"));
        await nest(() => "second");
        expect(errors.map(({ code, value }) => [code, value])).toEqual([
          ["LEASE_LOST", "first"],
          ["LEASE_LOST", undefined],
        ]);
        return "outer";
      }),
    );
    expect([outer?.value, errors[0]?.value]).toEqual(["outer", "first"]);
    expect(errors[0]).toBeInstanceOf(outer!.constructor);
    expect(errors[0]).toMatchObject({
      name: outer!.name,
      message: expect.stringMatching(
        /^the lease on "a" was lost: it was deleted by forceRelease\./,
      ),
    });
  });

  it("a nested call that never reads the signal resolves, although its caller was told to stop", async () => {
    const locks = reentrant(redlock);
    closeSoon();
    const error = await settle(
      locks.using("a", async ({ signal }) => {
        await untilAborted(signal);
        return `${await locks.using("a", () => "saved")} and stopped`;
      }),
    );
    expect([error?.code, error?.value]).toEqual(["CLOSED", "saved and stopped"]);
  });

  it("a nested call may hand the lease over", async () => {
    const locks = reentrant(redlock);
    const handing = locks.using("a", () => locks.using("a", (lease) => lease.handOver()));
    expect(await world.run(handing)).toMatchObject({ resources: ["a"] });
  });
});

describe("the end of await using", () => {
  async function inScope(block: (lease: Lease) => unknown, options?: UsingOptions): Promise<void> {
    await using lease = await redlock.acquire("a", options);
    await block(lease);
  }

  const loseNoticeably = (): Promise<void> => {
    loseKeys();
    return world.sleep(5_000);
  };

  it.each<[string, string, (lease: Lease) => unknown, UsingOptions?]>([
    ["LEASE_LOST", "the keys are gone", loseKeys],
    ["LEASE_LOST", "an extension has found them gone", loseNoticeably],
    ["LEASE_LOST", "the lease has expired", () => world.sleep(2_000), { ttlMs: 1_000 }],
    ["HOLD_LIMIT", "the block has stopped", ({ signal }) => untilAborted(signal), { maxHoldMs: 9 }],
    [
      "CLOSED",
      "the block has stopped",
      ({ signal }) => Promise.all([untilAborted(signal), closeSoon()]),
    ],
  ])("the end of await using throws %s if %s", async (code, _, block, options) => {
    expect(await settle(inScope(block, options))).toMatchObject({ code });
  });

  it.each<[string, (lease: Lease) => unknown]>([
    ["assertHeld", (lease) => lease.assertHeld()],
    ["extend", (lease) => lease.extend()],
    ["handOver", (lease) => lease.handOver()],
    ["throwIfAborted", (lease) => lease.signal.throwIfAborted()],
  ])("the end of await using does not repeat the loss that %s has thrown", async (_, use) => {
    const error = await settle(inScope((lease) => loseNoticeably().then(() => use(lease))));
    expect(error).toMatchObject({ name: "LeaseLostError" });
  });

  it("the end of await using does not repeat the CLOSED of an extension", async () => {
    const block = (lease: Lease) =>
      Promise.all([untilAborted(lease.signal), redlock.close()]).then(() => lease.extend());
    expect(await settle(inScope(block))).toMatchObject({ name: "RedlockClosedError" });
  });

  it.each<[string, (lease: Lease) => unknown, UsingOptions?]>([
    ["after a release", (lease) => loseNoticeably().then(() => lease.release())],
    [
      "after a hand-over",
      (lease) => untilAborted(lease.signal).then(() => lease.handOver()),
      { maxHoldMs: 9 },
    ],
    ['if onLost is "return"', loseNoticeably, { onLost: "return" }],
    ["at maxHoldMs if the block never reads the signal", () => world.sleep(99), { maxHoldMs: 9 }],
  ])("the end of await using does not throw %s", async (_, block, options) => {
    expect(await settle(inScope(block, options))).toBeUndefined();
  });
});

describe.each([
  ["an Election", () => new Election(redlock, "a")],
  ["a CounterElection", () => new CounterElection(world.servers[0]!, "a", { clock: world.clock })],
])("%s", (name, createElection) => {
  const runOnce = (work: (signal: AbortSignal) => unknown, options?: RunOptions) =>
    settle(createElection().run(({ signal }) => work(signal), { once: true, ...options }));

  it.each<[string, (signal: AbortSignal) => unknown, unknown]>([
    ["returns at once", () => "rows", "rows"],
    ["returns at its signal", (signal) => untilAborted(signal).then(() => "rows"), "rows"],
    [
      "throws the reason of its signal",
      (signal) => untilAborted(signal).then(() => signal.throwIfAborted()),
      undefined,
    ],
  ])(`one term of ${name} throws its loss if the work %s`, async (_, work, value) => {
    const error = await runOnce((signal) => {
      loseKeys();
      return work(signal);
    });
    expect([error?.code, error?.value]).toEqual(["LEASE_LOST", value]);
  });

  it(`one term of ${name} resolves after a loss if onLost is "return"`, async () => {
    expect(await runOnce(loseKeys, { onLost: "return" })).toBeUndefined();
  });

  it(`one term of ${name} resolves at shutdown, even if it is lost while the work ends`, async () => {
    const shutdown = new AbortController();
    const work = () => {
      shutdown.abort();
      loseKeys();
    };
    expect(await runOnce(work, { signal: shutdown.signal })).toBeUndefined();
  });
});

it("one term of an Election resolves if close stops its work", async () => {
  closeSoon();
  const running = new Election(redlock, "a").run(({ signal }) => untilAborted(signal), {
    once: true,
  });
  expect(await settle(running)).toBeUndefined();
});

it("an Election takes onLost from its Redlock", async () => {
  const election = new Election(world.redlock({ onLost: "return" }), "a");
  expect(await settle(election.run(loseKeys, { once: true }))).toBeUndefined();
});
