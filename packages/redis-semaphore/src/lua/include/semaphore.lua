-- A semaphore has two sorted sets: `members` with the time of each member's last refresh, in ms since the epoch, and
-- `timeouts` with their timeouts in ms. redis-semaphore knows only the first one, so its members have no timeout of
-- their own. A holder has one member for each of its permits.

-- Returns the members of this holder, which follow the timeout and the limit in ARGV.
local function readOwnMembers(argv)
  local own = {}
  for at = 3, #argv do
    own[#own + 1] = argv[at]
  end
  return own
end

local function readTimeMs()
  local time = redis.call('TIME')
  return time[1] * 1000 + math.floor(time[2] / 1000)
end

local function removeMember(members, timeouts, member)
  redis.call('ZREM', members, member)
  redis.call('ZREM', timeouts, member)
end

-- Removes the members that were not refreshed within their timeout. `defaultMs` applies to those that have none.
local function removeExpired(members, timeouts, now, defaultMs)
  local shortestMs = tonumber(redis.call('ZRANGE', timeouts, 0, 0, 'WITHSCORES')[2] or defaultMs)
  local latest = now - math.min(shortestMs, defaultMs)
  for _, member in ipairs(redis.call('ZRANGEBYSCORE', members, '-inf', latest)) do
    local timeoutMs = redis.call('ZSCORE', timeouts, member) or defaultMs
    if redis.call('ZSCORE', members, member) + timeoutMs <= now then removeMember(members, timeouts, member) end
  end
end

-- When nobody holds the semaphore, removes the timeouts of members that redis-semaphore has removed.
local function deleteIfUnused(members, timeouts)
  if redis.call('ZCARD', members) == 0 then redis.call('DEL', members, timeouts) end
end

-- Adds or refreshes the members of a holder, and lets both keys live at least as long as they do.
local function storeMembers(members, timeouts, own, now, timeoutMs)
  for _, member in ipairs(own) do
    redis.call('ZADD', members, now, member)
    redis.call('ZADD', timeouts, timeoutMs, member)
  end
  for _, key in ipairs({members, timeouts}) do
    if redis.call('PTTL', key) < timeoutMs then redis.call('PEXPIRE', key, string.format('%.0f', timeoutMs)) end
  end
end
