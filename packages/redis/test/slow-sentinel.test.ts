import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Sentinel } from "../src/client.ts";
import { watchForSlowConnection } from "../src/slow-sentinel.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

/** In milliseconds from the call of `connect()`. */
interface Timeline {
  /** When a Sentinel has named the master. */
  readonly namedMs: number;
  /** When the master's client is ready. */
  readonly masterMs: number;
  readonly readyMs: number;
}

/** How long after the node's creation the program calls `connect()`, which shifts the looks. */
const OPEN_MS = [0, 1, 100, 249, 3_240];

function createSentinel(openMs: number, { namedMs, masterMs, readyMs }: Timeline): Sentinel {
  const startMs = performance.now() + openMs;
  const hasPassed = (ms: number) => performance.now() - startMs >= ms;
  const sentinel = {
    get isOpen() {
      return hasPassed(0);
    },
    get isReady() {
      return hasPassed(readyMs);
    },
    getSentinelNode: (): unknown => (hasPassed(namedMs) ? {} : undefined),
    getMasterNode: (): unknown => (hasPassed(masterMs) ? {} : undefined),
  };
  return sentinel as Sentinel;
}

function isSlow(sentinel: Sentinel): boolean {
  const onSlow = vi.fn();
  watchForSlowConnection(sentinel, onSlow);
  vi.advanceTimersByTime(10_000);
  expect(vi.getTimerCount()).toBe(0);
  return onSlow.mock.calls.length > 0;
}

/** Blocks the process for `ms` after the first look. */
function blockAfterFirstLook(ms: number): void {
  const now = performance.now.bind(performance);
  const blockMs = now() + 300;
  vi.spyOn(performance, "now").mockImplementation(() => (now() < blockMs ? now() : now() + ms));
}

it.each([0, 20, 100, 200, 240])("a healthy sentinel whose replies take %d ms is not slow", (ms) => {
  const timeline = { namedMs: 2 * ms, masterMs: 3 * ms, readyMs: 4 * ms };
  expect(OPEN_MS.filter((openMs) => isSlow(createSentinel(openMs, timeline)))).toEqual([]);
});

it.each([
  ["sleeps because its master is said to be down", 1_000, 1_000, 1_000],
  ["sleeps after its master has refused one connection", 0, 50, 1_000],
  ["reaches its master only after half a second", 0, 510, 510],
  ["has slow replies, and then needs half a second for its master", 400, 910, 910],
])("a sentinel that %s is slow", (_, namedMs, masterMs, readyMs) => {
  const timeline = { namedMs, masterMs, readyMs };
  expect(OPEN_MS.filter((openMs) => isSlow(createSentinel(openMs, timeline)))).toEqual(OPEN_MS);
});

it("a sentinel's sleep is noticed although the process blocks for most of it", () => {
  blockAfterFirstLook(450);
  expect(isSlow(createSentinel(0, { namedMs: 1_000, masterMs: 1_000, readyMs: 1_000 }))).toBe(true);
});

it("a sentinel that is never told to connect is not slow", () => {
  expect(isSlow(createSentinel(Infinity, { namedMs: 0, masterMs: 0, readyMs: 0 }))).toBe(false);
});

it.each([
  [400, false],
  [1_000, true],
])("a sentinel without getSentinelNode that connects in %d ms is slow: %s", (readyMs, expected) => {
  const sentinel = createSentinel(0, { namedMs: 0, masterMs: readyMs, readyMs });
  delete sentinel.getSentinelNode;
  expect(isSlow(sentinel)).toBe(expected);
});
