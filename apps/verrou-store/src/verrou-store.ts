import { extendByOwner, type Redlock, releaseByOwner } from "redlatch";

function checkReachable(outcome: string): string {
  if (outcome === "unreachable") throw new Error("Redis is down");
  return outcome;
}

// Callers of one Verrou lock share its owner, so a `delete` could free the lock of a `save` that overlaps it.
const running = new Map<string, Promise<unknown>>();

async function runAlone<T>(id: string, call: () => Promise<T>): Promise<T> {
  while (running.has(id)) await running.get(id)?.catch(() => {});
  const result = call().finally(() => running.delete(id));
  running.set(id, result);
  return result;
}

/**
 * Creates a store that keeps Verrou's locks in Redlatch.
 *
 * @param NotOwned - `E_LOCK_NOT_OWNED` from `@verrou/core`.
 */
export const createStore = (redlock: Redlock, NotOwned: new () => Error) => ({
  async save(key: string, owner: string, ttl: number | null) {
    const id = `${owner} ${key}`;
    // If the other call throws because Redis is down, so does this one.
    while (running.has(id)) if ((await running.get(id)) !== "released") return false;
    const ttlMs = ttl || Number.MAX_SAFE_INTEGER;
    // Verrou expects a refusal even for the lock's current owner, so this is not `tryAcquireOrExtendByOwner`.
    const lease = await runAlone(id, () => redlock.tryAcquire(key, { owner, ttlMs }));
    // Drop the local lease. Otherwise this process still treats the lock as held after `releaseByOwner`.
    lease?.handOver();
    return lease !== null;
  },
  async extend(key: string, owner: string, ttlMs: number) {
    if (!(await extendByOwner(redlock, key, { owner, ttlMs }))) throw new NotOwned();
  },
  async delete(key: string, owner: string) {
    const options = { owner, outageWaitMs: 30_000 };
    const release = () => releaseByOwner(redlock, key, options).then(checkReachable);
    if ((await runAlone(`${owner} ${key}`, release)) !== "released") throw new NotOwned();
  },
  async forceDelete(key: string) {
    checkReachable(await redlock.forceRelease(key));
  },
  exists: async (key: string) => checkReachable((await redlock.inspect(key)).verdict) !== "free",
});
