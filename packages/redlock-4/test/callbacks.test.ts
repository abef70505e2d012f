import Bluebird from "bluebird";
import { expect, it } from "vitest";
import { finish, useFakeTime } from "../../drop-in/test/fake-time.ts";
import { MemoryClient } from "../../drop-in/test/memory-client.ts";
import Redlock from "../src/index.ts";

useFakeTime();

type Call = (redlock: Redlock, lock: Redlock.Lock, callback: never) => PromiseLike<unknown>;

const CALLS: Record<string, Call> = {
  "`lock`": (redlock, _, callback) => redlock.lock("b", 1_000, callback),
  "`acquire`": (redlock, _, callback) => redlock.acquire("b", 1_000, callback),
  "`lockWithOptions`": (redlock, _, callback) => redlock.lockWithOptions("b", 1_000, {}, callback),
  "`lockWithOptions` without options": (redlock, _, callback) =>
    redlock.lockWithOptions("b", 1_000, callback),
  "`acquireWithOptions`": (redlock, _, callback) =>
    redlock.acquireWithOptions("b", 1_000, {}, callback),
  "`acquireWithOptions` without options": (redlock, _, callback) =>
    redlock.acquireWithOptions("b", 1_000, callback),
  "`extend`": (redlock, lock, callback) => redlock.extend(lock, 1_000, callback),
  "`unlock`": (redlock, lock, callback) => redlock.unlock(lock, callback),
  "`release`": (redlock, lock, callback) => redlock.release(lock, callback),
  "`quit`": (redlock, _, callback) => redlock.quit(callback),
};

it.each(Object.entries(CALLS))(
  "%s passes its result to a callback and to a Bluebird",
  async (_, call) => {
    const redlock = new Redlock([new MemoryClient()]);
    const lock = await finish(redlock.lock("a", 1_000));
    let promise: PromiseLike<unknown> | undefined;
    const [error, value] = await finish(
      new Promise<unknown[]>((resolve) => {
        promise = call(redlock, lock, ((...args: unknown[]) => resolve(args)) as never);
      }),
    );
    expect(promise).toBeInstanceOf(Bluebird);
    expect(error).toBeNull();
    expect(value).toBe(await promise);
  },
);

it("a disposer without a handler ignores a release that fails", async () => {
  const client = new MemoryClient();
  const using = Bluebird.using(new Redlock([client]).disposer("a", 1_000), async () => {
    const remainingMs = client.remainingMs("a");
    client.server.kill();
    return remainingMs;
  });
  expect(await finish(using)).toBe(1_000);
});

it("`quit` resolves with the reply of each client, and skips one that cannot quit", async () => {
  const redlock = new Redlock([new MemoryClient(), { eval() {} }]);
  expect(await finish(redlock.quit())).toEqual(["OK", undefined]);
});
