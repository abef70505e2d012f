import { Redlock } from "redlatch";
import { instrument } from "redlatch/opentelemetry";
import { memoryNode } from "redlatch/testing";

// Waits for a lock and then loses it. Prints when the call began and ended, and how long it waited.

const nodes = [memoryNode()];
const holder = await new Redlock(nodes).acquire("cart", { ttlMs: 60_000 });
const redlock = new Redlock(nodes, { ttlMs: 60_000, waitMs: 60_000, nodeTimeoutMs: 10_000 });
instrument(redlock);
let waitedMs;
redlock.on("acquired", (event) => {
  waitedMs = event.waitedMs;
});

const startMs = Date.now();
const acquiring = redlock.acquire("cart");
setTimeout(() => holder.release(), 300);
const lease = await acquiring;
await redlock.forceRelease("cart");
await lease.release();
console.log(JSON.stringify({ startMs, endMs: Date.now(), waitedMs }));
await redlock.close();
