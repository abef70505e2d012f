import { Redis } from "ioredis5";
import { expect, it, onTestFinished } from "vitest";
import {
  MultiSemaphore,
  Mutex,
  RedlockMultiSemaphore,
  RedlockMutex,
  RedlockSemaphore,
  Semaphore,
} from "../src/index.ts";
import type { AnyLock } from "./libraries.ts";
import { useServers } from "./servers.ts";

const servers = useServers();

const ONCE = { acquireAttemptsLimit: 1 };

it.each<[string, (clients: Redis[]) => AnyLock]>([
  ["Mutex", (clients) => new Mutex(clients[0]!, "a", ONCE)],
  ["Semaphore", (clients) => new Semaphore(clients[0]!, "a", 1, ONCE)],
  ["MultiSemaphore", (clients) => new MultiSemaphore(clients[0]!, "a", 3, 2, ONCE)],
  ["RedlockMutex", (clients) => new RedlockMutex(clients, "a", ONCE)],
  ["RedlockSemaphore", (clients) => new RedlockSemaphore(clients, "a", 1, ONCE)],
  ["RedlockMultiSemaphore", (clients) => new RedlockMultiSemaphore(clients, "a", 3, 2, ONCE)],
])("on ioredis 5, a %s keeps a rival out until its release", async (_, create) => {
  const clients = servers.clients.map(({ options }) => new Redis(options.port!, options.host!));
  onTestFinished(() => {
    for (const client of clients) client.disconnect();
  });
  const [holder, rival] = [create(clients), create(clients)];

  expect(await holder.tryAcquire()).toBe(true);
  expect(await rival.tryAcquire()).toBe(false);
  await holder.release();
  expect(await rival.tryAcquire()).toBe(true);
  await rival.release();
});
