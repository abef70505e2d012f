-- Deletes the key if it still has the token of an attempt.
--
-- KEYS:  the lock.
-- ARGV:  the token of the attempt, the timeout in ms, and the identifier of the holder.
-- Reply: 1 if it was deleted, otherwise 0.
local key = KEYS[1]
local token = ARGV[1]

if redis.call('GET', key) ~= token then return 0 end
return redis.call('DEL', key)
