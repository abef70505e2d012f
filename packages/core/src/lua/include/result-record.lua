-- The record of `once` is `<fencing token> <tail ms> <payload>`. Its key outlives the result by the tail, so that it
-- still overrules older records on other nodes. An empty payload says that the result was forgotten.

-- Returns the fencing token in the text of a record.
local function readToken(text)
  local tokenEnd = text:find(' ', 1, true)
  return tonumber(text:sub(1, tokenEnd - 1))
end

-- Returns the record's `text`, its `ttlMs`, and whether it `hasResult` that is still valid. Nil if there is none.
local function readRecord(key)
  local text = redis.call('GET', key)
  if not text then return nil end

  local ttlMs = redis.call('PTTL', key)
  local tokenEnd = text:find(' ', 1, true)
  local tailEnd = text:find(' ', tokenEnd + 1, true)
  local hasPayload = tailEnd < #text
  local hasResult = hasPayload and ttlMs > tonumber(text:sub(tokenEnd + 1, tailEnd - 1))
  return {text = text, ttlMs = ttlMs, hasResult = hasResult}
end

-- Puts `<ttl ms> <record>` and a line feed before a reply, if there is a record and the reply is not an error.
local function prependRecord(reply, record)
  if not record or type(reply) == 'table' then return reply end
  return string.format('%.0f ', record.ttlMs) .. record.text .. '\n' .. reply
end
