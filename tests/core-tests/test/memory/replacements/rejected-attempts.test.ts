import { Mutex, Semaphore } from "@redlatch/redis-semaphore";
import Redlock5 from "@redlatch/redlock";
import Redlock4 from "@redlatch/redlock-4";
import { describe, expect, it } from "vitest";
import { createServers, run, type Server, sleep, useFakeTimers } from "../outage.ts";
import { REJECTIONS } from "../outages/rejections.ts";

const TTL_MS = 60_000;
const ONE_ATTEMPT = { lockTimeout: TTL_MS, acquireAttemptsLimit: 1 };

const ATTEMPTS: Record<string, (server: Server) => PromiseLike<unknown>> = {
  "redlock 5": (server) =>
    new Redlock5([server as never], { retryCount: 0 }).acquire(["a"], TTL_MS),
  "redlock 4": (server) => new Redlock4([server as never], { retryCount: 0 }).lock("a", TTL_MS),
  "redis-semaphore's Mutex": (server) => new Mutex(server as never, "a", ONE_ATTEMPT).acquire(),
  "redis-semaphore's Semaphore": (server) =>
    new Semaphore(server as never, "a", 2, ONE_ATTEMPT).acquire(),
};

describe.each(Object.entries(ATTEMPTS))("%s", (name, attempt) => {
  // The user's client repeats a command after a lost connection, so its first copy may have set the keys.
  it.each(Object.entries(REJECTIONS))(
    `${name} sends one undo after the server has rejected its attempt with %s`,
    async (_, message) => {
      useFakeTimers();
      const [server] = createServers(1);
      server.route = async (execute) => {
        await execute();
        server.route = undefined;
        throw new Error(message);
      };
      await expect(run(Promise.resolve(attempt(server)))).rejects.toThrow();
      await run(sleep(100));
      expect(server.keys).toEqual([]);
      await run(sleep(TTL_MS));
      expect(server.scripts).toBe(2);
    },
  );
});
