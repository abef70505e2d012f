import process from "node:process";
import { Redlock } from "redlatch";
import { connect } from "./drivers/upstash.mjs";

// `closed-connections.mjs <server>` tries the lock "job" once, on a connection that is already open, and releases it. It
// prints the verdicts of its attempts, any loss, and the outcome of the release or the error of the call.
const { node } = connect(JSON.parse(process.argv[2]));
const redlock = new Redlock([node], { ttlMs: 60_000, nodeTimeoutMs: 10_000 });
redlock.on("nodeFailed", () => {});
const result = { attempts: [] };
redlock.on("lost", () => {
  result.isLost = true;
});
try {
  await redlock.tryUsing("warm-up", () => {});
  redlock.on("attempt", ({ verdict }) => result.attempts.push(verdict));
  const lease = await redlock.tryAcquire("job");
  result.release = await lease.release();
} catch (error) {
  result.error = error.message;
}
console.log(JSON.stringify(result));
// `close` could send another release, and hide that the first one has left its key.
process.exit();
