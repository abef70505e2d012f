-- A server that is nearly full and has a policy that evicts may delete locks and results before they expire.

-- What is at risk on a server. Each level includes the lower ones.
--- @export
local RESULTS_AT_RISK = 1
--- @export
local LOCKS_AT_RISK = 2

local FULL_SHARE = 0.95

-- With this many other keys, LRU and LRM evict older keys than a lock.
local LEAST_CACHE_KEYS = 1000

-- Returns the text between `name` and `ending` in a reply of INFO, and where it ends. Nil if there is none.
local function readInfoField(info, name, ending, from)
  local _, nameEnd = info:find(name, from or 1, true)
  local fieldEnd = nameEnd and info:find(ending, nameEnd, true)
  return fieldEnd and info:sub(nameEnd + 1, fieldEnd - 1), fieldEnd
end

-- Counts the keys of all databases that a policy can evict.
local function countEvictableKeys(policy)
  local info = redis.pcall('INFO', 'keyspace')
  if type(info) ~= 'string' then return math.huge end
  local name = policy:sub(1, 8) == 'allkeys-' and ':keys=' or ',expires='
  local total = 0
  local count, at = readInfoField(info, name, ',')
  while count do
    total = total + count
    count, at = readInfoField(info, name, ',', at)
  end
  return total
end

-- Returns what is at risk, or 0. Also returns the policy if the server may evict.
local function readEvictionRisk()
  local info = redis.pcall('INFO', 'memory')
  if type(info) ~= 'string' then return 0 end
  local function readBytes(name)
    return tonumber(readInfoField(info, '\n' .. name .. ':', '\r') or 0) or 0
  end
  local policy, maxmemory = readInfoField(info, '\nmaxmemory_policy:', '\r'), readBytes('maxmemory')
  if not policy or policy == 'noeviction' or maxmemory == 0 then return 0 end

  -- In Azure Cache for Redis, `maxmemory` includes two reserves that keys cannot use.
  local limit = maxmemory - readBytes('maxmemory_reservation') - readBytes('maxfragmentationmemory_reservation')
  if readBytes('used_memory') - readBytes('mem_not_counted_for_evict') < limit * FULL_SHARE then return 0, policy end

  local order = policy:sub(-3)
  local isCache = (order == 'lru' or order == 'lrm') and countEvictableKeys(policy) >= LEAST_CACHE_KEYS
  return isCache and RESULTS_AT_RISK or LOCKS_AT_RISK, policy
end
