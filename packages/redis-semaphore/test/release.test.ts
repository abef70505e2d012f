import { describe, expect, it, vi } from "vitest";
import { finish, sleep, useFakeTime } from "../../drop-in/test/fake-time.ts";
import { MemoryClient } from "../../drop-in/test/memory-client.ts";
import { Mutex } from "../src/index.ts";
import { libraries } from "./libraries.ts";

useFakeTime();

describe.each(libraries)("$name", ({ name, library }) => {
  /** Releases while a refresh is in flight. The reply to it arrives after `delayMs`. */
  async function releaseDuringRefresh(reply: number, delayMs: number) {
    const run = vi.fn(async (): Promise<unknown> => 1);
    const client = { eval: run, evalsha: run, set: async () => "OK" };
    const onLockLost = vi.fn();
    const options = { lockTimeout: 10_000, refreshInterval: 2_000, onLockLost };
    const mutex = new library.Mutex(client as never, "a", options);
    await finish(mutex.acquire());
    run.mockImplementation(() => sleep(delayMs).then(() => reply));
    await vi.advanceTimersByTimeAsync(2_100);
    await finish(mutex.release());
    return onLockLost;
  }

  it(`${name} reports a loss that a refresh finds during the release`, async () => {
    expect(await releaseDuringRefresh(0, 500)).toHaveBeenCalledOnce();
  });

  it.each([500, 9_000])(
    `${name} reports no loss if a refresh succeeds during a release of %i ms`,
    async (delayMs) => {
      expect(await releaseDuringRefresh(1, delayMs)).not.toHaveBeenCalled();
    },
  );
});

async function acquireAndHang(fields: object) {
  const client = Object.assign(new MemoryClient(), fields);
  const mutex = new Mutex(client, "a", { lockTimeout: 2_000 });
  await finish(mutex.acquire());
  client.server.hang();
  return { client, mutex };
}

it.each([{ status: "reconnecting" }, { options: { commandTimeout: 5_000 } }])(
  "a release rejects with the error that a client with %j reports after lockTimeout",
  async (fields) => {
    const { client, mutex } = await acquireAndHang(fields);
    const error = new Error("given up");
    client.eval = () => sleep(5_000).then(() => Promise.reject(error));
    await expect(finish(mutex.release())).rejects.toBe(error);
  },
);

it("a release resolves if the client reconnects after lockTimeout", async () => {
  const { client, mutex } = await acquireAndHang({ status: "reconnecting" });
  setTimeout(() => client.server.resume(), 5_000);
  await finish(mutex.release());
  expect(performance.now()).toBeGreaterThanOrEqual(5_000);
});

it("a release rejects a minute after lockTimeout if the client never reconnects or gives up", async () => {
  const { mutex } = await acquireAndHang({ status: "reconnecting" });
  await expect(finish(mutex.release())).rejects.toThrow("no answer");
  expect(performance.now()).toBeCloseTo(62_000, -3);
});

it("a release resolves after lockTimeout if a connected server hangs", async () => {
  const { mutex } = await acquireAndHang({ status: "ready" });
  await finish(mutex.release());
  expect(performance.now()).toBeCloseTo(2_000, -2);
});
