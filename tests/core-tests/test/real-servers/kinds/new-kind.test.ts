import { createHash } from "node:crypto";
import { fileURLToPath } from "node:url";
import { startServers } from "@redlatch/test-servers";
import { expect, it, onTestFinished } from "vitest";
import { acquire } from "../../../../../packages/core/src/acquire/acquire.ts";
import { NamedLock } from "../../../../../packages/core/src/api/named-lock.ts";
import { Redlock } from "../../../../../packages/core/src/api/redlock.ts";
import type { BuildCommand, Primitive } from "../../../../../packages/core/src/quorum/primitive.ts";
import { expand, readLuaFiles } from "../../../../../scripts/lua.ts";
import { connect } from "../harness/ioredis.ts";

const FIND_HOLDER = `local key, value, ms = KEYS[1], ARGV[1], ARGV[2]
local holder, leftMs = redis.call('HGET', key, 'holder'), redis.call('PTTL', key)
local held = holder and 'held ' .. leftMs .. ' ' .. holder
`;

const SET_KEY = `${FIND_HOLDER}
local function setKey(ahead)
  if holder == value then return 'again' end
  if holder then return held, 1 end
  if ahead > 0 then return 0 end
  redis.call('HSET', key, 'holder', value)
  return redis.call('PEXPIRE', key, ms)
end`;

const ACQUIRE = `${SET_KEY}
--- @include arguments
--- @include abstention
--- @include line
local options = readOptions(ARGV)
local keys = splitKeys(KEYS, options)
local function acquire(ahead)
  return acquireOrAbstain(keys.marker, options, ahead, setKey)
end
local visit = readVisit(keys.lines, options)
if not visit.needsLine then return replyWithoutLine(visit, acquire(0)) end
return acquireInLine(visit, acquire, 1)`;

const RELEASE = `${FIND_HOLDER}
--- @include arguments
--- @include line
local options = readOptions(ARGV)
local reply = holder == value and redis.call('PEXPIRE', key, ms) or 0
local visit = readVisit(splitKeys(KEYS, options).lines, options)
if visit.needsLine then releaseInLine(visit, reply, reply == 1 and ms == '0') end
return reply`;

const EXTEND = `${FIND_HOLDER}
if holder ~= value then return held or 0 end
return redis.call('PEXPIRE', key, math.max(leftMs, tonumber(ms)))`;

const coreFiles = readLuaFiles(
  fileURLToPath(new URL("../../../../../packages/core/src/lua", import.meta.url)),
);

/** A kind that the core does not know: a lock that keeps its holder in a hash. */
function createHashLock(key: string): Primitive {
  function build(source: string): BuildCommand {
    const lua = expand(new Map([...coreFiles, ["new.lua", source]]), "new.lua");
    const script = { lua, sha: createHash("sha1").update(lua).digest("hex") };
    return (_, { value }, ms) => ({ script, keys: [key], args: [value, String(ms)] });
  }
  return {
    key,
    resources: [key],
    channels: [key],
    queues: [key],
    lines: [key],
    capacity: 1,
    acquire: build(ACQUIRE),
    repair: build(`${SET_KEY}\nreturn setKey(0)`),
    extend: build(EXTEND),
    release: build(RELEASE),
    read: build(`${FIND_HOLDER}return held or ''`),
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
