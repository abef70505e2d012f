import { expect, it, onTestFinished, vi } from "vitest";
import { colocate, computeHashSlot, nameTemporaryKey } from "../src/hash-slot.ts";

it.each([
  // The check value of CRC16 in the specification of Redis Cluster.
  ["123456789", 0x31c3],
  ["", 0],
  ["foo", 12_182],
  ["ü€", 9_284],
  ["{foo}.following", 12_182],
  ["a{foo}{bar}", 12_182],
  ["}{foo}", 12_182],
  ["foo{{bar}}zap", 4_015],
  ["foo{}{bar}", 8_363],
  ["{foo", 13_308],
])("the key '%s' is in slot %i", (key, slot) => {
  expect(computeHashSlot(key)).toBe(slot);
});

it("a slot does not depend on the length of the key that was hashed before", () => {
  // Leading zeros do not change a CRC.
  const keys = ["ü€", `${"\0".repeat(1_000)}ü€`, "ü€"];
  expect(keys.map(computeHashSlot)).toEqual([9_284, 9_284, 9_284]);
  const euros = "€".repeat(2_000);
  expect(computeHashSlot(euros)).toBe(computeHashSlot("\0".repeat(10_000) + euros));
});

it.each(["", "shop:", "{shop}:", "{", "{}", "}", "a{b"])(
  "behind the prefix '%s', a temporary key is in the slot of its lock",
  (prefix) => {
    for (const lockKey of ["a", "{a}b", "}a", "a}", "{a", "{}", "ü%"]) {
      const key = nameTemporaryKey(lockKey, "1-2", prefix);
      expect(key).toContain(":1-2");
      expect(computeHashSlot(prefix + key), lockKey).toBe(computeHashSlot(prefix + lockKey));
    }
  },
);

it.each([
  ["ü", "", "ü:1{ü}"],
  ["a", "shop:", "a:1{shop:a}"],
  ["a", "{shop}:", "a:1"],
  ["{a}b", "", "{a}b:1"],
])(
  "a temporary key beside '%s' with the prefix '%s' needs no TextEncoder",
  (lockKey, prefix, name) => {
    onTestFinished(() => void vi.unstubAllGlobals());
    vi.stubGlobal("TextEncoder", undefined);
    expect(nameTemporaryKey(lockKey, "1", prefix)).toBe(name);
  },
);

it.each(["", "shop:", "{shop}:", "{", "{}", "}", "a{b"])(
  "behind the prefix '%s', different keys get different names in the slot of their lock",
  (prefix) => {
    for (const lockKey of ["a", "{a}b", "}a", "a}", "{a", "{}", "ü%"]) {
      const keys = [`fence:${lockKey}`, `${lockKey}:line{${lockKey}}`, "x{", "x}", "x%7B"];
      const names = keys.map((key) => colocate(key, lockKey, prefix));
      const slots = names.map((name) => computeHashSlot(prefix + name));
      expect(slots, lockKey).toEqual(keys.map(() => computeHashSlot(prefix + lockKey)));
      expect(new Set(names).size, lockKey).toBe(keys.length);
    }
  },
);

// Processes of different versions have to find each other's keys.
it.each([
  ["a:line{a}", "a", undefined, "a:line{a}"],
  ["fence", "a", "{shop}:", "fence"],
  ["k68769", "a", undefined, "k68769"],
  ["fence", "a", undefined, "fence{a}"],
  ["fence", "{a}b", "", "fence{a}"],
  ["a:line{a}%", "a", "shop:", "a:line%7Ba%7D%25{shop:a}"],
  ["fence", "a}", "", "fence{21364}"],
  ["fence", "45170}", "", "fence{0}"],
  ["fence", "a", "{", "fence%007909"],
])("'%s' beside '%s' with the prefix %j is always stored as '%s'", (key, lockKey, prefix, name) => {
  expect(colocate(key, lockKey, prefix)).toBe(name);
});
