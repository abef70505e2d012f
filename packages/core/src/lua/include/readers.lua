-- The key of a read-write lock contains a writer's value, or `shared` while there are readers. Beside it is a sorted
-- set of the readers' values, with the time at which each one expires by the node's clock, in ms. Both keys expire with
-- the last reader.

--- @include time

--- @export
local SHARED = 'shared'

-- Returns the node's time in ms, or nil and the error to reply with.
local function readTimeMs()
  local time, failure = readTime()
  if not time then return nil, failure end
  return time[1] * 1000 + math.floor(time[2] / 1000)
end

-- Returns `held <remaining ms> <value>` if a writer holds the lock. Otherwise returns nil, and the key's value if any.
local function readWriter(lock)
  local holder = redis.call('GET', lock)
  if holder and holder ~= SHARED then return 'held ' .. redis.call('PTTL', lock) .. ' ' .. holder end
  return nil, holder
end

-- Returns the denial of `readWriter`, if there is one. Otherwise removes the readers that have expired. If the lock's
-- key is gone, all of them have.
local function findWriter(lock, readers, now)
  local denial, holder = readWriter(lock)
  if denial then return denial end
  redis.call('ZREMRANGEBYSCORE', readers, '-inf', holder and now or '+inf')
  return nil
end

-- Adds a member to a sorted set, or changes its expiry.
local function setExpiry(set, member, expiresAt)
  redis.call('ZADD', set, string.format('%.0f', expiresAt), member)
end

-- Returns for how many ms the last member of a sorted set lives, as a string, or nil if the set is empty.
local function readLongestTtl(set, now)
  local last = redis.call('ZRANGE', set, -1, -1, 'WITHSCORES')[2]
  return last and string.format('%.0f', last - now)
end

-- Lets both keys live as long as the last reader. Returns true if there is none, so that the lock is free.
local function expireWithLastReader(lock, readers, now)
  local ttl = readLongestTtl(readers, now)
  if not ttl then
    redis.call('DEL', lock)
    return true
  end
  redis.call('SET', lock, SHARED, 'PX', ttl)
  redis.call('PEXPIRE', readers, ttl)
  return false
end
