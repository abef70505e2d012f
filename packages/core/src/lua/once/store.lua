-- Releases the lock of a call of `once`, and stores a record unless a later holder has been here.
--
-- KEYS:  the lock, its fence and the record.
-- ARGV:  the value, and 0. Options: `token`, `record` and `recordTtl` in ms, which are required, and `publish`.
-- Reply: `stored`, or 0.
--- @include arguments
--- @include release-keys
--- @include publish
--- @include result-record
local lock, fenceKey, recordKey = KEYS[1], KEYS[2], KEYS[3]
local value, keepMs = ARGV[1], ARGV[2]
local options = readOptions(ARGV)
local token = tonumber(options.token)

local oldRecord = redis.call('GET', recordKey)
local fence = tonumber(redis.call('GET', fenceKey) or 0)

local _, isFreed = releaseKeys({lock}, value, keepMs)
if isFreed then publishOnChannels(ARGV) end

-- A command that is sent twice finds its own record.
if oldRecord == options.record then return 'stored' end
if fence > token or (oldRecord and readToken(oldRecord) > token) then return 0 end
redis.call('SET', recordKey, options.record, 'PX', options.recordTtl)
return 'stored'
