-- Gives the keys of a lease another value, if all of them still have the former one. Does not make them live longer.
--
-- KEYS:  the key of each resource, sorted. With fencing, then their fences.
-- ARGV:  the new value, and 0. Options: `former`, which is required, and fencing.
-- Reply: `held <shortest remaining ms> <new value>`, after `again ` if the keys had that value already.
--        A denial is `held <remaining ms> <value>` of another holder, or 0 if a key is missing.
--- @include arguments
--- @include fences
local value = ARGV[1]
local options = readOptions(ARGV)
local keys = splitKeys(KEYS, options)

local shortestMs, hadKeys = math.huge, false
for _, key in ipairs(keys.own) do
  local holder, leftMs = redis.call('GET', key), redis.call('PTTL', key)
  if not holder then return 0 end
  if holder ~= value and holder ~= options.former then return 'held ' .. leftMs .. ' ' .. holder end
  hadKeys = hadKeys or holder == value
  shortestMs = math.min(shortestMs, leftMs)
end

-- If a fence is larger than our token, another client has held the lock since, and a late command has set the keys again.
local isOvertaken = options.fence and readLargestFence(keys.fences) > tonumber(options.fence)
if isOvertaken or shortestMs < 1 then return 0 end

local ms = string.format('%.0f', shortestMs)
for _, key in ipairs(keys.own) do
  -- A full server refuses SET, unless the script has written already.
  redis.call('PEXPIRE', key, ms)
  redis.call('SET', key, value, 'PX', ms)
end
return (hadKeys and 'again ' or '') .. 'held ' .. ms .. ' ' .. value
