-- Ends the term of a leader, and tells the other candidates. Does nothing if the hash has another ID.
--
-- KEYS:  the hash of the election. Its name is also the channel of the candidates.
-- ARGV:  the leader's ID.
-- Reply: `<1 if the hash had this ID, otherwise 0> <remaining ms> <now> <term> <id>` (include/counter-election.lua).
--- @include counter-election
local key = KEYS[1]
local id = ARGV[1]

local now, failure = readTimeUs()
if not now then return failure end

if redis.call('HGET', key, 'id') ~= id then return describeElection(key, '0', now) end
redis.call('DEL', key)
redis.pcall('PUBLISH', key, '')
return describeElection(key, '1', now)
