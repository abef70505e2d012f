-- A node abstains from new locks if the restart guard or the server check says so.
--- @include server-check
--- @include restart-guard

-- Calls `acquire(ahead)` and returns its results: the reply, and the number of the key that is taken.
--
-- A node that abstains leaves all free keys to others. It still names a holder. If there is none, it replies with the
-- error of restart-guard.lua or server-check.lua.
local function acquireOrAbstain(markerKey, options, ahead, acquire)
  local marker = options.guard and readMarker(markerKey, options.guard)
  local abstention = marker and checkQuarantine(marker, options) or checkServer(options)
  local reply, taken = acquire(abstention and math.huge or ahead)
  if abstention and not taken then return abstention end

  if marker then removeOldTime(markerKey, marker, options) end
  return reply, taken
end
