import { startServers } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { acquire } from "../../../../../packages/core/src/acquire/acquire.ts";
import { NamedLock } from "../../../../../packages/core/src/api/named-lock.ts";
import { Redlock } from "../../../../../packages/core/src/api/redlock.ts";
import type { BuildCall, Primitive } from "../../../../../packages/core/src/quorum/primitive.ts";
import { connect } from "../harness/ioredis.ts";

const FIND_HOLDER = `local held = redis.call('HGET', KEYS[1], 'holder')
local left = redis.call('PTTL', KEYS[1])
if held and held ~= ARGV[1] then
  taken = 1
  return 'held ' .. left .. ' ' .. held
end
`;

/** A kind that the core does not know: a lock that keeps its holder in a hash. */
function createHashLock(key: string): Primitive {
  const build =
    (lua: string): BuildCall =>
    (_, { value }, ms) => ({ lua: FIND_HOLDER + lua, keys: [key], args: [value, String(ms)] });
  const set = build(`if held then return 'again' elseif ahead > 0 then return 0 end
    redis.call('HSET', KEYS[1], 'holder', ARGV[1])
    return redis.call('PEXPIRE', KEYS[1], ARGV[2])`);
  return {
    key,
    resources: [key],
    channels: [key],
    queues: [key],
    lines: [key],
    capacity: 1,
    acquire: set,
    repair: set,
    extend: build("return redis.call('PEXPIRE', KEYS[1], math.max(left, ARGV[2]))"),
    release: build(`freed = held and ARGV[2] == '0'
      return redis.call('PEXPIRE', KEYS[1], ARGV[2])`),
    read: build("return held and 'held ' .. left .. ' ' .. held or ''"),
  };
}

it("a new kind of lock gets quorum, repair, the line and the restart guard from the engine", async () => {
  const { servers, stop } = await startServers(3);
  onTestFinished(stop);
  function open() {
    const clients = servers.map(({ url, name }) => connect(url, name));
    const redlock = new Redlock(
      clients.map(({ node }) => node),
      { ttlMs: 60_000, waitMs: 60_000, nodeTimeoutMs: 10_000, restartGuard: { maxTtlMs: 60_000 } },
    );
    onTestFinished(async () => {
      await redlock.close();
      for (const client of clients) client.close();
    });
    const lock = new NamedLock(redlock, "job", (engine, settings, policy) =>
      acquire(engine, createHashLock("job"), settings, policy),
    );
    return { redlock, lock };
  }
  const [ours, theirs] = [open(), open()];
  const types = (key: string) => Promise.all(servers.map((server) => server.command("TYPE", key)));

  await expect(ours.lock.tryAcquire()).rejects.toThrow(/quarantine/);
  await ours.redlock.trustNodes();
  const lease = await ours.lock.acquire({ owner: "us" });
  await expect.poll(() => types("job")).toEqual(["hash", "hash", "hash"]);
  await expect(theirs.lock.acquire({ waitMs: 0 })).rejects.toMatchObject({ owner: "us" });

  await servers[0]!.command("DEL", "job");
  await expect
    .poll(() => lease.extend().then(() => types("job")))
    .toEqual(["hash", "hash", "hash"]);

  const waiting = theirs.lock.using(() => lease.isHeld());
  await expect.poll(() => types("job:line{job}")).toContain("string");
  expect(await lease.release()).toBe("released");
  expect(await waiting).toBe(false);
  await expect.poll(() => types("job")).toEqual(["none", "none", "none"]);
});
