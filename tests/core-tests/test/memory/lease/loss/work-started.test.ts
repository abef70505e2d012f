import {
  Election,
  type Lease,
  once,
  type Redlock,
  type RedlockError,
  ResourceHeldError,
} from "@redlatch/core";
import { reentrant } from "@redlatch/reentrant";
import { beforeEach, describe, expect, it } from "vitest";
import { Deployment } from "../../deployment.ts";
import { CALLS_WITH_WORK, type Work } from "./calls-with-work.ts";

let world: Deployment;
let redlock: Redlock;

beforeEach(() => {
  world = new Deployment(1);
  redlock = world.redlock();
  world.servers[0]!.execute(["SET", "lock:taken", "another process"]);
});

const settle = (call: Promise<unknown>): Promise<RedlockError> =>
  world.run(call.then(() => expect.unreachable()).catch((error) => error));

const untilAborted: Work = ({ signal }) =>
  new Promise((resolve) => signal.addEventListener("abort", resolve));

const soon = (action: () => unknown): void => void world.sleep(50).then(action);

const getRefused = (): Promise<unknown> => redlock.using("taken", { waitMs: 0 }, () => {});

describe.each(CALLS_WITH_WORK)("%s", (name, call) => {
  it(`${name} sets workStarted when the error of a nested call leaves its work`, async () => {
    const seen: { error?: unknown; workStarted?: boolean } = {};
    const work = () =>
      getRefused().catch((error) => {
        Object.assign(seen, { error, workStarted: error.workStarted });
        throw error;
      });
    const error = await settle(call(redlock, {}, work));
    expect(error).toBe(seen.error);
    expect([seen.workStarted, error.workStarted]).toEqual([false, true]);
  });

  it(`${name} sets workStarted on a copy if its work throws a frozen error`, async () => {
    const frozen = Object.freeze(new ResourceHeldError(["b"], [], { owner: "ann" }));
    const error = await settle(call(redlock, {}, () => Promise.reject(frozen)));
    expect(error).toBeInstanceOf(ResourceHeldError);
    expect({ ...error }).toEqual({ ...frozen, workStarted: true });
    expect([error.message, error.stack]).toEqual([frozen.message, frozen.stack]);
  });

  it(`${name} sets workStarted on the error of a version without that field`, async () => {
    const old = Object.assign(new Error("held"), { isRedlockError: true, code: "RESOURCE_HELD" });
    expect((await settle(call(redlock, {}, () => Promise.reject(old)))).workStarted).toBe(true);
  });

  it(`${name} adds no workStarted to other errors`, async () => {
    const error = await settle(call(redlock, {}, () => Promise.reject(new Error("declined"))));
    expect(error).not.toHaveProperty("workStarted");
  });

  it.each<[string, (caller: AbortController) => unknown]>([
    ["a loss", () => world.servers[0]!.flush()],
    ["close()", () => redlock.close()],
    ["maxHoldMs", () => {}],
    ["the caller's abort", (caller) => caller.abort()],
  ])(`${name} throws an error with workStarted if %s has stopped its work`, async (_, stop) => {
    const caller = new AbortController();
    soon(() => stop(caller));
    const options = { maxHoldMs: 30_000, signal: caller.signal };
    expect((await settle(call(redlock, options, untilAborted))).workStarted).toBe(true);
  });

  it(`${name} throws CLOSED without workStarted if it begins after close()`, async () => {
    await world.run(redlock.close());
    const error = await settle(call(redlock, {}, () => {}));
    expect([error.code, error.workStarted]).toEqual(["CLOSED", false]);
  });
});

it("close() sets workStarted for the holder, but not for the call that waits behind it", async () => {
  soon(() => redlock.close());
  const calls = [1, 2].map(() => redlock.using("a", untilAborted).catch((error) => error));
  expect(await world.run(Promise.all(calls))).toMatchObject([
    { code: "CLOSED", workStarted: true },
    { code: "CLOSED", workStarted: false },
  ]);
});

it("a refusal that leaves some work does not change that of another call for the same key", async () => {
  const options = { keepMs: 1_000, waitMs: 100 };
  void once(world.redlock(), "b", options, () => world.sleep(5_000));
  await world.run(world.sleep(50));
  const ask = () => once(redlock, "b", options, () => {});
  const calls = await world.run(
    redlock.using("a", () => Promise.all([ask(), ask()].map((call) => call.catch((e) => e)))),
  );
  await settle(redlock.using("a", () => Promise.reject(calls[0])));
  expect(calls).toMatchObject([{ workStarted: true }, { workStarted: false }]);
});

it("a nested call that does not get a further resource has not started its work", async () => {
  const locks = reentrant(redlock);
  const outer = locks.using("a", () =>
    locks.using(["a", "taken"], { waitMs: 0 }, () => {}).catch((error) => error),
  );
  expect(await world.run(outer)).toMatchObject({ code: "RESOURCE_HELD", workStarted: false });
});

it.each<[string, (lease: Lease) => Promise<unknown>]>([
  ["LEASE_LOST", (lease) => world.sleep(2_000).then(() => lease.assertHeld())],
  ["CLOSED", (lease) => redlock.close().then(() => lease.extend())],
  ["CLOSED", (lease) => redlock.close().then(() => lease.signal.throwIfAborted())],
  [
    "QUORUM_UNREACHABLE",
    (lease) => {
      world.roundTripsMs[0] = 5_000;
      return lease.extend();
    },
  ],
])("%s from a lease of acquire has workStarted", async (code, use) => {
  const error = await settle(redlock.acquire("a", { ttlMs: 1_500 }).then(use));
  expect([error.code, error.workStarted]).toEqual([code, true]);
});

it("the loss that restore finds does not have workStarted", async () => {
  const handle = (await world.run(redlock.acquire("a"))).handOver();
  world.servers[0]!.flush();
  const error = await settle(redlock.restore(handle));
  expect([error.code, error.workStarted]).toEqual(["LEASE_LOST", false]);
});

it("an election sets workStarted on the error of a nested call", async () => {
  const error = await settle(new Election(redlock, "a").run(getRefused));
  expect([error.code, error.workStarted]).toEqual(["RESOURCE_HELD", true]);
});

it("close() sets workStarted for the leader, but not for a candidate that has never led", async () => {
  world.sleep(1_000).then(() => redlock.close());
  const runs = [1, 2].map(() => new Election(redlock, "a").run(untilAborted).catch((e) => e));
  expect(await world.run(Promise.all(runs))).toMatchObject([
    { code: "CLOSED", workStarted: true },
    { code: "CLOSED", workStarted: false },
  ]);
});
