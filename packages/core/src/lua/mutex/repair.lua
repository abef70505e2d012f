-- Sets the keys of a lease on a node that lacks them. The lease is valid already, so neither the line nor the restart
-- guard applies, and its fencing token is not a proposal: it raises all smaller fences.
--
-- KEYS:  the key of each resource, sorted. With fencing, then their fences.
-- ARGV:  the value and the TTL in ms. Options: fencing.
-- Reply: 1, `again` if we had the keys already, `held <remaining ms> <value>`, or 0.
--- @include arguments
--- @include set-keys
--- @include fences
local value, ttl = ARGV[1], ARGV[2]
local options = readOptions(ARGV)
local keys = splitKeys(KEYS, options)

-- A fence with other data has to fail the script before a key is set, because Redis does not roll back.
if options.fence then readLargestFence(keys.fences) end

local reply, taken = setKeys(keys.own, value, ttl, 0)
local isOurs = not taken and reply ~= 0
if isOurs and options.fence then raiseFences(keys.fences, options.fence, options.fenceTtl) end
return reply
