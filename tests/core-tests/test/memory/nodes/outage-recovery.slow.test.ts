import {
  CounterElection,
  Election,
  once,
  ReadWriteLock,
  Redlock,
  type RedlockOptions,
  Semaphore,
} from "@redlatch/core";
import * as redisSemaphore from "@redlatch/redis-semaphore";
import Redlock5 from "@redlatch/redlock";
import Redlock4 from "@redlatch/redlock-4";
import { describe, expect, it } from "vitest";
import { createServers, lose, run, type Server, sleep, useFakeTimers } from "../outage.ts";

type Servers = [Server, ...Server[]];
type Work = () => Promise<void>;
/** Runs work under a lock. */
type Call = (work: Work) => Promise<unknown>;
type StartProcess = (servers: Servers) => Call;

const ignore = () => {};
const OPTIONS = { onLockLost: ignore, retryInterval: 500 };

const withCore =
  (
    call: (redlock: Redlock, work: Work) => Promise<unknown>,
    options?: RedlockOptions,
  ): StartProcess =>
  (servers) => {
    const redlock = new Redlock(servers, options);
    redlock.on("nodeFailed", ignore);
    return (work) => call(redlock, work);
  };

function lead(election: Election | CounterElection, work: Work) {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), 10_000);
  election.on("error", ignore);
  return election.run(work, { once: true, signal: controller.signal });
}

const withObject =
  (lock: { acquire: Work; release: Work }): Call =>
  async (work) => {
    await lock.acquire();
    await work();
    await lock.release();
  };

const ON_ANY_NUMBER: Record<string, StartProcess> = {
  "a lock": withCore((redlock, work) => redlock.using("a", work)),
  "a fenced lock on two resources": withCore((redlock, work) => redlock.using(["a", "b"], work), {
    fencing: true,
  }),
  "a permit": withCore((redlock, work) => new Semaphore(redlock, "a", 1).using(work)),
  "two permits": withCore((redlock, work) =>
    new Semaphore(redlock, "a", 2).using({ weight: 2 }, work),
  ),
  "a read lock": withCore((redlock, work) => new ReadWriteLock(redlock, "a").read.using(work)),
  "a write lock": withCore((redlock, work) => new ReadWriteLock(redlock, "a").write.using(work)),
  once: withCore((redlock, work) => once(redlock, "a", { keepMs: 1_000 }, work)),
  "an election": withCore((redlock, work) => lead(new Election(redlock, "a"), work)),
  "redlock 5": (servers) => {
    const redlock = new Redlock5(servers as never, { retryCount: 1 });
    return (work) => redlock.using(["a"], 10_000, work);
  },
  "redlock 4": (servers) => {
    const redlock = new Redlock4(servers as never, { retryCount: 1 });
    return async (work) => {
      const lock = await redlock.lock("a", 10_000);
      await work();
      await lock.unlock();
    };
  },
};

const ON_ONE: Record<string, StartProcess> = {
  "a counter election":
    ([server]) =>
    (work) =>
      lead(new CounterElection(server, "a", { termMs: 3_000, retryPeriodMs: 500 }), work),
  Mutex: ([server]) => withObject(new redisSemaphore.Mutex(server, "a", OPTIONS)),
  "Mutex with an identifier": ([server]) =>
    withObject(new redisSemaphore.Mutex(server, "a", { ...OPTIONS, identifier: "job" })),
  Semaphore: ([server]) => withObject(new redisSemaphore.Semaphore(server, "a", 1, OPTIONS)),
};

const ON_THREE: Record<string, StartProcess> = {
  RedlockMutex: (servers) => withObject(new redisSemaphore.RedlockMutex(servers, "a", OPTIONS)),
  "RedlockMutex with an identifier": (servers) =>
    withObject(new redisSemaphore.RedlockMutex(servers, "a", { ...OPTIONS, identifier: "job" })),
  RedlockSemaphore: (servers) =>
    withObject(new redisSemaphore.RedlockSemaphore(servers, "a", 1, OPTIONS)),
};

/** Each begins an outage, and may return what else happens at its end. */
const OUTAGES: Record<string, (server: Server) => void | (() => void)> = {
  hung({ memory }) {
    memory.hang();
    return () => memory.resume();
  },
  "lost commands"(server) {
    server.route = lose;
  },
  refused(server) {
    server.route = () => Promise.reject(new Error("ECONNREFUSED"));
  },
  restarted(server) {
    server.route = () => sleep(10_000).then(() => Promise.reject(new Error("too many retries")));
    return () => server.memory.restart();
  },
};

/** Makes one call, and returns what it has stored on each server and what it has cost. */
async function measure(call: Call, servers: Servers) {
  for (const server of servers) server.scripts = 0;
  const startMs = Date.now();
  let keysDuring: string[][] = [];
  await call(async () => {
    await sleep(100);
    keysDuring = servers.map(({ keys }) => keys);
  });
  const tookMs = Date.now() - startMs;
  await sleep(100);
  const keysAfter = servers.map(({ keys }) => keys);
  await sleep(5_000);
  return { keysDuring, keysAfter, tookMs, scripts: servers.map(({ scripts }) => scripts) };
}

describe.each([
  { total: 1, failing: 1, kinds: { ...ON_ANY_NUMBER, ...ON_ONE } },
  { total: 3, failing: 1, kinds: { ...ON_ANY_NUMBER, ...ON_THREE } },
  { total: 3, failing: 3, kinds: { ...ON_ANY_NUMBER, ...ON_THREE } },
])("a minute after $failing of $total nodes", ({ total, failing, kinds }) => {
  describe.each(Object.entries(OUTAGES))("%s,", (_, beginOutage) => {
    /** The outage begins under a lock, and lasts for four more calls. */
    async function sufferOutage(call: Call, servers: readonly Server[]) {
      let ends: ReturnType<typeof beginOutage>[] = [];
      await call(async () => {
        await sleep(100);
        ends = servers.map(beginOutage);
      }).catch(ignore);
      for (let job = 0; job < 4; job++) {
        await call(() => sleep(100)).catch(ignore);
        await sleep(2_000);
      }
      for (const server of servers) server.route = undefined;
      for (const end of ends) end?.();
      await sleep(60_000);
    }

    it.each(Object.entries(kinds))("%s works as in a new process", async (_, startProcess) => {
      useFakeTimers();
      const newServers = createServers(total);
      const expected = await run(measure(startProcess(newServers), newServers));
      const servers = createServers(total);
      const call = startProcess(servers);
      await run(sufferOutage(call, servers.slice(0, failing)));

      const { keysDuring, keysAfter, tookMs, scripts } = await run(measure(call, servers));
      expect(keysDuring.filter((keys) => keys.length > 0)).toHaveLength(total);
      expect(keysDuring).toEqual(expected.keysDuring);
      expect(keysAfter).toEqual(expected.keysAfter);
      expect(tookMs).toBeLessThanOrEqual(expected.tookMs);
      expected.scripts.forEach((usual, index) => {
        expect(scripts[index]).toBeLessThanOrEqual(usual);
      });
    });
  });
});
