-- Deletes the key if it has our token or our identifier, even if another process has set it.
--
-- KEYS:  the lock.
-- ARGV:  the token of the attempt, the timeout in ms, and the identifier of the holder.
-- Reply: 1 if it was deleted, otherwise 0.
local key = KEYS[1]
local token, identifier = ARGV[1], ARGV[3]

local holder = redis.call('GET', key)
if holder ~= token and holder ~= identifier then return 0 end
return redis.call('DEL', key)
