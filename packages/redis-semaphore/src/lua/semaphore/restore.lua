-- Adds the members of a holder on a server that lacks them. It has its permits already, so the limit does not apply.
--
-- KEYS:  the members and their timeouts.
-- ARGV:  the timeout in ms, the limit, and the members of this holder.
-- Reply: 1.
--- @include semaphore
local members, timeouts = KEYS[1], KEYS[2]
local timeoutMs, own = tonumber(ARGV[1]), readOwnMembers(ARGV)

local now = readTimeMs()
removeExpired(members, timeouts, now, timeoutMs)
storeMembers(members, timeouts, own, now, timeoutMs)
return 1
