-- Takes the first free permit of a semaphore. Each permit is a lock of its own. Leaves as many free permits as there
-- are earlier waiters. A repeated command finds its own permit, so it never takes two.
--
-- KEYS:  the permits, in the client's order of preference. Then the keys of the options (include/arguments.lua).
-- ARGV:  the value and the TTL in ms. Options: fencing, the restart guard, the line.
-- Reply: `<number of the permit in KEYS>/<reply of mutex/acquire.lua>`, or 0 if the free permits are left to others.
--        If none is free: `<hash of all holders>/held <remaining ms> <value>`, of the permit that expires first.
--        With a line, a refusal begins with the status of that (include/visit.lua).
--- @include arguments
--- @include acquire-keys
--- @include restart-guard
--- @include visit
local value, ttl = ARGV[1], ARGV[2]
local options = readOptions(ARGV)
local keys = splitKeys(KEYS, options)
local permits = keys.own

-- The hash tells the client whether any holder has changed since its last attempt.
local function describeHolders(holders)
  local first, shortestMs = 1, -1
  for number, key in ipairs(permits) do
    local leftMs = redis.call('PTTL', key)
    if leftMs >= 0 and (shortestMs < 0 or leftMs < shortestMs) then first, shortestMs = number, leftMs end
  end
  return redis.sha1hex(table.concat(holders, ' ')) .. '/held ' .. shortestMs .. ' ' .. holders[first]
end

-- Returns the reply, and 1 if the semaphore is taken.
local function takePermit(ahead)
  local holders, free = {}, {}
  local ours
  for number, key in ipairs(permits) do
    local holder = redis.call('GET', key)
    holders[number] = holder
    if holder == value then ours = number end
    if not holder then free[#free + 1] = number end
  end
  if not ours and #free == 0 then return describeHolders(holders), 1 end
  if not ours and #free <= ahead then return 0 end

  local chosen = ours or free[1]
  local fences = keys.fences and {keys.fences[chosen]}
  local reply, taken = acquireKeys({permits[chosen]}, fences, value, ttl, options, 0)
  local isError = type(reply) == 'table'
  if isError or reply == 0 then return reply end
  return chosen .. '/' .. reply, taken
end

local function acquire(ahead)
  return acquireWithGuard(keys.marker, options, ahead, takePermit)
end

local visit = readVisit(keys.lines, options)
if not visit.needsLine then return replyWithoutLine(visit, acquire(0)) end

--- @include line
return acquireInLine(visit, acquire, #permits)
