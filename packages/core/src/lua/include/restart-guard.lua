-- A node that has restarted may have forgotten locks that it granted. With the restart guard, each node therefore has a
-- marker without a TTL: `<setup><server id>`, followed by a space and the time of its creation while the node is in
-- quarantine. If the marker is missing, too new or that of another server, the node abstains from new locks.
--
-- Options: `guard` is the setup, which is `<maxTtlMs>:` or `<maxTtlMs>-durable:`. `quarantine` is its length in ms.

-- The shortest quarantine with fencing. An old token may have been 10 s ahead of the clock, and a new one may be 10 s
-- behind. The other 10 s are for differences between the nodes' clocks.
--- @export
local FENCES_LOST_MS = 30000

-- The word in the setup of a node that persists every write.
--- @export
local DURABLE = 'durable'

-- What the error of a node that abstains begins with.
--- @export
local UNGUARDED = 'UNGUARDED '

local ID_FIELD = 'master_replid:'
local ID_LENGTH = 40

-- Returns the replication ID of a master, or `unknown`. A server gets a new one at each start and at each promotion.
-- Its run ID would take three times as long to read, and say nothing more.
local function readServerId()
  local info = redis.pcall('INFO', 'replication')
  if type(info) ~= 'string' or not info:find('role:master', 1, true) then return 'unknown' end
  local _, fieldEnd = info:find(ID_FIELD, 1, true)
  return fieldEnd and info:sub(fieldEnd + 1, fieldEnd + ID_LENGTH) or 'unknown'
end

-- Compares the marker with what it has to be on this server. Returns:
--
--   stored     what the marker contains, or ''
--   expected   what it contains after the quarantine
--   serverId   `durable` if the marker of a durable node is in order, because the ID is not read then
--   ageMs      for how long the quarantine has lasted: math.huge if it has ended, and -1 if it has not begun
--   nowMs      the node's time, unless the quarantine has ended
local function readMarker(key, setup)
  local stored = redis.call('GET', key) or ''
  local marker = {stored = stored, expected = setup, serverId = DURABLE, ageMs = math.huge}
  if stored == setup then return marker end

  marker.serverId = readServerId()
  marker.expected = setup .. marker.serverId
  if stored == marker.expected then return marker end

  if setup:find(DURABLE, 1, true) then marker.expected = setup end
  local time = redis.call('TIME')
  marker.nowMs = time[1] * 1000 + time[2] / 1000
  local prefix = marker.expected .. ' '
  local hasBegun = stored:sub(1, #prefix) == prefix
  marker.ageMs = hasBegun and marker.nowMs - stored:sub(#prefix + 1) or -1
  return marker
end

-- Returns the error `UNGUARDED <server id>` while the node is in quarantine.
local function checkQuarantine(marker, options)
  return marker.ageMs < tonumber(options.quarantine) and redis.error_reply(UNGUARDED .. marker.serverId)
end

-- Removes the time from the marker when not even the quarantine of a client with fencing can last any longer.
local function removeOldTime(key, marker, options)
  if marker.nowMs and marker.ageMs > tonumber(options.quarantine) + FENCES_LOST_MS then
    redis.call('SET', key, marker.expected)
  end
end
