import { ReadableStream } from "node:stream/web";
import { Redlock, type UsingOptions } from "redlatch";
import { type MemoryNode, memoryNode, type VirtualClock, virtualClock } from "redlatch/testing";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { streamUnderLock } from "../src/locked-stream.ts";

type Open = () => ReadableStream<number> | Promise<ReadableStream<number>>;

const TTL_MS = 3_000;
const RIVAL = "rival";

let clock: VirtualClock;
let node: MemoryNode;
const cancel = vi.fn();

beforeEach(() => {
  clock = virtualClock();
  node = memoryNode({ clock });
  cancel.mockReset();
});

afterEach(async () => {
  expect(await isLockedAfter(0), "the lock is left behind").toBe(false);
  await clock.advance(11_000);
  expect(clock.pendingTimers, "timers are left behind").toBe(0);
});

const run = <Value>(promise: Promise<Value>) => clock.runUntil(promise, 60_000);
const sleep = (ms: number) => new Promise<void>((resolve) => clock.after(ms, resolve));
const occupy = () => node.execute(["SET", "lock:a", RIVAL, "PX", "5000"]);
const openEndless = () =>
  new ReadableStream<number>({ pull: (source) => source.enqueue(1), cancel });
const openSilent = () => new ReadableStream<number>({ cancel });

async function getReader(open: Open, options: UsingOptions & { maxHoldMs?: number } = {}) {
  const redlock = new Redlock([node], { clock, ttlMs: TTL_MS });
  // Only Node's type of this class has `from`, and the recipe takes the DOM's.
  const openWeb = open as unknown as () => globalThis.ReadableStream<number>;
  const stream = await run(
    streamUnderLock(redlock, "a", { maxHoldMs: 3_600_000, ...options }, openWeb),
  );
  return stream.getReader();
}

async function isLockedAfter(ms: number): Promise<boolean> {
  await clock.advance(ms);
  const token = node.execute(["GET", "lock:a"]);
  return token !== null && token !== RIVAL;
}

it("the recipe for a stream extends the lock until a slow reader has all chunks", async () => {
  const reader = await getReader(() => ReadableStream.from([1, 2, 3]));
  for (const value of [1, 2, 3]) {
    expect(await isLockedAfter(2 * TTL_MS)).toBe(true);
    expect(await reader.read()).toEqual({ value, done: false });
  }
  expect(await isLockedAfter(100)).toBe(false);
  expect(await reader.read()).toMatchObject({ done: true });
});

it.each([
  ["before the first read", openEndless, 0],
  ["after two reads", openEndless, 2],
  ["while the source is silent", openSilent, 0],
])("the recipe for a stream releases the lock if the reader leaves %s", async (_, open, reads) => {
  const reader = await getReader(open);
  for (let read = 0; read < reads; read++) await reader.read();
  await reader.cancel();
  expect(await isLockedAfter(100)).toBe(false);
  expect(cancel).toHaveBeenCalledOnce();
});

it("the recipe for a stream holds the lock until a cancelled generator has cleaned up", async () => {
  async function* rows() {
    try {
      for (;;) yield 1;
    } finally {
      await sleep(1_000);
    }
  }
  const reader = await getReader(() => ReadableStream.from(rows()));
  await reader.read();
  await reader.cancel();
  expect(await isLockedAfter(900)).toBe(true);
  expect(await isLockedAfter(200)).toBe(false);
});

it("the recipe for a stream passes on the source's error, and releases the lock", async () => {
  const error = new Error("the query has failed");
  const reader = await getReader(() => new ReadableStream({ pull: () => Promise.reject(error) }));
  await expect(reader.read()).rejects.toBe(error);
  expect(await isLockedAfter(100)).toBe(false);
});

it("the recipe for a stream rejects and releases the lock if the source cannot be opened", async () => {
  const error = new Error("no such table");
  await expect(getReader(() => Promise.reject(error))).rejects.toBe(error);
  expect(await isLockedAfter(100)).toBe(false);
});

it("the recipe for a stream does not open the source if the lock is refused", async () => {
  occupy();
  const open = vi.fn(openEndless);
  await expect(getReader(open, { waitMs: 0 })).rejects.toMatchObject({ code: "RESOURCE_HELD" });
  expect(open).not.toHaveBeenCalled();
});

it.each([
  ["the reader pauses", openEndless],
  ["the source is silent", openSilent],
])("the recipe for a stream stops both sides if the lock is lost while %s", async (_, open) => {
  const reader = await getReader(open);
  occupy();
  await clock.advance(TTL_MS);
  expect(cancel).toHaveBeenCalledOnce();
  await expect(reader.read()).rejects.toMatchObject({ code: "LEASE_LOST" });
});

it("the recipe for a stream ends with an error if only its release finds that the lock was lost", async () => {
  const reader = await getReader(() => {
    occupy();
    return ReadableStream.from([1]);
  });
  expect(await reader.read()).toEqual({ value: 1, done: false });
  await expect(run(reader.read())).rejects.toMatchObject({ code: "LEASE_LOST" });
});

it("the recipe for a stream delivers nothing if the lock is lost while the source opens", async () => {
  const reader = await getReader(async () => {
    occupy();
    await sleep(TTL_MS);
    return openEndless();
  });
  await expect(reader.read()).rejects.toMatchObject({ code: "LEASE_LOST" });
  expect(cancel).toHaveBeenCalledOnce();
});

it("the recipe for a stream releases the lock of an idle reader after maxHoldMs", async () => {
  const reader = await getReader(openEndless, { maxHoldMs: 10_000 });
  expect(await isLockedAfter(9_900)).toBe(true);
  expect(await isLockedAfter(200)).toBe(false);
  await expect(reader.read()).rejects.toMatchObject({ code: "HOLD_LIMIT" });
});

it("the recipe for a stream releases the lock of an idle reader when the request aborts", async () => {
  const request = new AbortController();
  await getReader(openEndless, { signal: request.signal });
  expect(await isLockedAfter(100)).toBe(true);
  request.abort();
  expect(await isLockedAfter(100)).toBe(false);
  expect(cancel).toHaveBeenCalledOnce();
});

it("the recipe for a stream tells the reader if the source cannot be read, and releases the lock", async () => {
  const source = openEndless();
  source.getReader();
  const reader = await getReader(() => source);
  expect(await isLockedAfter(100)).toBe(false);
  await expect(reader.read()).rejects.toThrow(TypeError);
});
