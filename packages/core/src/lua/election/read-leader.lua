-- Reads who holds the lock of an election, and the leader's record.
--
-- KEYS:  the lock and the record.
-- ARGV:  none.
-- Reply: `held <remaining ms> <value>`, a line feed and the record, or '' if the lock is free.
local lock, recordKey = KEYS[1], KEYS[2]

local holder = redis.call('GET', lock)
if not holder then return '' end
local leftMs = redis.call('PTTL', lock)
local record = redis.call('GET', recordKey) or ''
return 'held ' .. leftMs .. ' ' .. holder .. '\n' .. record
