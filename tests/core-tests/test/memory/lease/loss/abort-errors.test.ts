import { setTimeout as sleep } from "node:timers/promises";
import { inspect } from "node:util";
import { LeaseLostError, once, Redlock, type RedlockError } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { Deployment } from "../../deployment.ts";
import { CALLS_WITH_WORK, type Work } from "./calls-with-work.ts";

let world: Deployment;
let redlock: Redlock;

beforeEach(() => {
  world = new Deployment(1);
  redlock = world.redlock();
});

const named = (name: string, options?: ErrorOptions): Error =>
  Object.assign(new Error("stopped", options), { name, headers: "s3cret" });

const untilAborted = (signal: AbortSignal): Promise<unknown> =>
  new Promise((resolve) => signal.addEventListener("abort", resolve));

/** Node.js throws an AbortError whose cause is the reason of the signal. */
const waitForever: Work = ({ signal }) => sleep(2 ** 30, undefined, { signal });

const throwAtAbort =
  (error: unknown): Work =>
  ({ signal }) =>
    untilAborted(signal).then(() => Promise.reject(error));

const settle = (call: Promise<unknown>): Promise<RedlockError> =>
  world.run(call.then(() => expect.unreachable()).catch((error) => error));

const soon = (action: () => unknown): void => void world.sleep(50).then(action);

const loseKeys = (): void => world.servers[0]!.flush();

describe.each(CALLS_WITH_WORK)("%s", (name, call) => {
  describe.each([
    ["LEASE_LOST", loseKeys],
    ["CLOSED", () => redlock.close()],
    ["HOLD_LIMIT", () => {}],
  ])("after %s", (code, stop) => {
    function run(work: Work): Promise<RedlockError> {
      soon(stop);
      return settle(call(redlock, { maxHoldMs: 30_000 }, work));
    }

    it(`${name} throws ${code} in place of an error that it has caused`, async () => {
      const error = await run(waitForever);
      expect(error).toMatchObject({ code, workError: { name: "AbortError", cause: { code } } });
      expect((error.workError as Error).cause).not.toBe(error);
    });

    it(`${name} throws ${code} in place of a library's own abort error`, async () => {
      const cancellation = named("CanceledError");
      const error = await run(throwAtAbort(cancellation));
      expect(error.code).toBe(code);
      expect(error.workError).toBe(cancellation);
      expect(error.stack).toContain('The work threw "stopped" (see workError)');
    });

    it(`${name} throws ${code} without a workError if the work throws it`, async () => {
      const error = await run(({ signal }) =>
        untilAborted(signal).then(() => signal.throwIfAborted()),
      );
      expect([error.code, error.workError]).toEqual([code, undefined]);
    });

    it.each([
      ["a failure", new RangeError("insufficient funds")],
      ["a timeout of its own", named("AbortError", { cause: named("TimeoutError") })],
      ["an error with a similar name", named("OrderCanceledError")],
      ["undefined", undefined],
    ])(`${name} passes on %s that the work throws after ${code}`, async (_, own) => {
      expect(await run(throwAtAbort(own))).toBe(own);
    });
  });

  it(`${name} replaces an abort error even if onLost is "return"`, async () => {
    soon(loseKeys);
    const error = await settle(call(redlock, { onLost: "return" }, waitForever));
    expect(error.code).toBe("LEASE_LOST");
  });

  it(`${name} passes on an abort error that the caller's signal has caused`, async () => {
    const caller = new AbortController();
    // Not even the loss of another lock makes it an abort by Redlatch.
    soon(() => caller.abort(new LeaseLostError(["other"], "lost")));
    const error = await settle(call(redlock, { signal: caller.signal }, waitForever));
    expect(error.name).toBe("AbortError");
    expect(error.cause).toBe(caller.signal.reason);
  });

  it(`${name} passes on an abort error if its signal has not aborted`, async () => {
    const own = named("AbortError");
    const work: Work = ({ signal }) => signal.aborted || Promise.reject(own);
    expect(await settle(call(redlock, {}, work))).toBe(own);
  });

  it(`${name} passes on an abort error after a loss if the work never read its signal`, async () => {
    const own = named("AbortError");
    soon(loseKeys);
    const work = () => world.sleep(30_000).then(() => Promise.reject(own));
    expect(await settle(call(redlock, {}, work))).toBe(own);
  });
});

it("a loss that follows maxHoldMs stays a loss, although the signal's reason is its cause", async () => {
  const error = await settle(
    redlock.using("a", { maxHoldMs: 300 }, async (lease) => {
      await untilAborted(lease.signal);
      await world.sleep(20_000);
      lease.assertHeld();
    }),
  );
  expect(error).toMatchObject({ code: "LEASE_LOST", cause: { code: "HOLD_LIMIT" } });
});

describe("if an outer lock is lost during a call that was given its signal", () => {
  beforeEach(() => soon(() => world.servers[0]!.execute(["DEL", "lock:a"])));

  it("the outer call throws its own loss, with the error of the inner work", async () => {
    const error = await settle(
      redlock.using("a", ({ signal }) => redlock.using("b", { signal }, waitForever)),
    );
    expect(error).toMatchObject({ resources: ["a"], workError: { name: "AbortError" } });
  });

  it("the outer call passes on the value that an inner once has not stored", async () => {
    const inner: Work = ({ signal }) => untilAborted(signal).then(() => "rows");
    const error = await settle(
      redlock.using("a", ({ signal }) => once(redlock, "b", { signal, keepMs: 1_000 }, inner)),
    );
    expect([error.code, error.value]).toEqual(["RESULT_NOT_STORED", "rows"]);
  });
});

it("logs show only the message of the work's error, and the listeners of `lost` get none of it", async () => {
  const lost: RedlockError[] = [];
  redlock.on("lost", ({ error }) => lost.push(error));
  soon(loseKeys);
  const error = await settle(redlock.using("a", throwAtAbort(named("CanceledError"))));
  expect(lost).toMatchObject([
    { message: expect.not.stringContaining("stopped"), workError: undefined },
  ]);
  expect(error).toBeInstanceOf(LeaseLostError);
  const logs = [
    inspect(error, { depth: null, showHidden: true }),
    JSON.stringify(error),
    JSON.stringify(error, Object.getOwnPropertyNames(error)),
  ];
  expect(logs.join()).not.toContain("CanceledError");
});

it("the error that replaces the work's has the stack of its caller", async () => {
  async function renderInvoice(): Promise<void> {
    await redlock.using("a", waitForever);
  }
  soon(loseKeys);
  expect((await settle(renderInvoice())).stack).toMatch(/^LeaseLostError: .*renderInvoice/s);
});

it("a loss that replaces the work's error is not also printed as a warning", async () => {
  // Not a clock of the Redlock's own: in simulated time it prints nothing.
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  using warn = vi.spyOn(console, "warn").mockReturnValue();
  const node = memoryNode();
  const call = new Redlock([node]).using("a", (lease) => {
    node.flush();
    return throwAtAbort(named("CanceledError"))(lease);
  });
  const code = call.catch((error) => error.code);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(await code).toBe("LEASE_LOST");
  expect(warn).not.toHaveBeenCalled();
});
