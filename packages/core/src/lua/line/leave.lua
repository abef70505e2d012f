-- Removes a waiter that gives up from the line. If it was the first one, wakes the next. With the action `undo`, puts
-- the waiter into its place instead.
--
-- KEYS:  the lock, by which drivers and proxies route the command. Then the line.
-- ARGV:  '' and 0. Options: the line.
-- Reply: 0.
--- @include arguments
--- @include line
local options = readOptions(ARGV)
local keys = splitKeys(KEYS, options)

local visit = readVisit(keys.lines, options)
local reply, isFreed = 0, false
if visit.needsLine then releaseInLine(visit, reply, isFreed) end
return reply
