-- Finds out whether the server accepts the writes of a script.
--
-- KEYS:  an unused key.
-- ARGV:  none.
-- Reply: 1.
local key = KEYS[1]

redis.call('SET', key, '', 'PX', 1)
return 1
