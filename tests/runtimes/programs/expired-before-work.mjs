import { connect } from "driver";
import { Redlock, Semaphore } from "redlatch";

const TTL_MS = 60_000;

/** A Worker whose first lease expires between its grant and its work. */
export default {
  async fetch(request) {
    const { url, kind } = await request.json();
    let skippedMs = 0;
    const clock = {
      monotonicMs: () => performance.now() + skippedMs,
      wallMs: () => Date.now() + skippedMs,
      after(delayMs, callback) {
        const timer = setTimeout(callback, delayMs);
        return () => clearTimeout(timer);
      },
    };
    const options = { clock, ttlMs: TTL_MS, waitMs: 2 * TTL_MS, nodeTimeoutMs: 5_000 };
    const redlock = new Redlock([(await connect({ url })).node], options);
    const events = [];
    for (const name of /** @type {const} */ (["acquired", "lost", "released"]))
      redlock.on(name, () => events.push(name));
    redlock.on("acquired", () => {
      skippedMs = TTL_MS;
    });
    const work = (lease) => lease.isHeld();
    const call =
      kind === "lock" ? redlock.using("a", work) : new Semaphore(redlock, "a", 1).using(work);
    return Response.json({ results: { wasHeld: await call, events } });
  },
};
