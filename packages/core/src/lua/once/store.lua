-- Releases the lock of a call of `once`, and stores a record unless a later holder has been here.
--
-- KEYS:  the lock, its fence and the record. Optionally the key of a tombstone, which stands in for a record that a
--        shorter-lived one has replaced.
-- ARGV:  the value, and 0. Options: `token`, `record` and `recordTtl` in ms, which are required, and `publish`. With the
--        key of a tombstone also `firstToken`, the token of the lease under which the result was made. On a
--        single node also `fenceTail`: for how many ms a fence outlives its acquisition at least, and this record.
-- Reply: `stored`, or 0. If the tombstone is the reason, `<its ttl ms> <tombstone>` and a line feed come first.
--- @include arguments
--- @include release-keys
--- @include publish
--- @include result-record
--- @include fences
--- @include time

-- Covers the 10 s by which a token may differ from the node's time, and small steps of its clock.
local CLOCK_MARGIN_MS = 60000

local lock, fenceKey, recordKey, tombstoneKey = KEYS[1], KEYS[2], KEYS[3], KEYS[4]
local value, keepMs = ARGV[1], ARGV[2]
local options = readOptions(ARGV)
local token = tonumber(options.token)

local oldRecord = redis.call('GET', recordKey)
local fence = tonumber(redis.call('GET', fenceKey) or 0)

local ours, isFreed = releaseKeys({lock}, value, keepMs)
if isFreed then publishOnChannels(ARGV) end

-- A command that is sent twice finds its own record.
if oldRecord == options.record then return 'stored' end
if fence > token or (oldRecord and readToken(oldRecord) > token) then return 0 end

-- If neither our lock nor our fence is left, the fence of a later holder may have expired, too. That takes `fenceTail`.
if options.fenceTail and ours == 0 and fence < token then
  local time, failure = readTime()
  if not time then return failure end
  local ageMs = time[1] * 1000 - token / 1000
  if ageMs > tonumber(options.fenceTail) - CLOCK_MARGIN_MS then return 0 end
end

-- A record is newer than the tombstone, and the client has read it. So the tombstone counts only if there is none.
if tombstoneKey and not oldRecord then
  local tombstone = readRecord(tombstoneKey)
  if tombstone and readToken(tombstone.text) > tonumber(options.firstToken) then return prependRecord(0, tombstone) end
end

if tombstoneKey and oldRecord then
  local leftMs = redis.call('PTTL', recordKey)
  if leftMs > tonumber(options.recordTtl) then
    local ttl = string.format('%.0f', math.max(leftMs, redis.call('PTTL', tombstoneKey)))
    redis.call('SET', tombstoneKey, string.format('%.0f 0 ', readToken(oldRecord)), 'PX', ttl)
  end
end

redis.call('SET', recordKey, options.record, 'PX', options.recordTtl)
if options.fenceTail then
  setFenceKeepingTtl(fenceKey, options.token, tonumber(options.recordTtl) + tonumber(options.fenceTail))
end
return 'stored'
