-- With fencing, each key of a lock has a fence: a key with the largest fencing token that this node has stored.
--
-- Options: `fence` is the token, and `fenceTtl` the TTL of the fences in ms. Tokens are stored as the strings that they
-- came as, because Lua would write 1.76e+15.

-- Returns the largest token in the fences, or 0.
local function readLargestFence(fences)
  local largest = 0
  for _, key in ipairs(fences) do
    local stored = redis.call('GET', key) or 0
    local token = tonumber(stored) or error(key .. ' should hold a fencing token, not ' .. stored)
    largest = math.max(largest, token)
  end
  return largest
end

-- Stores a token in a fence, and keeps its TTL if that is longer. `once` asks for a short TTL, but an earlier holder
-- or record may rely on a long one.
local function setFenceKeepingTtl(key, token, ttl)
  local longerMs = math.max(tonumber(ttl), redis.call('PTTL', key))
  redis.call('SET', key, token, 'PX', string.format('%.0f', longerMs))
end

-- Raises the fences to the token, and their TTL to `ttl`.
local function raiseFences(fences, token, ttl)
  for _, key in ipairs(fences) do
    if tonumber(redis.call('GET', key) or 0) < tonumber(token) then
      setFenceKeepingTtl(key, token, ttl)
    elseif redis.call('PTTL', key) < tonumber(ttl) then
      redis.call('PEXPIRE', key, ttl)
    end
  end
end
