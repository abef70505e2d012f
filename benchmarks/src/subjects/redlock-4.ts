import Redlock from "redlock4";
import type { Locker, Subject, Terms } from "../subject.ts";
import { connectIoredis } from "./connections.ts";
import { redlockRetryOptions } from "./retries.ts";

export const redlock4: Subject = {
  name: "redlock 4.2.0",
  driver: "ioredis",
  kind: "peer",
  maxNodes: Infinity,
  open: (urls, terms) => openRedlock4(Redlock, urls, terms),
};

/** @param Class - The original's class, or that of its replacement. */
export async function openRedlock4(
  Class: typeof Redlock,
  urls: readonly string[],
  terms: Terms,
): Promise<Locker> {
  const { clients, close } = await connectIoredis(urls);
  const redlock = new Class(clients, redlockRetryOptions(terms));
  redlock.on("clientError", () => {});
  return {
    acquire: async (key) => {
      const lock = await redlock.lock(key, terms.ttlMs);
      return async () => lock.unlock();
    },
    close,
  };
}
