-- Adds the members of a holder, if the limit allows it.
--
-- KEYS:  the members and their timeouts.
-- ARGV:  the timeout in ms, the limit, and the members of this holder.
-- Reply: 1, or `held -1 member <the newest member>`, by which the core notices a split vote. The word `member` keeps
--        the core from taking a name that equals ARGV[1] for its own token, which would count as a grant.
--- @include semaphore
local members, timeouts = KEYS[1], KEYS[2]
local timeoutMs, limit, own = tonumber(ARGV[1]), tonumber(ARGV[2]), readOwnMembers(ARGV)

local now = readTimeMs()
removeExpired(members, timeouts, now, timeoutMs)
deleteIfUnused(members, timeouts)
if redis.call('ZCARD', members) + #own > limit then
  local newest = redis.call('ZRANGE', members, -1, -1)[1] or ''
  return 'held -1 member ' .. newest
end
storeMembers(members, timeouts, own, now, timeoutMs)
return 1
