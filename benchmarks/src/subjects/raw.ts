import { randomUUID } from "node:crypto";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Subject } from "../subject.ts";
import { connectIoredis } from "./connections.ts";

/** Compares and deletes. KEYS: the lock; ARGV: token; reply: 1 or 0. */
const DELETE = `if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end
return 0`;
const WAIT_MS = 10_000;

/** Uses SET NX, and a script that deletes, on every server. Tries again at once while others hold the lock. */
export const plainCommands: Subject = {
  name: "plain commands, no library",
  driver: "ioredis",
  kind: "raw",
  maxNodes: Infinity,
  async open(urls, { ttlMs, waitMs = WAIT_MS }) {
    const { clients, close } = await connectIoredis(urls);
    const [sha] = await Promise.all(clients.map((client) => client.script("LOAD", DELETE)));
    const set = (key: string, token: string) =>
      clients.map(async (client) => (await client.set(key, token, "PX", ttlMs, "NX")) === "OK");
    const remove = (key: string, token: string) =>
      clients.map(async (client) => (await client.evalsha(sha as string, 1, key, token)) === 1);
    let isClosed = false;
    return {
      async acquire(key) {
        const endMs = performance.now() + waitMs;
        do {
          const token = randomUUID();
          const release = () => gatherMajority(remove(key, token));
          if (await gatherMajority(set(key, token))) return release;
          await release();
          await nextTurn();
        } while (performance.now() < endMs && !isClosed);
        throw new Error(`${key} was held for ${waitMs} ms`);
      },
      close: () => {
        isClosed = true;
        close();
      },
    };
  },
};

/** Returns whether a majority has granted, as soon as that is certain. */
const gatherMajority = (votes: readonly Promise<boolean>[]): Promise<boolean> =>
  new Promise((resolve) => {
    const quorum = Math.floor(votes.length / 2) + 1;
    let granted = 0;
    let pending = votes.length;
    const count = (yes: boolean): void => {
      pending--;
      if (yes) granted++;
      if (granted >= quorum) resolve(true);
      else if (granted + pending < quorum) resolve(false);
    };
    for (const vote of votes) vote.then(count, () => count(false));
  });
