-- Deletes the keys that contain the lock's value.
--
-- KEYS:  the resources.
-- ARGV:  the value of the lock.
-- Reply: `all deleted` if all keys had it, otherwise 0. Not 1, which the core would not pass to `RedlockKeys`.
local value = ARGV[1]

local deleted = 0
for _, key in ipairs(KEYS) do
  if redis.call('GET', key) == value then deleted = deleted + redis.call('DEL', key) end
end
return deleted == #KEYS and 'all deleted' or 0
