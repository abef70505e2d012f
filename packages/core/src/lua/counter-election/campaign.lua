-- Increments the count. The candidate that counts 1 is elected for one term. It is renewed for another one if the hash
-- still has its ID and the count has grown since its last renewal. If the count has not grown, a replica with older
-- data was promoted.
--
-- KEYS:  the hash of the election.
-- ARGV:  the candidate's ID, the last count with which it was elected or renewed or 0, and the term in ms.
-- Reply: `<own count> <remaining ms> <now> <term> <id>` (include/counter-election.lua).
--- @include counter-election
local key = KEYS[1]
local id, lastCount, termMs = ARGV[1], ARGV[2], ARGV[3]
local isRenewal = lastCount ~= '0'

-- Counts have 64 bits and stay strings, because Lua's numbers are exact only up to 2^53. After the largest count
-- HINCRBY fails, also for the leader, so the key expires and the count starts again.
local function hasGrown(count)
  return #count > #lastCount or (#count == #lastCount and count > lastCount)
end

local now, failure = readTimeUs()
if not now then return failure end

-- A renewal does not create the hash, because it may be executed after the resignation.
if isRenewal and not redis.call('HGET', key, 'n') then return describeElection(key, '0', now) end

-- The reply of HINCRBY would be a number.
redis.call('HINCRBY', key, 'n', 1)
local count = redis.call('HGET', key, 'n')
local isElected = count == '1'
if isElected then redis.call('HSET', key, 'id', id, 'term', now) end
local leads = isElected or (isRenewal and hasGrown(count) and redis.call('HGET', key, 'id') == id)

-- Only the leader sets the expiry, unless the key has none, which would block the election forever. That happens after
-- PERSIST, or if a user may increment keys but not expire them.
if leads or redis.call('PTTL', key) < 0 then redis.call('PEXPIRE', key, termMs) end
return describeElection(key, leads and count or '0', now)
