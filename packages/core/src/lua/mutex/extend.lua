-- Lets the keys of a lease live for at least the TTL, if all of them are ours. With fencing, also stores the token.
--
-- KEYS:  the key of each resource, sorted. With fencing, then their fences.
-- ARGV:  the value and the TTL in ms. Options: fencing.
-- Reply: 1, `held <remaining ms> <value>` if another client holds a key, or 0 if one is missing.
--- @include arguments
--- @include extend-keys
local value, ttl = ARGV[1], ARGV[2]
local options = readOptions(ARGV)
local keys = splitKeys(KEYS, options)

return extendKeys(keys.own, keys.fences, value, ttl, options)
