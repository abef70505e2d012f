import {
  extendByOwner,
  once,
  ReadWriteLock,
  Redlock,
  releaseByOwner,
  Semaphore,
  tryAcquireOrExtendByOwner,
} from "@redlatch/core";
import { type RealServer, restServer, startServers } from "@redlatch/test-servers";
import { upstashNode } from "@redlatch/upstash";
import { Redis } from "@upstash/redis";

/** What one database gets. `commands` counts each script and each command inside it. */
export interface Cost {
  readonly requests: number;
  readonly commands: number;
  readonly bytes: number;
}

type Operation = () => Promise<unknown>;

/** The first run loads the scripts, and permits are drawn at random. So the median counts. */
const RUNS = 5;

const nothing = (): void => {};

async function prepareOperations(
  redlock: Redlock,
  server: RealServer,
): Promise<Record<string, Operation>> {
  // An automatic extension would count for whichever operation runs then.
  const lease = await redlock.acquire("ours", { autoExtend: false });
  const take = (resources: string[]): Promise<unknown> =>
    server.command("MSET", ...resources.flatMap((resource) => [`lock:${resource}`, "rival"]));
  const permit = async (name: string, permits: number, taken: number): Promise<Operation> => {
    await take(Array.from({ length: taken }, (_, index) => `{${name}}#${index}`));
    return () => new Semaphore(redlock, name, permits).tryUsing(nothing);
  };
  await take(["theirs"]);
  const keepMs = 600_000;
  await once(redlock, "stored", { keepMs }, nothing);
  const byOwner = { owner: "tab", ttlMs: 600_000 };
  const takeByOwner = (name: string) => tryAcquireOrExtendByOwner(redlock, name, byOwner);
  await takeByOwner("owned");
  const toRelease = Array.from({ length: RUNS }, () => crypto.randomUUID());
  for (const name of toRelease) await takeByOwner(name);
  return {
    "acquire and release a lock": () => redlock.using("free", nothing),
    "the same with `fencing`": () => redlock.using("free", { fencing: true }, nothing),
    "a read lock": () => new ReadWriteLock(redlock, "free").read.using(nothing),
    "a permit of 10, half of them taken": await permit("a", 10, 5),
    "a permit of 1,000, half of them taken": await permit("b", 1_000, 500),
    "an extension": async () => {
      await server.command("EXPIRE", "lock:ours", "30");
      await lease.extend();
    },
    "`tryAcquire` of a held lock": () => redlock.tryAcquire("theirs"),
    "`tryAcquire` of a full semaphore of 100": await permit("c", 100, 100),
    "`tryAcquire` of a full semaphore of 1,000": await permit("d", 1_000, 1_000),
    "a miss of `once`": () => once(redlock, crypto.randomUUID(), { keepMs }, nothing),
    "the same with `wakeUp: false`": () =>
      once(redlock, crypto.randomUUID(), { keepMs, wakeUp: false }, nothing),
    "a hit of `once`": () => once(redlock, "stored", { keepMs }, nothing),
    "`tryAcquireOrExtendByOwner` of a free lock": () => takeByOwner(crypto.randomUUID()),
    "the same if the owner has the lock already": () => takeByOwner("owned"),
    "`extendByOwner`": () => extendByOwner(redlock, "owned", byOwner),
    "`releaseByOwner`": () => releaseByOwner(redlock, toRelease.pop() as string, byOwner),
  };
}

/** Leaves out the commands that only this file sends. */
async function readStatistics(server: RealServer): Promise<Omit<Cost, "requests">> {
  const info = String(await server.command("INFO", "all"));
  const calls = [...info.matchAll(/^cmdstat_(?!info|config|expire)\S+?:calls=(\d+)/gm)];
  return {
    commands: calls.reduce((sum, [, count]) => sum + Number(count), 0),
    bytes: Number(/total_net_input_bytes:(\d+)/.exec(info)?.[1]),
  };
}

/** Runs each operation through the Upstash adapter, and reads its cost from a real server. */
export async function measureCosts(): Promise<Record<string, Cost>> {
  const pool = await startServers(1);
  const [server] = pool.servers as [RealServer];
  const rest = await restServer(server);
  const background: Promise<unknown>[] = [];
  const redlock = new Redlock([upstashNode(new Redis({ url: rest.url, token: rest.token }))], {
    ttlMs: 60_000,
    nodeTimeoutMs: 10_000,
    waitUntil: (promise) => void background.push(promise),
  });
  try {
    const costs: Record<string, Cost> = {};
    for (const [title, operation] of Object.entries(await prepareOperations(redlock, server))) {
      const runs: Cost[] = [];
      while (runs.length < RUNS) {
        await server.command("CONFIG", "RESETSTAT");
        const before = rest.requests;
        await operation();
        await Promise.all(background.splice(0));
        runs.push({ requests: rest.requests - before, ...(await readStatistics(server)) });
      }
      costs[title] = runs.sort((a, b) => a.commands - b.commands)[(RUNS - 1) / 2] as Cost;
    }
    return costs;
  } finally {
    await redlock.close({ graceMs: 0 });
    await rest.stop();
    await pool.stop();
  }
}
