import { setTimeout as sleep } from "node:timers/promises";
import { expect, it, onTestFinished, vi } from "vitest";
import { Mutex } from "../../redis-semaphore/src/index.ts";
import Redlock from "../../redlock/src/index.ts";

/** A Redlock on two servers that grant everything, and a third one that answers like this. */
function createRedlock(answer: () => Promise<unknown>) {
  const third = vi.fn(answer);
  const grant = async () => 1;
  const second = vi.fn(grant);
  const clients = [grant, second, third].map((run) => ({ eval: run, evalsha: run }));
  const redlock = new Redlock(clients as never[]);
  const errors: Error[] = [];
  redlock.on("error", (error) => errors.push(error));
  const cycle = async () => (await redlock.acquire(["a"], 500)).release();
  return { redlock, second, third, errors, cycle };
}

it("a server that never answers gets few commands once it has timed out, and each lock reports it", async () => {
  const { third, errors, cycle } = createRedlock(() => new Promise(() => {}));
  for (let lock = 0; lock < 3; lock++) await cycle();
  await expect.poll(() => errors.length).toBeGreaterThanOrEqual(3);
  // These use up its ration.
  for (let lock = 0; lock < 32; lock++) await cycle();
  third.mockClear();
  errors.length = 0;
  for (let lock = 0; lock < 100; lock++) await cycle();
  expect(third.mock.calls.length).toBeLessThan(50);
  expect(errors.length).toBeGreaterThanOrEqual(100);
});

it("a lock that has skipped a server is released if that server answers and another one fails", async () => {
  const { redlock, second, third, errors, cycle } = createRedlock(() => new Promise(() => {}));
  for (let lock = 0; lock < 3; lock++) await cycle();
  await expect.poll(() => errors.length).toBeGreaterThanOrEqual(3);
  const lock = await redlock.acquire(["a"], 60_000);
  second.mockRejectedValue(new Error("Connection is closed."));
  third.mockResolvedValue(0);
  expect((await lock.release()).attempts).toHaveLength(1);
});

it("each command that a server fails is an `error`, even if a listener throws", async () => {
  const failure = new Error("Connection is closed.");
  const { redlock, errors, cycle } = createRedlock(() => Promise.reject(failure));
  redlock.on("error", () => {
    throw new Error("a fault of the listener");
  });
  for (let lock = 0; lock < 3; lock++) await cycle();
  await expect.poll(() => errors).toEqual(Array(6).fill(failure));
});

it("a server that fails prints nothing", async () => {
  const warn = vi.spyOn(console, "warn").mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const fail = () => Promise.reject(new Error("Connection is closed."));
  await createRedlock(fail).cycle();
  await expect(new Mutex({ eval: fail, evalsha: fail }, "a").acquire()).rejects.toThrow("closed");
  await sleep(1_000);
  expect(warn).not.toHaveBeenCalled();
});

it("`using` learns of its loss after `quit`", async () => {
  const run = vi.fn(async () => 1);
  const quit = async () => run.mockRejectedValue(new Error("Connection is closed."));
  const client = { eval: run, evalsha: run, quit };
  const redlock = new Redlock([client as never], { retryCount: 0 });
  const using = redlock.using(["a"], 1_200, async (signal) => {
    await redlock.quit();
    await new Promise((resolve) => signal.addEventListener("abort", resolve));
  });
  await expect(using).rejects.toMatchObject({ name: "ExecutionError" });
});
