-- Releases our permits, whichever they are, and tells the processes that wait.
--
-- KEYS:  the permits that we have asked for. Then the line, if there is one.
-- ARGV:  the value, and for how many ms the keys stay, or 0 to delete them. Options: `publish`, the line.
-- Reply: 1 if a permit was ours, otherwise 0.
--- @include arguments
--- @include release-keys
--- @include publish
--- @include visit
local value, keepMs = ARGV[1], ARGV[2]
local options = readOptions(ARGV)
local keys = splitKeys(KEYS, options)

local ours, isFreed = releaseKeys(keys.own, value, keepMs)
if isFreed then publishOnChannels(ARGV) end
local reply = ours > 0 and 1 or 0

local visit = readVisit(keys.lines, options)
if not visit.needsLine then return reply end

--- @include line
releaseInLine(visit, reply, isFreed)
return reply
