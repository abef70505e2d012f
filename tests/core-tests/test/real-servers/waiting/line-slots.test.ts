import {
  type Lease,
  ReadWriteLock,
  type RedisNode,
  Redlock,
  type RedlockOptions,
  Semaphore,
} from "@redlatch/core";
import { ioredisNode } from "@redlatch/ioredis";
import { type ServerPool, startServers } from "@redlatch/test-servers";
import { Redis } from "ioredis";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";

const PATIENT: RedlockOptions = {
  ttlMs: 60_000,
  waitMs: 60_000,
  nodeTimeoutMs: 10_000,
  onNodeListMismatch: "ignore",
};

/** The part of a name that decides its slot, by the rule of Redis Cluster and the standard policy of Redis Cloud. */
const hashedParts = (name: string) => ({
  cluster: /^[^{]*\{([^}]+)\}/.exec(name)?.[1] ?? name,
  cloud: /^.*\{(.*)\}.*$/.exec(name)?.[1] ?? name,
});

/** How the holder and the waiter acquire each kind of lock. */
const KINDS: Record<string, (redlock: Redlock, isHolder: boolean) => Promise<Lease>> = {
  "a plain name": (redlock) => redlock.acquire("report"),
  "a name with a hash tag": (redlock) => redlock.acquire("{shop}:report"),
  "a name with two hash tags": (redlock) => redlock.acquire("{shop}:{7}:report"),
  "several resources": (redlock) => redlock.acquire(["{shop}:items", "{shop}:total"]),
  "a semaphore": (redlock) => new Semaphore(redlock, "api", 1).acquire(),
  "a semaphore with a hash tag": (redlock) => new Semaphore(redlock, "{shop}:api", 1).acquire(),
  "a read-write lock": (redlock, isHolder) => {
    const { read, write } = new ReadWriteLock(redlock, "data");
    return isHolder ? write.acquire() : read.acquire();
  },
};

let pool: ServerPool;
beforeAll(async () => {
  pool = await startServers(1);
});
afterAll(() => pool?.stop());

/** A process whose user has the documented permissions. Records its commands and subscriptions. */
function startProcess(keyPrefix: string) {
  const client = new Redis(pool.servers[0]!.url, { keyPrefix, username: "locks", password: "pw" });
  const node = ioredisNode(client);
  const commands: (readonly string[])[] = [];
  const channels = new Set<string>();
  const recording: Pick<RedisNode, "send" | "subscribe"> = {
    send(command, options) {
      commands.push(command);
      return node.send(command, options);
    },
    async subscribe(channel, listener) {
      const end = await node.subscribe!(channel, listener);
      channels.add(channel);
      return end;
    },
  };
  const redlock = new Redlock([Object.assign(Object.create(node), recording)], PATIENT);
  onTestFinished(() => redlock.close().finally(() => client.disconnect()));
  return { redlock, commands, channels };
}

async function allowLocks(keyPrefix: string): Promise<void> {
  const keys = ["lock:", "readers-1bd48:", "waiting-a5bc8:"].map((key) => `~${keyPrefix}${key}*`);
  const rules = ["reset", "on", ">pw", "+@all", ...keys, "resetchannels", "&lock:*"];
  await pool.servers[0]!.flush();
  await pool.servers[0]!.command("ACL", "SETUSER", "locks", ...rules);
}

it.each(
  Object.keys(KINDS).flatMap((kind) => ["", "app:", "{app}:"].map((prefix) => [kind, prefix])),
)(
  "the line and the waiters' channels of %s are in the lock's slot with the client's keyPrefix %j",
  async (kind, keyPrefix) => {
    await allowLocks(keyPrefix);
    const acquire = KINDS[kind]!;
    const [holder, waiter] = [startProcess(keyPrefix), startProcess(keyPrefix)];
    const lease = await acquire(holder.redlock, true);
    const turn = acquire(waiter.redlock, false);
    // The first waiter listens to the lock's channel and to its own, which ends in the id of its process.
    await expect.poll(() => waiter.channels.size, { interval: 10 }).toBe(2);
    const ownChannel = [...waiter.channels].find((name) => /:[0-9a-f]{12}$/.test(name))!;
    await lease.release();
    expect(await (await turn).release()).toBe("released");

    const release = waiter.commands.at(-1)!;
    const keys = release.slice(3, 3 + Number(release[2])).map((key) => keyPrefix + key);
    const [lockKey, lineKey] = [keys[0]!, keys.at(-1)!];
    expect(lineKey).toContain(":line");
    expect(hashedParts(lineKey)).toEqual(hashedParts(lockKey));
    expect(hashedParts(ownChannel)).toEqual(hashedParts(lockKey));
    // A release calls the next waiter on a channel that differs only in that id.
    expect(release.slice(3 + keys.length)).toContain(ownChannel.slice(0, -13));
  },
);

it("the line of a name with a hash tag does not block the resource with `:line` behind that name", async () => {
  await allowLocks("");
  const [holder, waiter] = [startProcess("").redlock, startProcess("").redlock];
  const lease = await holder.acquire("{shop}:phone");
  const turn = waiter.using("{shop}:phone", () => {});
  await expect.poll(async () => (await holder.inspect("{shop}:phone")).waiters).toBe(1);
  expect(await holder.tryUsing("{shop}:phone:line", () => {})).toMatchObject({ ran: true });
  await lease.release();
  await turn;
});
