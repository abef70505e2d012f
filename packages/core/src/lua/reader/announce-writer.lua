-- Keeps new readers out for a while, because a writer waits for those inside. The waiting writers are a sorted set like
-- that of the readers, and its key exists as long as one of them waits.
--
-- KEYS:  the lock, by which drivers and proxies route the command, and its waiting writers.
-- ARGV:  the writer's value, and for how many ms it waits, or 0 if it has given up or got the lock.
--        Options: `publish`, for the case that no other writer waits.
-- Reply: 1.
--- @include readers
--- @include publish
local waitingWriters = KEYS[2]
local value, waitMs = ARGV[1], tonumber(ARGV[2])

local now, failure = readTimeMs()
if not now then return failure end

redis.call('ZREMRANGEBYSCORE', waitingWriters, '-inf', now)
if waitMs == 0 then
  redis.call('ZREM', waitingWriters, value)
else
  setExpiry(waitingWriters, value, now + waitMs)
end

local ttl = readLongestTtl(waitingWriters, now)
if ttl then
  redis.call('PEXPIRE', waitingWriters, ttl)
else
  publishOnChannels(ARGV)
end
return 1
