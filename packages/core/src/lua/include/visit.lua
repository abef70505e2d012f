-- A visit is a command that concerns a line of waiters. This file reads its options, and handles the usual case in
-- which nobody waits. Scripts include line.lua only after that, because Lua creates each function anew in every run.
--
-- Options:
--
--   lines    the number of lines in KEYS. A call for several resources has one for each, until it has chosen one
--   waiter   the caller's ticket and process ID, once it has a ticket
--   role     `reader` if the caller shares the lock with other readers
--   weight   how many permits of a semaphore the caller needs or has held, unless that is 1
--   slack    by how many ms a waiter may be late for its next visit
--   wake     what the channels of the waiters begin with. Without it, no message is published
--   action   for a release: `undo`, `leave` or `keepFree` (see `releaseInLine` in line.lua)
--   held     for a release: how long the lock was held, in ms

-- Reads the longest line. Returns its `number` among the lines, and in `needsLine` whether anybody waits or is about to.
-- If so, also returns the options of the visit, the line's `key`, and what is `stored` in it: '' if there is no such
-- key, and an error if the key has another type.
local function readVisit(lineKeys, options)
  if not lineKeys then return {needsLine = false} end

  local longest, number
  for at, key in ipairs(lineKeys) do
    local stored = redis.pcall('GET', key) or ''
    if not longest or #stored > #longest then longest, number = stored, at end
  end
  if longest == '' and not options.waiter and options.action ~= 'keepFree' then
    return {needsLine = false, number = number}
  end
  return {
    needsLine = true,
    key = lineKeys[number],
    number = number,
    stored = longest,
    waiter = options.waiter,
    isReader = options.role == 'reader',
    weight = tonumber(options.weight or 1),
    slackMs = tonumber(options.slack or 0),
    channel = options.wake,
    action = options.action,
    heldMs = tonumber(options.held or 0),
  }
end

-- Puts the status of the line before a reply:
-- `line <waiters ahead> <holds ahead> <ms until the next visit> <last ticket> <taken key or 0> <line> <reply>`
local function withStatus(reply, line, delayMs, taken)
  local status = string.format('line %.0f %.0f %.0f %.0f %.0f %.0f ',
    line.waitersAhead, line.holdsAhead, delayMs, line.lastTicket, taken or 0, line.number)
  return status .. reply
end

-- The reply to an acquisition that needs no line. If the lock is held, the caller learns that it would be the first.
local function replyWithoutLine(visit, reply, taken)
  if not taken or not visit.number then return reply end
  local emptyLine = {waitersAhead = 0, holdsAhead = 0, lastTicket = 0, number = visit.number}
  return withStatus(reply, emptyLine, 0, taken)
end
