-- The return notice says that holders are putting their keys back on a new server, which grants no lock meanwhile
-- (server-check.lua). It contains the ID of each such Redlock, in brackets.
--
-- No script declares its key, because that may be in another slot than the lock's, which would fail the whole script.

-- Adds an ID, and lets the notice live for at least `ttl` ms. A `ttl` of 0 removes the ID. Does nothing if the server
-- refuses the key or the write, because locks work without the notice.
local function updateReturnNotice(key, id, ttl)
  local entry = '[' .. id .. ']'
  local entries = redis.pcall('GET', key) or ''
  if type(entries) ~= 'string' then return end
  local from, to = entries:find(entry, 1, true)
  if from then entries = entries:sub(1, from - 1) .. entries:sub(to + 1) end
  if ttl > 0 then entries = entries .. entry end
  if entries == '' then return redis.pcall('DEL', key) end
  local longestTtl = math.max(ttl, tonumber(redis.pcall('PTTL', key)) or 0, 1)
  return redis.pcall('SET', key, entries, 'PX', string.format('%.0f', longestTtl))
end
