import {
  type Command,
  Election,
  ReadWriteLock,
  Redlock,
  type RedlockOptions,
  Semaphore,
} from "@redlatch/core";
import { type ServerPool, startServers } from "@redlatch/test-servers";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { findScriptKind, SCRIPTS } from "../../../../../packages/core/test/scripts.ts";
import { connect } from "../harness/ioredis.ts";
import { LOCKS } from "./locks.ts";

let pool: ServerPool;
beforeAll(async () => {
  pool = await startServers(3);
});
beforeEach(() => onAll("FLUSHALL"));
afterAll(() => pool?.stop());

const onAll = (...command: [string, ...string[]]) =>
  Promise.all(pool.servers.map((server) => server.command(...command)));

/** A process whose commands pass through `change`. */
function open(options: RedlockOptions = {}, change = (command: Command) => command, count = 3) {
  const clients = pool.servers.slice(0, count).map(({ url, name }) => connect(url, name));
  const redlock = new Redlock(
    clients.map(({ node }) => ({
      name: node.name,
      ordered: true,
      send: (command, sendOptions) => node.send(change(command), sendOptions),
    })),
    { ttlMs: 60_000, nodeTimeoutMs: 10_000, waitMs: 0, ...options },
  );
  onTestFinished(async () => {
    await redlock.close({ graceMs: 0 });
    for (const client of clients) client.close();
  });
  return redlock;
}

it.each(Object.entries(LOCKS))(
  "a %s that a node has refused sends it no undo",
  async (_, create) => {
    const holder = create(open({}, undefined, 1), "job");
    await holder.fill?.();
    await holder.oppose();
    const sent = new Set();
    const note = (command: Command) => {
      sent.add(findScriptKind(command));
      return command;
    };
    const redlock = open({ onNodeListMismatch: "ignore" }, note, 1);
    await expect(create(redlock, "job").acquire()).rejects.toMatchObject({ code: "RESOURCE_HELD" });
    await redlock.close();
    expect([...sent]).toEqual(["acquire"]);
  },
);

describe("on a server whose scripts are not atomic, a rival takes a key just before SET NX", () => {
  const INTERFERE = `local real = redis
    local redis = setmetatable({call = function(name, key, ...)
      if name == 'SET' and key:find('^lock:.*taken') then real.call('SET', key, 'rival', 'PX', 60000) end
      if key then return real.call(name, key, ...) end
      return real.call(name)
    end}, {__index = real})
  `;
  function interfere(command: Command): Command {
    const script = SCRIPTS.find(({ sha }) => sha === command[1]);
    return script ? ["EVAL", INTERFERE + script.lua, ...command.slice(2)] : command;
  }

  it.each([false, true])("no lease is granted and no key stays (fencing: %s)", async (fencing) => {
    const redlock = open({ fencing }, interfere, 1);
    expect(await redlock.tryAcquire("taken")).toBeNull();
    expect(await redlock.tryAcquire(["free", "later taken"])).toBeNull();
    expect(await new Semaphore(redlock, "taken", 1).tryAcquire()).toBeNull();
    expect(await pool.servers[0]!.command("MGET", "lock:free", "lock:later taken")).toEqual([
      null,
      "rival",
    ]);
  });
});

it.each([0, 499, 999])("one call finds permit %i, the last free one of 1,000", async (free) => {
  await onAll(
    "MSET",
    ...Array.from({ length: 1_000 }, (_, index) => [`lock:{job}#${index}`, "rival"]).flat(),
  );
  await onAll("DEL", `lock:{job}#${free}`);
  expect((await new Semaphore(open(), "job", 1_000).acquire()).resources).toEqual([
    `{job}#${free}`,
  ]);
  expect(await new Semaphore(open(), "job", 1_000).tryAcquire()).toBeNull();
});

it("the semaphores a and {a} are the same", async () => {
  await new Semaphore(open(), "a", 1).acquire();
  expect(await new Semaphore(open(), "{a}", 1).tryAcquire()).toBeNull();
});

it("names and owners may have 65,536 characters, and errors stay short", async () => {
  const [ours, theirs] = [open(), open()];
  const [longest, tooLong] = ["x".repeat(65_536), "x".repeat(65_537)];
  await ours.acquire(longest, { owner: longest });
  const refusal = await theirs.acquire(longest).catch((error) => error);
  expect(refusal.code).toBe("RESOURCE_HELD");
  expect(refusal.message.length).toBeLessThan(1_000);
  for (const call of [
    () => ours.acquire(tooLong),
    () => ours.acquire(["a", tooLong]),
    () => ours.acquire("a", { owner: tooLong }),
    () => ours.inspect(tooLong),
    () => ours.forceRelease(tooLong),
    () => new Semaphore(ours, tooLong, 2),
    () => new ReadWriteLock(ours, tooLong),
    () => new Election(ours, tooLong),
    () => new Election(ours, "a", { candidateId: tooLong }),
  ])
    await expect(async () => await call()).rejects.toThrow(/at most 65536 characters, got 65537$/);
});

it.each(["readers-1bd48:z", "waiting-a5bc8:z", "fence-4b6a:z", "term-0lqh:z", "z:line{z}"])(
  "without a keyPrefix, no kind of lock on z changes a held lock named %s",
  async (name) => {
    const openBare = () => open({ keyPrefix: "", ttlMs: 10_000, waitMs: 50 }, undefined, 1);
    const lease = await openBare().acquire(name, { ttlMs: 600_000, owner: "worker 7" });
    const [ours, theirs] = [openBare(), openBare()];
    // A kind that needs the key fails.
    for (const create of Object.values(LOCKS)) {
      const held = await create(ours, "z")
        .acquire()
        .catch(() => undefined);
      const rival = await create(theirs, "z")
        .oppose()
        .catch(() => undefined);
      await create(theirs, "z").inspect();
      await held?.extend();
      await Promise.all([held?.release(), rival?.release()]);
    }
    await new Election(ours, "z").run(() => {}, { once: true, signal: AbortSignal.timeout(500) });
    await Promise.all([ours.close(), theirs.close()]);
    expect(await pool.servers[0]!.command("PTTL", name)).toBeGreaterThan(300_000);
    expect(await lease.release()).toBe("released");
  },
);
