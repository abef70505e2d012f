-- Reads which run of which server this is, and whether it is about to evict keys.
--
-- KEYS:  optionally any key, by which a proxy chooses its server.
-- ARGV:  optionally the `run_id` that the holders know, and then the key, ID and TTL of each return notice that any
--        other run gets (include/return-notice.lua).
-- Reply: the sections `server`, `replication` and `persistence` of INFO, or '' if the server refuses INFO. If the server
--        may evict, the fields `eviction_risk` (include/eviction.lua) and `maxmemory_policy` follow. A replica that
--        cannot grant locks replies with the error READONLY.
--- @include eviction
--- @include return-notice
local knownRun = ARGV[1]

local server = redis.pcall('INFO', 'server')
if type(server) ~= 'string' then return '' end

local function readSection(name)
  local section = redis.pcall('INFO', name)
  return type(section) == 'string' and section or ''
end

local info = server .. readSection('replication') .. readSection('persistence')
local function contains(text)
  return info:find(text, 1, true)
end

-- A replica says nothing about the master that will grant the locks, unless it accepts writes and grants them itself.
-- In a Cluster, it redirects them whatever its setting, and its `master_replid2` would make it look like a new master.
local isWritable = contains('\nslave_read_only:0') and not contains('_mode:cluster')
if contains('\nrole:slave') and not isWritable then
  return redis.error_reply("READONLY You can't write against a read only replica.")
end

if knownRun and not contains('\nrun_id:' .. knownRun) then
  for at = 2, #ARGV, 3 do updateReturnNotice(ARGV[at], ARGV[at + 1], tonumber(ARGV[at + 2])) end
end

local risk, policy = readEvictionRisk()
if not policy then return info end
return info .. '\neviction_risk:' .. risk .. '\nmaxmemory_policy:' .. policy
