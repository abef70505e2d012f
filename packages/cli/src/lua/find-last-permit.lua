-- Finds the last permit of a semaphore that somebody holds.
--
-- KEYS:  the permits.
-- ARGV:  none.
-- Reply: its number in KEYS, or 0 if all are free.
for number = #KEYS, 1, -1 do
  if redis.call('GET', KEYS[number]) then return number end
end
return 0
