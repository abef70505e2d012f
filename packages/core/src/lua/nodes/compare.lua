-- Shows which nodes are the same server. Each node is asked to set one test key to a value of its own, so nodes that
-- reply with the same value are one server.
--
-- KEYS:  the test key.
-- ARGV:  the value for this node, and the TTL in ms.
-- Reply: `held 0 <the value that the key has now>`.
local key = KEYS[1]
local value, ttl = ARGV[1], ARGV[2]

redis.call('SET', key, value, 'PX', ttl, 'NX')
return 'held 0 ' .. redis.call('GET', key)
