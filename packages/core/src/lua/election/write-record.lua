-- Writes a leader's record, if the lock is still the leader's. So a late command cannot replace the record of the next
-- leader.
--
-- KEYS:  the lock and the record.
-- ARGV:  the value of the lock, the record (`<token> <term>`), and its TTL in ms, or 0 to delete it.
-- Reply: 1 if it was written, otherwise 0.
local lock, recordKey = KEYS[1], KEYS[2]
local value, record, ttl = ARGV[1], ARGV[2], ARGV[3]

local function isRecord(text)
  local space = text:find(' ', 1, true)
  return space and tonumber(text:sub(space + 1)) and not text:find(':', 1, true)
end

if redis.call('GET', lock) ~= value then return 0 end

-- Without a `keyPrefix`, the key may contain another lock or the user's data.
local old = redis.call('GET', recordKey)
if old and not isRecord(old) then return 0 end

redis.call('SET', recordKey, record)
redis.call('PEXPIRE', recordKey, ttl)
return 1
