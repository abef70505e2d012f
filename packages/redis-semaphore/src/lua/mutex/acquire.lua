-- Sets the key to the token of an attempt, if it is free.
--
-- KEYS:  the lock.
-- ARGV:  the token of the attempt, the timeout in ms, and the identifier of the holder. The token may be the identifier.
-- Reply: 1, `again` if the key has this token already, or `held -1 <value>`.
local key = KEYS[1]
local token, timeout = ARGV[1], ARGV[2]

if redis.call('SET', key, token, 'PX', timeout, 'NX') then return 1 end
local holder = redis.call('GET', key)
if holder ~= token then return 'held -1 ' .. holder end
-- The driver has sent this command twice, or the key is left over from an earlier lock with this identifier.
redis.call('PEXPIRE', key, timeout)
return 'again'
