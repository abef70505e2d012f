-- Reads which run of which server this is, and whether it is about to evict keys.
--
-- KEYS:  optionally any key, by which a proxy chooses its server.
-- ARGV:  none.
-- Reply: the sections `server`, `replication` and `persistence` of INFO, or '' if the server refuses INFO. If the server
--        may evict, the fields `eviction_risk` (include/eviction.lua) and `maxmemory_policy` follow.
--- @include eviction
local server = redis.pcall('INFO', 'server')
if type(server) ~= 'string' then return '' end

local function readSection(name)
  local section = redis.pcall('INFO', name)
  return type(section) == 'string' and section or ''
end

local info = server .. readSection('replication') .. readSection('persistence')
-- A replica says nothing about the master that will grant the locks.
if info:find('\nrole:slave', 1, true) then
  return redis.error_reply("READONLY You can't write against a read only replica.")
end

local risk, policy = readEvictionRisk()
if not policy then return info end
return info .. '\neviction_risk:' .. risk .. '\nmaxmemory_policy:' .. policy
