import { setTimeout as sleep } from "node:timers/promises";
import { outcome, pollUntil, type RealServer } from "@redlatch/test-servers";
import type { Redis } from "ioredis";
import type { LockOptions } from "original";
import { describe, expect, it } from "vitest";
import { Chance } from "../../testing/src/simulator/random.ts";
import { type Competition, compete } from "./competition.ts";
import { type AnyLock, redlatch } from "./libraries.ts";
import { useServers } from "./servers.ts";

const { Mutex, Semaphore, MultiSemaphore, RedlockMutex, RedlockSemaphore, RedlockMultiSemaphore } =
  redlatch;
const servers = useServers();

/** Nobody may wait longer, however busy the machine is. */
const PATIENT: LockOptions = { acquireTimeout: 30_000 };

interface Case {
  readonly name: string;
  readonly limit: number;
  readonly create: (options: LockOptions) => AnyLock;
}

const first = () => servers.clients[0] as Redis;
const onOneServer: readonly Case[] = [
  {
    name: "Semaphore",
    limit: 3,
    create: (options) => new Semaphore(first(), "a", 3, options),
  },
  {
    name: "MultiSemaphore",
    limit: 2,
    create: (options) => new MultiSemaphore(first(), "a", 5, 2, options),
  },
];
const onThreeServers: readonly Case[] = [
  {
    name: "RedlockMutex",
    limit: 1,
    create: (options) => new RedlockMutex(servers.clients, "a", options),
  },
  {
    name: "RedlockSemaphore of one",
    limit: 1,
    create: (options) => new RedlockSemaphore(servers.clients, "a", 1, options),
  },
  {
    name: "RedlockSemaphore of three",
    limit: 3,
    create: (options) => new RedlockSemaphore(servers.clients, "a", 3, options),
  },
  {
    name: "RedlockMultiSemaphore",
    limit: 2,
    create: (options) => new RedlockMultiSemaphore(servers.clients, "a", 5, 2, options),
  },
];

/** Takes all places at the same time. In a competition, that depends on the machine. */
async function fill({ limit, create }: Case): Promise<void> {
  const holders = Array.from({ length: limit }, () => create(PATIENT));
  await Promise.all(holders.map((holder) => holder.acquire()));
  await Promise.all(holders.map((holder) => holder.release()));
}

/** Checks the limit and the turns. */
function expectTurns({ mostHolders, turns }: Competition, limit: number, rounds: number): void {
  expect(mostHolders).toBeLessThanOrEqual(limit);
  expect(turns).toEqual(turns.map(() => rounds));
}

const nothingIsLeft = () =>
  pollUntil(
    "all keys are gone",
    async () => {
      const keys = await Promise.all(
        servers.pool.servers.map((server) => server.command("KEYS", "*")),
      );
      return keys.flat().length === 0;
    },
    { timeoutMs: 20_000 },
  );

describe.each([...onOneServer, ...onThreeServers])("$name", ({ limit, create }) => {
  it("gives every competitor its turn and never exceeds the limit", async () => {
    const result = await compete(10, 4, (onLockLost) => create({ ...PATIENT, onLockLost }));
    expectTurns(result, limit, 4);
    await nothingIsLeft();
  });

  it("is free again after the holder's own lockTimeout if the holder dies", async () => {
    const startMs = performance.now();
    // On a busy machine the first of them may be lost before the last one is acquired.
    const options = { lockTimeout: 1_000, onLockLost: () => {} };
    const crashed = Array.from({ length: limit }, () => create(options));
    for (const lock of crashed) await lock.acquire();
    for (const lock of crashed) lock.stopRefresh();
    await create({ lockTimeout: 60_000 }).acquire();
    const tookMs = performance.now() - startMs;
    expect(tookMs).toBeGreaterThan(900);
    expect(tookMs).toBeLessThan(8_000);
  });
});

it("an attempt that a server answers too late does not harm the next one", async () => {
  const [server] = servers.pool.servers as [RealServer];
  const options = { lockTimeout: 4_000, acquireTimeout: 1_000 };
  const locks = [new Mutex(first(), "a", options), new Semaphore(first(), "a", 1, options)];
  await server.hang();
  const attempts = await Promise.all(locks.map((lock) => outcome(lock.tryAcquire(), 20_000)));
  for (const attempt of attempts) expect(attempt).toBeInstanceOf(Error);
  await server.resume();
  for (const lock of locks) await pollUntil("acquired", () => lock.tryAcquire());
  for (let second = 0; second < 5; second++) {
    await sleep(1_000);
    expect(await first().exists("mutex:a", "semaphore:a")).toBe(2);
  }
  expect(locks.map((lock) => lock.isAcquired)).toEqual([true, true]);
});

describe.each(onThreeServers)("$name", ({ name, limit, create }) => {
  it("goes on while one of three servers is down", async () => {
    const server = servers.pool.servers[1] as RealServer;
    const competition = compete(6, 10, (onLockLost) => create({ ...PATIENT, onLockLost }));
    await sleep(30);
    await server.kill();
    expectTurns(await competition, limit, 10);
    await fill({ name, limit, create });
    await server.restart();
    await nothingIsLeft();
  });

  it("goes on while one of three servers hangs, and when it executes old commands", async () => {
    const server = servers.pool.servers[1] as RealServer;
    const competition = compete(6, 20, (onLockLost) => create({ ...PATIENT, onLockLost }));
    await sleep(30);
    await server.hang();
    await sleep(300);
    await server.resume();
    expectTurns(await competition, limit, 20);
    await fill({ name, limit, create });
    await nothingIsLeft();
  });

  it("gives a free place to one of two that arrive at the same time, although a server is down", async () => {
    servers.clients[2]?.disconnect();
    for (let holder = 1; holder < limit; holder++) await create({}).acquire();
    const startMs = performance.now();
    const { mostHolders, turns } = await compete(2, 20, () => create(PATIENT));
    expect({ mostHolders, turns }).toEqual({ mostHolders: 1, turns: [20, 20] });
    expect(performance.now() - startMs).toBeLessThan(20_000);
  });

  it("does not wait for what only one server has", async () => {
    const members = Array.from({ length: 5 }, (_, index) => [Date.now(), `left ${index}`]).flat();
    await first().zadd("semaphore:a", ...members);
    await first().set("mutex:a", "left");
    const options = { ...PATIENT, lockTimeout: 60_000 };
    const result = await compete(6, 4, () => create(options));
    expectTurns(result, limit, 4);
  });

  it("keeps its limit while replies are late, and commands or replies get lost", async () => {
    servers.clients = servers.clients.map(unreliable);
    const options = { ...PATIENT, lockTimeout: 1_000 };
    const result = await compete(6, 10, (onLockLost) => create({ ...options, onLockLost }));
    expectTurns(result, limit, 10);
    await nothingIsLeft();
  });
});

/** A client whose commands and replies take up to 10 ms longer. One of 50 commands and one of 50 replies get lost. */
function unreliable(client: Redis, seed: number): Redis {
  const chance = new Chance(seed);
  const transfer = async () => {
    await sleep(chance.uniform() * 10);
    if (chance.uniform() < 0.02) throw new Error("connection lost");
  };
  const send =
    (method: "eval" | "evalsha") =>
    async (...args: Parameters<Redis["evalsha"]>) => {
      await transfer();
      const reply = await client[method](...args);
      await transfer();
      return reply;
    };
  return { eval: send("eval"), evalsha: send("evalsha") } as unknown as Redis;
}
