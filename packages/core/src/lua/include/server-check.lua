-- An adapter adds these options to an acquisition while it knows that the server must not grant a lock, or while it
-- waits for the reply of nodes/read-server.lua to find that out. So the server abstains without setting a key, and
-- without another round trip.
--
--   abstains   the node abstains in any case
--   expects    the node abstains unless this list has its `run_id` or `second_repl_offset`, in the form of INFO
--   risk       the node abstains if at least this much is at risk of eviction (eviction.lua)
--- @include eviction

-- Returns the error with which the node abstains, if it has to.
local function checkServer(options)
  local abstains = options.abstains or (options.risk and readEvictionRisk() >= tonumber(options.risk))
  if options.expects and not abstains then
    local function isExpected(section, name)
      local info = redis.pcall('INFO', section)
      local value = type(info) == 'string' and readInfoField(info, '\n' .. name, '\r')
      return value and options.expects:find(name .. value, 1, true)
    end
    abstains = not isExpected('server', 'run_id:') and not isExpected('replication', 'second_repl_offset:')
  end
  return abstains and redis.error_reply('ABSTAINS from new locks')
end
