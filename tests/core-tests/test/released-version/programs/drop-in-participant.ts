// Locks through the drop-ins as the test tells it to, in a process of its own.
import * as semaphores from "@redlatch/redis-semaphore";
import Redlock5 from "@redlatch/redlock";
import Redlock4 from "@redlatch/redlock-4";
import { Redis } from "ioredis";
import { serve, setup } from "./serve.ts";

const clients = setup.urls.map((url) => new Redis(url));
await Promise.all(clients.map((client) => client.ping()));
const client = clients[0] as Redis;

const TTL_MS = 30_000;

/** Acquires, and resolves with the function that releases. */
type Acquire = (key: string, attempts: number) => Promise<() => PromiseLike<unknown>>;

const withSemaphores =
  (create: (key: string, options: semaphores.LockOptions) => semaphores.Lock): Acquire =>
  async (key, attempts) => {
    const options = { lockTimeout: TTL_MS, acquireAttemptsLimit: attempts, retryInterval: 100 };
    const lock = create(key, options);
    await lock.acquire();
    return () => lock.release();
  };

export type DropInKind =
  `redlock ${4 | 5}` | `${"" | "Redlock"}${"Mutex" | "Semaphore" | "MultiSemaphore"}`;

const kinds: Record<DropInKind, Acquire> = {
  async "redlock 5"(key, attempts) {
    const lock = await new Redlock5(clients, { retryCount: attempts - 1 }).acquire([key], TTL_MS);
    const extended = await lock.extend(TTL_MS);
    return () => extended.release();
  },
  async "redlock 4"(key, attempts) {
    const lock = await new Redlock4(clients, { retryCount: attempts - 1 }).lock(key, TTL_MS);
    const extended = await lock.extend(TTL_MS);
    return () => extended.unlock();
  },
  Mutex: withSemaphores((key, options) => new semaphores.Mutex(client, key, options)),
  Semaphore: withSemaphores((key, options) => new semaphores.Semaphore(client, key, 2, options)),
  MultiSemaphore: withSemaphores(
    (key, options) => new semaphores.MultiSemaphore(client, key, 5, 2, options),
  ),
  RedlockMutex: withSemaphores(
    (key, options) => new semaphores.RedlockMutex(clients, key, options),
  ),
  RedlockSemaphore: withSemaphores(
    (key, options) => new semaphores.RedlockSemaphore(clients, key, 2, options),
  ),
  RedlockMultiSemaphore: withSemaphores(
    (key, options) => new semaphores.RedlockMultiSemaphore(clients, key, 5, 2, options),
  ),
};

const releases = new Map<DropInKind, () => PromiseLike<unknown>>();

const commands = {
  async acquire(kind: DropInKind, attempts: number): Promise<void> {
    releases.set(kind, await kinds[kind](kind, attempts));
  },
  async release(kind: DropInKind): Promise<void> {
    await releases.get(kind)!();
  },
};
export type DropInCommands = typeof commands;

serve(commands);
