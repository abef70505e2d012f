-- What `fenceGuard` puts before a user's script. Refuses a token that is smaller than the fence, and otherwise makes it
-- the fence. That happens before anything is written, because a script that fails halfway is not rolled back.
--
-- KEYS:  the fence, then the script's own.
-- ARGV:  the token, then the script's own.
-- Reply: an error that begins with STALE_TOKEN if the token is smaller, or with ERR if the token or the fence is
--        invalid. Otherwise the user's script runs and replies.
--
-- Users load the result and call it by its hash, so the code should not change.

local MAX_SAFE_INTEGER = 9007199254740991

-- The block hides the variables from the user's script.
do
  -- Both are numbers only while they are compared. Lua would store and show a number of this size as 1.76e+15.
  local fence, token = redis.call('GET', KEYS[1]), tostring(ARGV[1])
  if not token:find('^[1-9]%d*$') or tonumber(token) > MAX_SAFE_INTEGER then
    return redis.error_reply('ERR ARGV[1] must be a fencing token, a positive safe integer, got ' .. token)
  end
  if fence and not fence:find('^%d+$') then
    return redis.error_reply('ERR KEYS[1] must be the key of the fence, but holds other data')
  end
  if fence and tonumber(fence) > tonumber(token) then
    -- A table, because Garnet's `redis.error_reply` puts `ERR` before the text.
    return {err = 'STALE_TOKEN ' .. token .. ' is smaller than ' .. fence}
  end
  if fence ~= token then redis.call('SET', KEYS[1], token) end
end
