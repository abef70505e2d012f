import { setTimeout as sleep } from "node:timers/promises";
import { startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { describe, it } from "vitest";
import { type LockOptions, Mutex, RedlockSemaphore } from "../../redis-semaphore/src/index.ts";
import Redlock from "../../redlock/src/index.ts";
import Redlock4 from "../../redlock-4/src/index.ts";

/*
 * Short requests keep taking locks that nobody else wants, through an outage that lasts a little longer than a lock. So
 * the grants arrive with every amount of time left, down to none. Vitest fails the run on an unhandled rejection.
 */

const LOCK_MS = 8_000;
const OUTAGE_MS = 1.1 * LOCK_MS;
const REQUEST_GAP_MS = 10;

const work = () => sleep(300);

/** Runs `work` under a lock. Resolves with whether the program was told of a loss, and rejects if it got no lock. */
type Request = (name: string) => Promise<"kept" | "lost">;

function openRedlock(client: Redis): Request {
  const redlock = new Redlock([client]);
  return (name) =>
    redlock.using([name], LOCK_MS, async (signal) => {
      await work();
      return signal.aborted ? "lost" : "kept";
    });
}

function openRedlock4(client: Redis): Request {
  const redlock = new Redlock4([client]);
  return async (name) => {
    const lock = await redlock.lock(name, LOCK_MS);
    await work();
    return lock.unlock().then(
      () => "kept",
      () => "lost",
    );
  };
}

type CreateLock = (client: Redis, name: string, options: LockOptions) => Mutex | RedlockSemaphore;

/** Without `onLockLost`, a loss is also an unhandled rejection. */
const openRedisSemaphore =
  (create: CreateLock) =>
  (client: Redis): Request =>
  async (name) => {
    const lock = create(client, name, { lockTimeout: LOCK_MS });
    await lock.acquire();
    await work();
    const outcome = lock.isAcquired ? "kept" : "lost";
    await lock.release();
    return outcome;
  };

const PROGRAMS = Object.entries({
  "redlock 5": openRedlock,
  "redlock 4": openRedlock4,
  "a Mutex": openRedisSemaphore((client, name, options) => new Mutex(client, name, options)),
  "a RedlockSemaphore": openRedisSemaphore(
    (client, name, options) => new RedlockSemaphore([client], name, 2, options),
  ),
});

describe.each([
  ["a hang", "hang", "resume"],
  ["a restart", "kill", "restart"],
] as const)("through %s,", (_, fail, recover) => {
  it.concurrent.for(PROGRAMS)(
    "steady traffic with %s loses no new lock, and leaves none behind",
    async ([, open], { expect, onTestFinished }) => {
      const pool = await startServers(1);
      const server = pool.servers[0]!;
      // The client queues its commands until the server is back.
      const client = new Redis(server.url, { maxRetriesPerRequest: null, retryStrategy: () => 20 });
      client.on("error", () => {});
      onTestFinished(async () => {
        client.disconnect();
        await pool.stop();
      });
      const request = open(client);
      const requests: Promise<string>[] = [];
      async function serve(durationMs: number): Promise<void> {
        for (const endMs = performance.now() + durationMs; performance.now() < endMs;) {
          requests.push(request(`order:${requests.length}`).catch(() => "refused"));
          await sleep(REQUEST_GAP_MS);
        }
      }

      await serve(500);
      await server[fail]();
      // The locks that are held now can really expire.
      const earlierCount = requests.length;
      await serve(OUTAGE_MS);
      await server[recover]();
      await serve(500);
      const outcomes = (await Promise.all(requests)).slice(earlierCount);

      expect(outcomes.filter((outcome) => outcome === "lost")).toEqual([]);
      expect(outcomes.filter((outcome) => outcome === "kept").length).toBeGreaterThan(
        outcomes.length / 2,
      );
      // A key that was left behind would stay for about twice as long.
      await expect.poll(() => client.keys("*"), { timeout: LOCK_MS / 2 }).toEqual([]);
    },
  );
});
