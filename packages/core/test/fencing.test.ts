import { expect, it } from "vitest";
import { lineKey } from "../src/base/key-names.ts";
import { resolveOptions } from "../src/base/settings.ts";
import type { Vote } from "../src/base/vote.ts";
import { recordKeys } from "../src/election/leader-record.ts";
import {
  buildWithFences,
  FencingTokenSource,
  isStoredByQuorum,
  nextTokenAbove,
} from "../src/quorum/fencing-token.ts";
import { readerKeys, waitingKey } from "../src/read-write-lock/reader.ts";
import { Limit } from "../src/semaphore/limit.ts";
import { createPermit, permitResource } from "../src/semaphore/permit.ts";
import { fenceKey } from "./scripts.ts";

const node = { name: "redis-a", send: async () => 1 };
const withFenceKeys = (keys: string[]) =>
  buildWithFences("", keys, node, { value: "", fence: 1 }, 0).keys;

const granted = (fence?: number): Vote => ({
  node: "redis-a",
  outcome: "granted",
  ...(fence !== undefined && { fence }),
});
const denied: Vote = { node: "redis-b", outcome: "denied", token: "other" };
const failed: Vote = { node: "redis-c", outcome: "failed", cause: new Error("ECONNREFUSED") };

it.each([
  "lock:a",
  "a",
  "lock:{cart:7}:items",
  "{cart:7}",
  "{}a",
  "{}{a}",
  "a}b",
  "a{b",
  "}{",
  "a{b}c{d}e",
  "{{a}}",
  "ünïcode ☃",
  "",
])(
  "the keys of a fence, of readers and of a leader's record are in the hash slot of the lock's key: %j",
  (key) => {
    const siblings = [
      ...withFenceKeys([key]),
      ...readerKeys(node, key),
      waitingKey(node, key),
      ...recordKeys(node, key),
    ];
    for (const sibling of siblings) expect(hashSlot(sibling)).toBe(hashSlot(key));
  },
);

it.each(["api", "{tenant:7}:api", "a{}b", "a{b", "{}a{b}", "ünïcode ☃"])(
  "all permits of a semaphore are in the hash slot of its channel: %j",
  (name) => {
    const settings = resolveOptions({});
    const [channel] = createPermit(new Limit(name, 3), settings).channels as [string];
    for (const permit of [0, 1, 999]) {
      const key = settings.keyPrefix + permitResource(name, permit);
      expect(key.startsWith(channel)).toBe(true);
      expect(hashSlot(key)).toBe(hashSlot(channel));
    }
  },
);

it.each(["lock:a", "lock:{tenant:7}:a", "ünïcode ☃"])(
  "the line of %j is in its hash slot",
  (key) => {
    expect(hashSlot(lineKey(node, key))).toBe(hashSlot(key));
  },
);

it("the keys of fences come after the lock's keys, in the same order", () => {
  expect(withFenceKeys(["lock:a", "lock:b"])).toEqual([
    "lock:a",
    "lock:b",
    fenceKey("lock:a"),
    fenceKey("lock:b"),
  ]);
});

it("a candidate token is the time in microseconds", () => {
  expect(new FencingTokenSource().next(1_760_000_000_000.5)).toBe(1_760_000_000_000_500);
});

it("a candidate token is never the same twice within a millisecond", () => {
  const fencingTokens = new FencingTokenSource();
  expect([5, 5, 5, 6, 6].map((wallMs) => fencingTokens.next(wallMs))).toEqual([
    5_000, 5_001, 5_002, 6_000, 6_001,
  ]);
});

it("a candidate token follows a clock that is set back, as nodes would refuse one that is far off", () => {
  const fencingTokens = new FencingTokenSource();
  fencingTokens.next(60_000);
  expect(fencingTokens.next(1_000)).toBe(1_000_000);
});

it("a token counts as stored if a quorum of all nodes granted and stored it", () => {
  expect(isStoredByQuorum([granted(), granted(), granted(7)], 3)).toBe(true);
  expect(isStoredByQuorum([granted(), granted(7), granted(7)], 3)).toBe(false);
  expect(isStoredByQuorum([granted(), granted(), denied, failed], 5)).toBe(false);
  expect(isStoredByQuorum([granted(), granted()], 4)).toBe(false);
});

it("a token is above all fences of granting nodes, including the candidate if a node stored it", () => {
  expect(nextTokenAbove([granted(7), granted(9), denied, failed], 5)).toBe(10);
  expect(nextTokenAbove([granted(7), granted(), denied], 12)).toBe(13);
  expect(nextTokenAbove([granted(7), granted(9)], 1_000)).toBe(10);
  expect(nextTokenAbove([granted(0), granted(0)], -5)).toBe(1);
});

/** As the Redis Cluster specification has it: CRC16 (XMODEM) of the hash tag, or of the whole key without one. */
function hashSlot(key: string): number {
  const [, tag] = /^[^{]*\{([^}]+)\}/s.exec(key) ?? [];
  let crc = 0;
  for (const byte of new TextEncoder().encode(tag ?? key)) {
    crc ^= byte << 8;
    for (let bit = 0; bit < 8; bit++) crc = (crc << 1) ^ (crc & 0x8000 ? 0x11021 : 0);
  }
  return crc & 0x3fff;
}
