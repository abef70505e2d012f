-- Lists the members of all holders.
--
-- KEYS:  the members and their timeouts.
-- ARGV:  the timeout in ms, the limit, and the members of this holder.
-- Reply: each member after a null byte.
--- @include semaphore
local members, timeouts = KEYS[1], KEYS[2]
local timeoutMs = tonumber(ARGV[1])

local now = readTimeMs()
removeExpired(members, timeouts, now, timeoutMs)
local all = redis.call('ZRANGE', members, 0, -1)
table.insert(all, 1, '')
return table.concat(all, string.char(0))
