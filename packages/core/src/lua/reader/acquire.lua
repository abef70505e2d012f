-- Adds a reader, unless a writer holds the lock or has come first.
--
-- KEYS:  the lock, its readers, and its waiting writers (announce-writer.lua). Then the keys of the options
--        (include/arguments.lua).
-- ARGV:  the reader's value and its TTL in ms. Options: the restart guard, the server check, the line.
-- Reply: 1, or `again` if the reader was there already. A denial is `held <remaining ms> <the writer's value>`,
--        `held <remaining ms> waiting` if a writer has announced itself, or 0 if one stands ahead in the line.
--        With a line, a denial begins with the status of that (include/visit.lua).
--- @include arguments
--- @include readers
--- @include abstention
--- @include visit
local lock, readers, waitingWriters = KEYS[1], KEYS[2], KEYS[3]
local value, ttlMs = ARGV[1], tonumber(ARGV[2])
local options = readOptions(ARGV)
local keys = splitKeys(KEYS, options)

-- Returns the reply, and 1 if a writer is in the way.
local function addReader(ahead, hasWriterBehind)
  local now, failure = readTimeMs()
  if not now then return failure end
  local denial = findWriter(lock, readers, now)
  if denial then return denial, 1 end
  if redis.call('ZSCORE', readers, value) then return 'again' end

  -- A writer that stands behind this reader in the line has announced itself, too, but has to wait for it.
  if not hasWriterBehind then
    local announcedMs = redis.call('PTTL', waitingWriters)
    if announcedMs > 0 then return 'held ' .. announcedMs .. ' waiting', 1 end
  end
  if ahead > 0 then return 0 end

  setExpiry(readers, value, now + ttlMs)
  expireWithLastReader(lock, readers, now)
  return 1
end

local function acquire(holdsAhead, hasWriterBehind)
  return acquireOrAbstain(keys.marker, options, holdsAhead, function(ahead)
    return addReader(ahead, hasWriterBehind)
  end)
end

local visit = readVisit(keys.lines, options)
if not visit.needsLine then return replyWithoutLine(visit, acquire(0)) end

--- @include line
return acquireInLine(visit, acquire, 1)
