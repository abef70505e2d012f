-- Returns the node's time as seconds and microseconds. Some services do not allow that: then it returns nil and the
-- error to reply with.
local function readTime()
  local time = redis.pcall('TIME')
  if time.err then return nil, redis.error_reply('NOPERM TIME is not allowed in scripts') end
  return time
end
