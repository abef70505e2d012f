--- @include set-keys
--- @include fences
--- @include time

-- Sets the keys, and with fencing treats the option `fence` as a proposed token.
--
-- The node stores the proposal if it is larger than all fences, and differs from the node's time by at most the option
-- `bound`, in microseconds. Without that limit, the first token after a fence has expired could be smaller, if a
-- client's clock was far ahead before or is far behind now. The token of a repeated command is not stored again,
-- because the node cannot distinguish it from an equal one of another client.
--
-- If a script sets `keepsFenceTtl` in the options, the TTL of a fence does not become shorter. That costs a command.
--
-- Returns the results of `setKeys`. If the keys are ours but the proposal was not stored, returns `fence <number>` in
-- place of 1 and `again <number>` in place of `again`: the client has to store a token above that number.
local function acquireKeys(keys, fences, value, ttl, options, ahead)
  if not options.fence then return setKeys(keys, value, ttl, ahead) end

  local proposal, boundUs = tonumber(options.fence), tonumber(options.bound)
  local time, failure = readTime()
  if not time then return failure end
  local largest = readLargestFence(fences)

  local reply, taken = setKeys(keys, value, ttl, ahead)
  if taken or reply == 0 then return reply, taken end

  local nowUs = time[1] * 1000000 + time[2]
  local isFar = math.abs(proposal - nowUs) > boundUs
  if isFar or largest >= proposal then
    local toExceed = isFar and math.max(largest, nowUs) or largest
    return string.format(reply == 1 and 'fence %.0f' or 'again %.0f', toExceed)
  end
  for _, key in ipairs(fences) do
    if options.keepsFenceTtl and largest > 0 then
      setFenceKeepingTtl(key, options.fence, options.fenceTtl)
    else
      redis.call('SET', key, options.fence, 'PX', options.fenceTtl)
    end
  end
  return reply
end
