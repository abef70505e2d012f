import Redlock from "redlock";
import type { Locker, Subject, Terms } from "../subject.ts";
import { connectIoredis } from "./connections.ts";
import { redlockRetryOptions } from "./retries.ts";

export const redlock5: Subject = {
  name: "redlock 5.0.0-beta.2",
  driver: "ioredis",
  kind: "peer",
  maxNodes: Infinity,
  // It extends 500 ms before the expiry, from which it subtracts 1 % and 2 ms for drift.
  extensionPeriodMs: (ttlMs) => ttlMs * 0.99 - 502,
  open: (urls, terms) => openRedlock5(Redlock, urls, terms),
};

/** @param Class - The original's class, or that of its replacement. */
export async function openRedlock5(
  Class: typeof Redlock,
  urls: readonly string[],
  terms: Terms,
): Promise<Locker> {
  const { clients, close } = await connectIoredis(urls);
  const redlock = new Class(clients, redlockRetryOptions(terms));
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
}
