-- Finds out why a node abstains under the restart guard, and may start or end its quarantine.
--
-- KEYS:  only the marker, so that a proxy which spreads keys over servers sends the script to the marker's server.
-- ARGV:  the guard's setup, the length of the quarantine in ms, and an action: `begin` starts the quarantine if it is
--        due, `trust` ends it, and `look` writes nothing.
-- Reply: `<server id> <remaining ms of the quarantine>`, or what is wrong: `unknown` on a replica, `unreadable` if
--        any other server shows no ID, `spread` on a Cluster, `evicting`, or `other <marker>` if the marker has another
--        setup. `look` adds ` pending` to a quarantine that has not begun.
--- @include restart-guard
local markerKey = KEYS[1]
local setup, quarantineMs, action = ARGV[1], tonumber(ARGV[2]), ARGV[3]

local marker = readMarker(markerKey, setup)
if marker.serverId == 'unknown' then
  -- A replica gets an ID when it is promoted. Waiting does not help on any other server.
  local replication = redis.pcall('INFO', 'replication')
  local hasRole = type(replication) == 'string' and replication:find('role:', 1, true)
  local isReplica = hasRole and not replication:find('role:master', 1, true)
  return isReplica and 'unknown' or 'unreadable'
end

local info = redis.call('INFO')
if info:find('cluster_enabled:1', 1, true) then return 'spread' end
local hasMemoryLimit = not info:find('maxmemory:0\r', 1, true)
if hasMemoryLimit and not info:find('noeviction', 1, true) then return 'evicting' end

if action == 'trust' then
  redis.call('SET', markerKey, marker.expected)
  return marker.serverId .. ' 0'
end
if marker.stored ~= '' and marker.stored:sub(1, #setup) ~= setup then return 'other ' .. marker.stored end

local ageMs = marker.ageMs
if ageMs < 0 then
  if action == 'look' then return string.format('%s %.0f pending', marker.serverId, quarantineMs) end
  redis.call('SET', markerKey, string.format('%s %.0f', marker.expected, marker.nowMs))
  ageMs = 0
end
return marker.serverId .. ' ' .. math.ceil(math.max(0, quarantineMs - ageMs))
