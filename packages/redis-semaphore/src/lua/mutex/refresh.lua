-- Renews the timeout of our lock. The first refresh replaces the token of the attempt by the identifier.
--
-- KEYS:  the lock.
-- ARGV:  the token of the attempt, the timeout in ms, and the identifier of the holder.
-- Reply: 1, or 0 if the lock is not ours.
local key = KEYS[1]
local token, timeout, identifier = ARGV[1], ARGV[2], ARGV[3]

local holder = redis.call('GET', key)
-- A server without memory refuses SET, but not PEXPIRE.
if holder == identifier then return redis.call('PEXPIRE', key, timeout) end
if holder ~= token then return 0 end
redis.call('SET', key, identifier, 'PX', timeout)
return 1
