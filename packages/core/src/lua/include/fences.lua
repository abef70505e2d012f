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

-- Raises the fences to the token. Their TTL may become shorter only together with a larger token, which needs no longer
-- one.
local function raiseFences(fences, token, ttl)
  for _, key in ipairs(fences) do
    if tonumber(redis.call('GET', key) or 0) < tonumber(token) then
      redis.call('SET', key, token, 'PX', ttl)
    elseif redis.call('PTTL', key) < tonumber(ttl) then
      redis.call('PEXPIRE', key, ttl)
    end
  end
end
