-- Lists the readers that have not expired. Changes nothing.
--
-- KEYS:  the lock and its readers.
-- ARGV:  a separator that no value contains.
-- Reply: `readers`, and after a separator `<remaining ms> <value>` for each of them.
--        If a writer holds the lock: `held <remaining ms> <its value>`.
--- @include readers
local lock, readers = KEYS[1], KEYS[2]
local separator = ARGV[1]

local now, failure = readTimeMs()
if not now then return failure end
local denial, holder = readWriter(lock)
if denial then return denial end
if not holder then return 'readers' end

local parts = {'readers'}
local valuesAndExpiries = redis.call('ZRANGE', readers, 0, -1, 'WITHSCORES')
for at = 1, #valuesAndExpiries, 2 do
  local value, leftMs = valuesAndExpiries[at], tonumber(valuesAndExpiries[at + 1]) - now
  if leftMs > 0 then parts[#parts + 1] = string.format('%.0f ', leftMs) .. value end
end
return table.concat(parts, separator)
