-- Deletes every key that is ours. If `keepMs` is not '0', lets those keys expire after that time instead.
-- Returns how many keys were ours, and whether one has become free.
local function releaseKeys(keys, value, keepMs)
  local ours, isFreed = 0, false
  for _, key in ipairs(keys) do
    if redis.call('GET', key) == value then
      ours = ours + 1
      if keepMs == '0' then
        redis.call('DEL', key)
        isFreed = true
      else
        redis.call('PEXPIRE', key, keepMs)
      end
    end
  end
  return ours, isFreed
end
