-- A counter election is one hash. `n` counts the attempts since there was last no leader, `id` is the candidate that
-- came first, and `term` is the time of that. Times are those of the node, in microseconds.

--- @include time

-- Returns the node's time as a string, or nil and the error to reply with.
local function readTimeUs()
  local time, failure = readTime()
  if not time then return nil, failure end
  return time[1] .. string.format('%06d', time[2])
end

-- Returns the reply of all scripts: `<own count> <remaining ms> <now> <term> <id>`. The own count is the one with which
-- the caller was elected or renewed, or 0.
local function describeElection(key, ownCount, now)
  local leftMs = string.format('%.0f', redis.call('PTTL', key))
  local term = redis.call('HGET', key, 'term') or '0'
  local leader = redis.call('HGET', key, 'id') or ''
  return table.concat({ownCount, leftMs, now, term, leader}, ' ')
end
