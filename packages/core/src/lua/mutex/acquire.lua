-- Takes a lock on one or several resources, unless another client holds one of them or waits ahead in the line.
--
-- KEYS:  the key of each resource, sorted. Then the keys of the options (include/arguments.lua).
-- ARGV:  the value (`token` or `token:owner`) and the TTL in ms. Options: fencing, the restart guard, the server
--        check, the line.
-- Reply: 1, or `again` if we had the keys already. With fencing also `fence <number>` or `again <number>`.
--        A denial is `held <remaining ms> <value>`, or 0 if the lock is left to an earlier waiter. With a line, it
--        begins with the status of that (include/visit.lua), which says which key is held. Otherwise `held` follows
--        `key <number> ` if there are several resources.
local value, ttl = ARGV[1], ARGV[2]

-- Lua creates each function anew in every run, so the two simplest cases return early.
--
-- The usual command asks for one free lock that nobody waits for.
local hasOnlyLine = #KEYS == 2 and #ARGV == 4 and ARGV[3] == 'lines'
if hasOnlyLine and not redis.pcall('GET', KEYS[2]) and redis.call('SET', KEYS[1], value, 'PX', ttl, 'NX') then
  return 1
end

-- A command without options needs no line.
--- @include set-keys
if #KEYS == 1 and #ARGV == 2 then return (setKeys(KEYS, value, ttl, 0)) end

--- @include arguments
--- @include acquire-keys
--- @include abstention
--- @include visit
local options = readOptions(ARGV)
local keys = splitKeys(KEYS, options)

local function takeLock(ahead)
  local reply, taken = acquireKeys(keys.own, keys.fences, value, ttl, options, ahead)
  if taken and #keys.own > 1 and not keys.lines then reply = 'key ' .. taken .. ' ' .. reply end
  return reply, taken
end

local function acquire(ahead)
  return acquireOrAbstain(keys.marker, options, ahead, takeLock)
end

local visit = readVisit(keys.lines, options)
if not visit.needsLine then return replyWithoutLine(visit, acquire(0)) end

--- @include line
return acquireInLine(visit, acquire, 1)
