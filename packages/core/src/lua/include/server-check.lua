-- An adapter adds these options to an acquisition while it knows that the server must not grant a lock, or while it
-- waits for the reply of nodes/read-server.lua to find that out. So the server abstains without setting a key, and
-- without another round trip.
--
--   abstains   the node abstains in any case
--   expects    the node abstains unless this list has its `run_id` or `second_repl_offset`, in the form of INFO
--   risk       the node abstains if at least this much is at risk of eviction (eviction.lua)
--   age        the node abstains until its server has surely accepted keys for this many milliseconds
--   notice     the node abstains while this key exists. It is not declared (return-notice.lua)
--- @include eviction

-- After it has loaded its data, a master of a Cluster answers CLUSTERDOWN for this long.
--- @export
local CLUSTER_START_MS = 2000

-- Returns how many milliseconds the server lacks of this age. The uptime counts the changes of the clock's second, so
-- the age counts from the first change. That is the same moment for all clients.
local function readMissingAgeMs(ageMs)
  local info = redis.pcall('INFO', 'server')
  local seconds = type(info) == 'string' and tonumber(readInfoField(info, 'uptime_in_seconds:', '\r') or '')
  -- The uptime is negative if the clock was set back.
  if not seconds or seconds < 0 then return 0 end
  -- The INFO of Redis 6.0 has no time.
  local micros = tonumber(readInfoField(info, 'server_time_usec:', '\r') or redis.pcall('TIME')[2] or '') or 0
  local startMs = info:find('_mode:cluster', 1, true) and CLUSTER_START_MS or 0
  return startMs + ageMs - (seconds - 1) * 1000 - math.floor(micros / 1000) % 1000
end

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
  if abstains then return redis.error_reply('ABSTAINS from new locks') end
  local missingMs = options.age and readMissingAgeMs(tonumber(options.age)) or 0
  if missingMs > 0 then return redis.error_reply(string.format('ABSTAINS for %.0f ms after its start', missingMs)) end
  -- An error is a table, which is no number.
  local noticeMs = options.notice and tonumber(redis.pcall('PTTL', options.notice)) or 0
  return noticeMs > 0 and redis.error_reply('ABSTAINS until holders have returned')
end
