-- Renews the members of a holder, unless they have expired.
--
-- KEYS:  the members and their timeouts.
-- ARGV:  the timeout in ms, the limit, and the members of this holder.
-- Reply: 1, or 0 if its first member is missing.
--- @include semaphore
local members, timeouts = KEYS[1], KEYS[2]
local timeoutMs, own = tonumber(ARGV[1]), readOwnMembers(ARGV)

local now = readTimeMs()
removeExpired(members, timeouts, now, timeoutMs)
if not redis.call('ZSCORE', members, own[1]) then return 0 end
storeMembers(members, timeouts, own, now, timeoutMs)
return 1
