import { Redlock } from "@sesamecare-oss/redlock";
import type { Subject } from "../subject.ts";
import { connectIoredis } from "./connections.ts";
import { redlockRetryOptions } from "./retries.ts";

export const sesamecareRedlock: Subject = {
  name: "@sesamecare-oss/redlock 1.4.0",
  driver: "ioredis",
  kind: "peer",
  maxNodes: Infinity,
  // It extends 500 ms before the expiry, from which it subtracts 1 % and 2 ms for drift.
  extensionPeriodMs: (ttlMs) => ttlMs * 0.99 - 502,
  async open(urls, terms) {
    const { clients, close } = await connectIoredis(urls);
    const redlock = new Redlock(clients, redlockRetryOptions(terms));
    // Without a listener its "error" events would end the process.
    redlock.on("error", () => {});
    return {
      acquire: async (key) => {
        const lock = await redlock.acquire([key], terms.ttlMs);
        return () => lock.release();
      },
      using: (key, work) => redlock.using([key], terms.ttlMs, work),
      close,
    };
  },
};
