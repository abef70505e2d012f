-- Reads who was elected.
--
-- KEYS:  the hash of the election.
-- ARGV:  none.
-- Reply: `0 <remaining ms> <now> <term> <id>` (include/counter-election.lua).
--- @include counter-election
local key = KEYS[1]

local now, failure = readTimeUs()
if not now then return failure end
return describeElection(key, '0', now)
