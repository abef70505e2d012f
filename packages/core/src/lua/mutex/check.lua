-- Checks that the keys are still ours. Changes nothing.
--
-- KEYS:  the key of each resource, sorted.
-- ARGV:  the value.
-- Reply: 1 if every key is ours, otherwise 0.
local value = ARGV[1]

for _, key in ipairs(KEYS) do
  if redis.call('GET', key) ~= value then return 0 end
end
return 1
