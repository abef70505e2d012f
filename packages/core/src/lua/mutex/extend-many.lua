-- Extends the keys of many plain locks, each as `mutex/extend.lua` would. A lock that is not ours affects no other.
--
-- KEYS:  the key of each lock.
-- ARGV:  the TTL in ms, and then the value of each lock.
-- Reply: a letter for each lock: `y` if its key is ours and lives for at least the TTL, otherwise `n`.
--- @include extend-keys
local ttl = ARGV[1]
local letters = {}

for number, key in ipairs(KEYS) do
  local reply = extendKeys({ key }, nil, ARGV[number + 1], ttl, {})
  letters[number] = reply == 1 and 'y' or 'n'
end
return table.concat(letters)
