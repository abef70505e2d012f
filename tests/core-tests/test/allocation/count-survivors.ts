// Prints how many bytes of each free lock survive a collection of V8's young generation.
// Arguments: `options`, `burst`, `three-nodes`.

import { setImmediate } from "node:timers/promises";
import { GCProfiler, type GCProfilerResult } from "node:v8";
import { defineNode, Redlock } from "@redlatch/core";

const LOCKS = 20_000;
const AT_A_TIME = 16;

const names = process.argv.includes("three-nodes") ? ["a", "b", "c"] : ["a"];
const grantAll = () => setImmediate(1);
const nodes = names.map((name) => defineNode(name, grantAll, { ordered: true }));
const redlock = new Redlock(nodes, { onNodeListMismatch: "ignore", nodeTimeoutMs: Infinity });
const acquire = (name: string) =>
  redlock.acquire(name, process.argv.includes("options") ? { ttlMs: 60_000 } : undefined);

const garbage: unknown[] = [];

/** Allocates more than the young generation holds. */
function collect() {
  for (let array = 0; array < 400; array++) garbage[0] = new Array(10_000).fill(array);
}

async function burst() {
  collect();
  const acquiring = Array.from({ length: 200 }, (_, index) => acquire(`burst-${index}`));
  collect();
  const leases = await Promise.all(acquiring);
  collect();
  const releasing = leases.map((lease) => lease.release());
  collect();
  await Promise.all(releasing);
}

async function cycle() {
  const lane = async (_: unknown, index: number) => {
    for (let lock = 0; lock < LOCKS / AT_A_TIME; lock++)
      await (await acquire(`lane-${index}`)).release();
  };
  await Promise.all(Array.from({ length: AT_A_TIME }, lane));
}

type Collection = GCProfilerResult["statistics"][number];

const usedBytes = ({ heapSpaceStatistics }: Collection["afterGC"], name: string) =>
  heapSpaceStatistics.find(({ spaceName }) => spaceName === name)!.spaceUsedSize;

const survivedBytes = ({ beforeGC, afterGC }: Collection) =>
  usedBytes(afterGC, "new_space") +
  usedBytes(afterGC, "old_space") -
  usedBytes(beforeGC, "old_space");

// V8 moves literals to its old generation only once the young one has grown to its full size.
garbage[1] = Array.from({ length: 600_000 }, (_, index) => ({ index }));
garbage[1] = undefined;
for (let lock = 0; lock < 30; lock++) await (await acquire("first")).release();
// The first burst does not always suffice.
if (process.argv.includes("burst")) await burst().then(burst);
await cycle();
const profiler = new GCProfiler();
profiler.start();
await cycle();
const collections = profiler.stop().statistics.filter(({ gcType }) => gcType === "Scavenge");
console.log(collections.reduce((sum, collection) => sum + survivedBytes(collection), 0) / LOCKS);
