-- Releases the keys that are ours, and tells the processes that wait.
--
-- KEYS:  the key of each resource, sorted. Then the lines, if there are any.
-- ARGV:  the value, and for how many ms the keys stay, or 0 to delete them. Options: `publish`, the line.
-- Reply: 1 if every key was ours, otherwise 0.
--- @include release-keys
--- @include publish
local value, keepMs = ARGV[1], ARGV[2]

-- Returns the reply, and whether a key has become free.
local function release(locks)
  local ours, isFreed = releaseKeys(locks, value, keepMs)
  if isFreed then publishOnChannels(ARGV) end
  return ours == #locks and 1 or 0, isFreed
end

-- The usual command has one key, and so no line. It returns before Lua creates the functions below.
if #KEYS == 1 then return (release(KEYS)) end

--- @include arguments
--- @include visit
local options = readOptions(ARGV)
local keys = splitKeys(KEYS, options)
local reply, isFreed = release(keys.own)

local visit = readVisit(keys.lines, options)
if not visit.needsLine then return reply end

--- @include line
releaseInLine(visit, reply, isFreed)
return reply
