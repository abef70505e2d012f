-- Finds out why a node abstains under the restart guard, and starts or ends its quarantine.
--
-- KEYS:  only the marker, so that a proxy which spreads keys over servers sends the script to the marker's server.
-- ARGV:  the guard's setup, the length of the quarantine in ms, and `trust` to end the quarantine or ''.
-- Reply: `<server id> <remaining ms of the quarantine>`, or what is wrong: `unknown` on a replica, `unreadable` if
--        any other server shows no ID, `spread` on a Cluster, `evicting`, or `other <marker>` if the marker has another
--        setup.
--- @include restart-guard
local markerKey = KEYS[1]
local setup, quarantineMs, isTrusted = ARGV[1], tonumber(ARGV[2]), ARGV[3] == 'trust'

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

if isTrusted then
  redis.call('SET', markerKey, marker.expected)
  return marker.serverId .. ' 0'
end
if marker.stored ~= '' and marker.stored:sub(1, #setup) ~= setup then return 'other ' .. marker.stored end

local ageMs = marker.ageMs
if ageMs < 0 then
  redis.call('SET', markerKey, string.format('%s %.0f', marker.expected, marker.nowMs))
  ageMs = 0
end
return marker.serverId .. ' ' .. math.ceil(math.max(0, quarantineMs - ageMs))
