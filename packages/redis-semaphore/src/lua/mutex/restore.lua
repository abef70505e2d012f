-- Sets the key of a held lock on a server that lacks it.
--
-- KEYS:  the lock.
-- ARGV:  the token of the attempt, the timeout in ms, and the identifier of the holder.
-- Reply: 1, or 0 if the key exists.
local key = KEYS[1]
local timeout, identifier = ARGV[2], ARGV[3]

return redis.call('SET', key, identifier, 'PX', timeout, 'NX') and 1 or 0
