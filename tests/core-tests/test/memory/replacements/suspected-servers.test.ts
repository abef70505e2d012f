import Redlock5 from "@redlatch/redlock";
import Redlock4 from "@redlatch/redlock-4";
import { describe, expect, it } from "vitest";
import { createServers, lose, run, type Server, sleep, useFakeTimers } from "../outage.ts";

/** Acquires a lock, and resolves with the function that releases it. */
type Acquire = (resource: string, ttlMs: number) => Promise<() => PromiseLike<unknown>>;

const REPLACEMENTS: Record<string, (servers: Server[]) => Acquire> = {
  "redlock 5"(servers) {
    const redlock = new Redlock5(servers as never);
    return (resource, ttlMs) =>
      redlock.acquire([resource], ttlMs).then((lock) => () => lock.release());
  },
  "redlock 4"(servers) {
    const redlock = new Redlock4(servers as never);
    return async (resource, ttlMs) => {
      const lock = await redlock.lock(resource, ttlMs);
      return () => lock.unlock();
    };
  },
};

// A client that is offline queues its commands, and its `quit()` waits behind them.
describe.each(Object.entries(REPLACEMENTS))("%s", (_, start) => {
  it.each(["released", "left to expire"])(
    "an idle program sends a dead server nothing for a lock that it has %s",
    async (end) => {
      useFakeTimers();
      const servers = createServers(3);
      const acquire = start(servers);
      servers[2]!.route = lose;
      for (const job of ["a", "b", "c"])
        await run(acquire(job, 2_000).then((release) => release()));
      await run(sleep(5_000));

      const release = await run(acquire("daily-mail", 60_000));
      if (end === "released") await run(Promise.resolve(release()));
      servers[2]!.scripts = 0;
      await run(sleep(70_000));
      expect(servers[2]!.scripts).toBe(0);
    },
  );
});

it.each([
  ["redlock 5", Redlock5, "error"],
  ["redlock 4", Redlock4, "clientError"],
] as const)("%s reports a suspected server once for each attempt", async (_, Redlock, event) => {
  useFakeTimers();
  const servers = createServers(3);
  const redlock = new Redlock(servers as never) as Redlock5;
  const lock = (resource: string) => run(Promise.resolve(redlock.acquire([resource], 60_000)));
  // Like a client that gives up its queued commands after a while.
  servers[2]!.route = () => sleep(10_000).then(() => Promise.reject(new Error("too many retries")));
  for (const job of ["a", "b", "c"]) await lock(job);
  await run(sleep(20_000));

  const errors: Error[] = [];
  redlock.on(event as "error", (error) => errors.push(error));
  for (let job = 0; job < 40; job++) await lock(`job:${job}`);
  await run(sleep(20_000));
  expect(errors.map(({ message }) => message.split(":")[0])).toEqual(Array(40).fill("suspected"));
});
