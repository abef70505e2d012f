-- Renews or removes one Redlock's part of the return notice (include/return-notice.lua).
--
-- KEYS:  the key of the reading that has left the notice, so that a proxy chooses the same server.
-- ARGV:  the key of the notice, the ID, and the TTL in ms or 0.
-- Reply: 1.
--- @include return-notice
local key, id, ttl = ARGV[1], ARGV[2], tonumber(ARGV[3])

updateReturnNotice(key, id, ttl)
return 1
