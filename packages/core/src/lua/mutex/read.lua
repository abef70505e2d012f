-- Reads who holds the keys. Changes nothing.
--
-- KEYS:  the key of each resource, sorted. Then the keys of the options (include/arguments.lua).
-- ARGV:  our value, and 0. Options: fencing, and `lines` to count the waiters.
-- Reply: `held <remaining ms> <value>` of another holder, or with our value and the shortest TTL if all keys are ours.
--        Otherwise ''. If there is a line, the reply begins with the status of that (include/visit.lua).
--- @include arguments
--- @include holder
--- @include visit
local value = ARGV[1]
local options = readOptions(ARGV)
local keys = splitKeys(KEYS, options)

-- Returns the reply, and the number of the key that another client holds.
local function readHolder()
  local ours, denial, taken = findHolder(keys.own, value)
  if denial then return denial, taken end
  if ours < #keys.own then return '' end

  local shortestMs = math.huge
  for _, key in ipairs(keys.own) do
    shortestMs = math.min(shortestMs, redis.call('PTTL', key))
  end
  return 'held ' .. shortestMs .. ' ' .. value
end

local reply, taken = readHolder()
local visit = readVisit(keys.lines, options)
if not visit.needsLine then return reply end

--- @include line
return inspectLine(visit, reply, taken)
