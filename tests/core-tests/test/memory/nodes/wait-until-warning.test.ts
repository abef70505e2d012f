import { Redlock, releaseByOwner, tryAcquireOrExtendByOwner } from "@redlatch/core";
import { memoryNode } from "@redlatch/testing";
import { afterEach, beforeEach, expect, it, type MockInstance, vi } from "vitest";

let warn: MockInstance<typeof console.warn>;
let redlock: Redlock;

beforeEach(() => {
  warn = vi.spyOn(console, "warn").mockReturnValue();
  redlock = new Redlock([memoryNode(), memoryNode(), memoryNode()]);
});

afterEach(async () => {
  await redlock.close();
  warn.mockRestore();
});

function waitUntil(): never {
  throw new TypeError("Illegal invocation");
}

const owned = { owner: "alice", ttlMs: 10_000, waitUntil };

it.each<[string, () => Promise<unknown>, unknown]>([
  ["using", () => redlock.using("a", { waitUntil }, () => "done"), "done"],
  ["a release", async () => (await redlock.acquire("a", { waitUntil })).release(), "released"],
  ["tryAcquireOrExtendByOwner", () => tryAcquireOrExtendByOwner(redlock, "a", owned), true],
  ["releaseByOwner", () => releaseByOwner(redlock, "a", owned), "expired"],
])(
  "a waitUntil that throws in %s causes one warning, and does not change the result",
  async (_, call, result) => {
    expect([await call(), await call()]).toEqual([result, result]);
    expect(warn).toHaveBeenCalledOnce();
    expect(warn.mock.lastCall![0]).toContain("TypeError: Illegal invocation");
    expect(warn.mock.lastCall![0]).toContain("pass (promise) => ctx.waitUntil(promise)");
  },
);

it.each<[string, (work: Promise<unknown>) => unknown]>([
  ["nothing", () => {}],
  ["the promise that it got", (work) => work],
  ["a promise that rejects", () => Promise.reject(new Error("a later step failed"))],
  ["a promise that never settles", () => new Promise(() => {})],
])("a waitUntil that returns %s causes no warning", async (_, implementation) => {
  const waitUntil = vi.fn(implementation);
  expect(await redlock.using("a", { waitUntil }, () => "done")).toBe("done");
  await redlock.close();
  expect(waitUntil).toHaveBeenCalled();
  expect(warn).not.toHaveBeenCalled();
});

it("a lock is released even if printing the warning about waitUntil throws", async () => {
  warn.mockImplementation(() => {
    throw new Error("this test suite forbids warnings");
  });
  const lease = await redlock.acquire("a", { waitUntil });
  expect(await lease.release()).toBe("released");
  expect(warn).toHaveBeenCalledOnce();
  expect(await redlock.inspect("a")).toMatchObject({ verdict: "free" });
});
