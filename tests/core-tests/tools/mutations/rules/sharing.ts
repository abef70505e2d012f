import type { Mutation } from "../mutation.ts";

/** Rules that limit how many clients share a lock. */
export const SHARING: readonly Mutation[] = [
  {
    // Only grants of the same permit add up to a majority.
    name: "counting the grants of each permit by itself",
    world: "shared-locks",
    violates: ["backing", "exclusion"],
    where: "Broadcast.#count",
    anchor: '$isBehind ? "denied" : $vote.outcome',
    replacement: "$vote.outcome",
  },
  {
    // Readers and a writer exclude each other on every node.
    name: "readers that a writer keeps out",
    world: "shared-locks",
    violates: ["exclusion"],
    where: "lua/include/readers.lua",
    anchor: "if holder and holder ~= SHARED then",
    replacement: "if false then",
  },
  {
    // The lock's key lives as long as the last reader, not as the one that came or left last.
    name: "a key that lives as long as the last reader",
    world: "shared-locks",
    violates: ["exclusion"],
    where: "lua/include/readers.lua",
    anchor: "-1, -1, 'WITHSCORES')",
    replacement: "0, 0, 'WITHSCORES')",
  },
  {
    // A reader that leaves deletes the lock's key only if no other reader is left.
    name: "a key that stays while readers are left",
    world: "shared-locks",
    violates: ["exclusion"],
    where: "lua/reader/release.lua",
    anchor: "return 1, expireWithLastReader(lock, readers, now)",
    replacement:
      "local isFreed = expireWithLastReader(lock, readers, now)\nredis.call('DEL', lock)\nreturn 1, isFreed",
  },
];
