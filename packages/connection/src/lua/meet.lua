-- Two connections run this script to find out whether they have the same keys. If they do, the second one finds the
-- mark of the first, so they can run it concurrently.
--
-- KEYS:  an unused key.
-- ARGV:  the mark of this connection, and its TTL in milliseconds.
-- Reply: 1 if the key had the other connection's mark, otherwise 0.
local key = KEYS[1]
local mark = ARGV[1]
local ttlMs = ARGV[2]

local found = redis.call('GET', key)
if found and found ~= mark then return redis.call('DEL', key) end
redis.call('SET', key, mark, 'PX', ttlMs)
return 0
