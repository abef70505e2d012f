-- Extends the lock of a call of `once`, and reads its record. The round that stores a fencing token uses this script,
-- and it may reach another majority than the acquisition did.
--
-- KEYS:  the lock, its fence and the record.
-- ARGV:  the value and the TTL in ms. Options: fencing, which is required.
-- Reply: that of mutex/extend.lua. If there is a record, `<its ttl ms> <record>` and a line feed come first.
--- @include arguments
--- @include extend-keys
--- @include result-record
local lock, fence, recordKey = KEYS[1], KEYS[2], KEYS[3]
local value, ttl = ARGV[1], ARGV[2]
local options = readOptions(ARGV)

local record = readRecord(recordKey)
local reply = extendKeys({lock}, {fence}, value, ttl, options)
return prependRecord(reply, record)
