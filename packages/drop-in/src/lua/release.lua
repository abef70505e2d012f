-- Deletes the keys that contain the lock's value.
--
-- KEYS:  the resources.
-- ARGV:  the value of the lock.
-- Reply: 1 if all keys had it, otherwise 0.
local value = ARGV[1]

local deleted = 0
for _, key in ipairs(KEYS) do
  if redis.call('GET', key) == value then deleted = deleted + redis.call('DEL', key) end
end
return deleted == #KEYS and 1 or 0
