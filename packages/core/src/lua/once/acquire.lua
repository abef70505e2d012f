-- Reads the record of a call of `once`, and takes its lock. All callers get the same result, so there is no line.
--
-- KEYS:  the lock, its fence and the record. With the restart guard, then its marker.
-- ARGV:  the value and the TTL in ms. Options: fencing, which is required, the restart guard, the server check, and
--        `grants`, which says when the node may grant the lock: `always`, `without result` or `never`.
-- Reply: that of mutex/acquire.lua, or 0 if `grants` forbids it. If there is a record, `<its ttl ms> <record>` and a
--        line feed come first.
--- @include arguments
--- @include acquire-keys
--- @include abstention
--- @include result-record
local lock, fence, recordKey, marker = KEYS[1], KEYS[2], KEYS[3], KEYS[4]
local value, ttl = ARGV[1], ARGV[2]
local options = readOptions(ARGV)
options.keepsFenceTtl = true

local function readAndTakeLock(ahead)
  local record = readRecord(recordKey)
  local hasResult = record and record.hasResult
  if options.grants == 'never' or (options.grants == 'without result' and hasResult) then
    -- Only the restart guard keeps a node from returning its result. To the server check, the lock counts as taken.
    return prependRecord(0, record), not options.guard
  end
  local reply, taken = acquireKeys({lock}, {fence}, value, ttl, options, ahead)
  return prependRecord(reply, record), taken
end

local reply = acquireOrAbstain(marker, options, 0, readAndTakeLock)
return reply
