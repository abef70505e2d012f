import type { Mutation } from "../mutation.ts";

/** Rules by which all callers of `once` get the same value. */
export const RESULTS: readonly Mutation[] = [
  {
    // Nobody gets a value before a majority has stored it.
    name: "a majority for a result",
    world: "once",
    violates: ["result"],
    where: "Records.isOnMajority",
    anchor: ">= this.#$quorum",
    replacement: ">= 1",
  },
  {
    // A holder that finds a value stores it again, and does not run the work.
    name: "writing a result back",
    world: "once",
    violates: ["result"],
    where: "findResult",
    anchor: "if (!$newest || !$records.$isResult($newest))",
    replacement: "",
  },
  {
    // Of several records, the one with the largest fencing token counts.
    name: "the newest result",
    world: "once",
    violates: ["result"],
    where: "Records.newest",
    anchor: "Math.max",
    replacement: "Math.min",
  },
  {
    // A node refuses the record of a holder if a later one has read there.
    name: "the fence of a result",
    world: "once",
    violates: ["result"],
    where: "lua/once/store.lua",
    anchor: "fence > token or",
    replacement: "",
  },
  {
    // A single node refuses an old token if the fence of a later holder may have expired.
    name: "a result that has outlasted the fences",
    world: "once",
    violates: ["result"],
    where: "lua/once/store.lua",
    anchor: "ours == 0 and fence < token",
    replacement: "false",
  },
  {
    // A runner that stores again does not replace what a later holder has stored.
    name: "yielding to a later result",
    world: "once",
    violates: ["result"],
    where: "storeAgain",
    anchor: "$newest.token > $firstToken",
    replacement: "false",
  },
  {
    // On a single node, a tombstone still counts after the result that has replaced it has expired.
    name: "keeping a replaced tombstone",
    world: "once",
    violates: ["result"],
    where: "lua/once/store.lua",
    anchor: "leftMs > tonumber(options.recordTtl)",
    replacement: "false",
  },
  {
    // A tombstone does not overrule work that began after it.
    name: "the token of a replaced tombstone",
    world: "once",
    violates: ["storage"],
    where: "lua/once/store.lua",
    anchor: "tonumber(options.firstToken)",
    replacement: "0",
  },
  {
    // A call accepts the result of another call only from rounds that were sent after it began.
    name: "fresh rounds for a shared result",
    world: "once",
    violates: ["result"],
    where: "SharedRounds.beganBefore",
    anchor: "this.#$number <= $rounds.$begun",
    replacement: "true",
  },
  {
    // `forget` with a value leaves every other value alone.
    name: "the condition of forget",
    world: "once",
    violates: ["result"],
    where: "proposeIfMatching",
    anchor: "$matches($newest.payload)",
    replacement: "true",
  },
  {
    // `forget` with a value stores a newer record again if only a minority has it.
    name: "writing a record back in forget",
    world: "once",
    violates: ["result"],
    where: "proposeIfMatching",
    anchor: "$lock.$records.$isOnMajority($newest.token)",
    replacement: "true",
  },
];
