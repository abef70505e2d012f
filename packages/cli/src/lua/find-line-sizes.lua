-- Finds the lines of a semaphore's waiters. There is one for each number of permits that a client has.
--
-- KEYS:  the line for 1 permit, the line for 2 permits, and so on.
-- ARGV:  none.
-- Reply: `sizes`, and after a space each number whose line exists.
local reply = 'sizes'
for size, key in ipairs(KEYS) do
  if type(redis.pcall('GET', key)) == 'string' then reply = reply .. ' ' .. size end
end
return reply
