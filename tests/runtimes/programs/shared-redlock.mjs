import { connect } from "driver";
import { Redlock } from "redlatch";

let redlock;
let holders = 0;

/** A Worker that keeps its Redlock and its client from one request to the next. */
export default {
  async fetch(request) {
    const { url, workMs } = await request.json();
    redlock ??= new Redlock([(await connect({ url })).node], {
      ttlMs: 4_000,
      waitMs: 60_000,
      nodeTimeoutMs: 2_000,
    });
    const results = await redlock.using("a", async (lease) => {
      const isAlone = ++holders === 1;
      await new Promise((resolve) => setTimeout(resolve, workMs));
      holders--;
      return { isAlone, isHeld: lease.isHeld() };
    });
    return Response.json({ results });
  },
};
