-- Takes the first free permits of a semaphore: as many as the option `weight` says, or none. Each permit is a lock of its
-- own. Leaves as many free permits as the earlier waiters need. A repeated command finds its own permits, so it never
-- takes more.
--
-- KEYS:  the permits, in the client's order of preference. Then the keys of the options (include/arguments.lua).
-- ARGV:  the value and the TTL in ms. Options: `weight` unless it is 1, fencing, the restart guard, the server
--        check, the line.
-- Reply: `<numbers of the permits in KEYS, joined by _>/<reply of mutex/acquire.lua>`, or 0 if the free permits are left
--        to others. If too few are free: `<hash of all holders>/held <remaining ms> <value>`, of the permit that expires
--        first. With a line, a denial begins with the status of that (include/visit.lua).
--- @include arguments
--- @include acquire-keys
--- @include abstention
--- @include visit
local value, ttl = ARGV[1], ARGV[2]
local options = readOptions(ARGV)
local keys = splitKeys(KEYS, options)
local permits, weight = keys.own, tonumber(options.weight or 1)

-- The hash tells the client whether any holder has changed since its last attempt.
local function describeHolders(taken, holders)
  local first, shortestMs = 1, -1
  for at, key in ipairs(taken) do
    local leftMs = redis.call('PTTL', key)
    if leftMs >= 0 and (shortestMs < 0 or leftMs < shortestMs) then first, shortestMs = at, leftMs end
  end
  return redis.sha1hex(table.concat(holders, ' ')) .. '/held ' .. shortestMs .. ' ' .. holders[first]
end

-- Sets the permits that have these numbers. Returns the reply, and 1 if one of them is taken.
local function setKeysOfPermits(numbers)
  local chosen, fences = {}, keys.fences and {}
  for at, number in ipairs(numbers) do
    chosen[at] = permits[number]
    if fences then fences[at] = keys.fences[number] end
  end
  local reply, taken = acquireKeys(chosen, fences, value, ttl, options, 0)
  local isError = type(reply) == 'table'
  if isError or reply == 0 then return reply end
  return table.concat(numbers, '_') .. '/' .. reply, taken and 1
end

local free = {}

-- Returns the reply, and 1 if the semaphore is taken. Lists the numbers of the free permits in `free`.
local function takePermits(ahead)
  local ours, taken, holders = {}, {}, {}
  for number, key in ipairs(permits) do
    local holder = redis.call('GET', key)
    if not holder then
      free[#free + 1] = number
    elseif holder == value then
      ours[#ours + 1] = number
    else
      taken[#taken + 1] = key
      holders[#taken] = holder
    end
  end
  local missing = weight - #ours
  if #free < missing then return describeHolders(taken, holders), 1 end
  if missing > 0 and #free < ahead + missing then return 0 end

  local numbers = copyRange(ours, 1, math.min(#ours, weight))
  for at = 1, missing do
    numbers[#numbers + 1] = free[at]
  end
  return setKeysOfPermits(numbers)
end

local function acquire(ahead)
  return acquireOrAbstain(keys.marker, options, ahead, takePermits)
end

local visit = readVisit(keys.lines, options)
if not visit.needsLine then return replyWithoutLine(visit, acquire(0)) end

--- @include line
local function acquireBehind(ahead, _, firstAhead)
  local reply, taken = acquire(ahead)
  -- While the first waiter lacks permits, the semaphore is as good as taken, and nobody needs to wake that waiter.
  if reply == 0 and firstAhead and #free < readWeight(firstAhead) then return reply, 1 end
  return reply, taken
end

return acquireInLine(visit, acquireBehind, #permits)
