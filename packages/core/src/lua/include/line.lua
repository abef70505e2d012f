-- Each node keeps a line of the processes that wait for a lock, sorted by their tickets. It is advice: it can only turn
-- a grant into a denial, so a line that is lost or damaged never breaks exclusion
-- (packages/core/decisions/line-of-waiters.md).
--
-- Scripts call the three functions at the end of this file. Begin with `acquireInLine`. visit.lua lists the options.

--- @include visit
--- @include weights

-- == Times ============================================================================================================

-- The longest delay between two visits. Crashed waiters leave a lock idle for this time and their slack.
--- @export
local LONGEST_VISIT_MS = 1500

-- A line expires this long after its last change. It outlives every delay, and remembers its pace between waiters.
--- @export
local LINE_TTL_MS = 5000

-- With `freeShare`, a lock stays free this long at a time: the usual retry delay of other libraries.
--- @export
local FREE_MS = 200

-- How many waiters a node stores, as each visit reads them all. Later ones keep their tickets and get in later.
local MOST_WAITERS = 128

-- Versions without weights leave one permit for each entry. So a heavy waiter at the front is stored once for each of
-- its permits, up to this many times. The limit leaves half of the line to the other waiters.
local MOST_COPIES = 64

-- Until a line knows its pace, its first waiter waits at least this long, or twice as long if it is alone. Each
-- further one waits a quarter more. Too low a guess costs a few visits, and too high a one leaves the lock idle.
local FIRST_VISIT_MS = 25

-- The slowest pace that a line guesses from the hold during which it has formed. Often that hold is unusually long.
local FIRST_PACE_MS = 100

-- Beyond this pace all waiters take the longest delay anyway. The limit keeps a pace within its field.
local SLOWEST_PACE_MS = 12000

-- The first waiter comes this often during a usual hold, and half as often if it is alone. If it polls, the lock stays
-- idle for half of its delay on average.
local VISITS_PER_HOLD = 8

-- The others come after this part of their expected wait, so that they are rarely late.
local EARLY = 0.75

-- For the pace of a plain lock, a hold counts as at most this many times the present pace.
local LONGEST_HOLD = 1.5

-- == Stored format ====================================================================================================

-- A line is one string of fields with fixed widths: a header, and an entry for each waiter. Its own TTL serves as its
-- clock, so it needs neither TIME nor sorted sets, which an ACL may deny. Released versions read the same format.

local NUMBER_WIDTH = 12
local NUMBER_FORMAT = '%012.0f'

-- The header is the version and four numbers: the time of the last write, the time of the last change of holder, the
-- last ticket, and the pace, which is the usual time from one holder to the next.
local VERSION = 'line1 '
local HEADER_FORMAT = '%012.0f%012.0f%012.0f%012.3f'
local WRITTEN_AT = 7
local MOVED_AT = 19
local LAST_TICKET_AT = 31
local PACE_AT = 43
local HEADER_WIDTH = 54

-- A pace that is only a guess has a sign. Versions that do not know this read the same number.
local GUESS_SIGN = '+'
local HEADER_FORMAT_WITH_GUESS = '%012.0f%012.0f%012.0f%+012.3f'

-- An entry is the deadline of the waiter's next visit, whether the waiter has been woken, and its name. The name is
-- its ticket, its process ID and its role, so names sort by ticket.
local DEADLINE_AT = 1
local STATE_AT = 13
local NAME_AT = 14
local PROCESS_ID_AT = 26
local ROLE_AT = 38
local ENTRY_WIDTH = 38
local TICKET_IN_NAME_AT = 1
--- @export
local TICKET_WIDTH = 12
--- @export
local PROCESS_ID_WIDTH = 12

local WOKEN = 'c'
local NOT_WOKEN = '-'
local READER = 'r'
local WRITER = 'w'

local function readNumber(text, at)
  return tonumber(text:sub(at, at + NUMBER_WIDTH - 1)) or 0
end

-- Entries stay strings. As tables they doubled the cost of a visit.
local function formatEntry(deadline, state, name)
  return string.format(NUMBER_FORMAT, deadline) .. state .. name
end

local function readProcessId(entry)
  return entry:sub(PROCESS_ID_AT, PROCESS_ID_AT + PROCESS_ID_WIDTH - 1)
end

local function isReader(entry)
  return entry ~= nil and entry:sub(ROLE_AT) == READER
end

-- Reads the other waiters into `line.entries`, without those that are overdue, and finds the caller's place:
--
--   waitersAhead      how many stand before it. A caller without a ticket is behind all
--   holdsAhead        how many holds it has to wait for. Readers next to each other share one, and a heavy waiter has
--                     one for each permit
--   lastDeadline      by when all that stand before it have to come
--   hasWriterBehind   whether a writer stands behind it
local function readEntries(line)
  local stored, now, ownName, ownRole = line.stored, line.now, line.ownName, line.ownRole
  local entries, waitersAhead, holdsAhead, lastDeadline = {}, 0, 0, now
  local previousRole, previousName
  for at = HEADER_WIDTH + 1, #stored - ENTRY_WIDTH + 1, ENTRY_WIDTH do
    local entry = stored:sub(at, at + ENTRY_WIDTH - 1)
    local deadline, name, role = readNumber(entry, DEADLINE_AT), entry:sub(NAME_AT), entry:sub(ROLE_AT)
    -- The tasks of a process may share a ticket. They have one entry then, whatever their weights are.
    local weight = role == WRITER and 1 or readWeight(role)
    if weight > 1 then name, role = name:sub(1, -2) .. WRITER, WRITER end
    local isCopy = weight > 1 and name == previousName
    previousName = name
    -- Only a damaged entry outlasts its line.
    if name ~= ownName and not isCopy and deadline > now and deadline < now + LINE_TTL_MS then
      entries[#entries + 1] = entry
      if ownName and name > ownName then
        if role == WRITER then line.hasWriterBehind = true end
      else
        waitersAhead = #entries
        lastDeadline = math.max(lastDeadline, deadline)
        local sharesHold = role ~= WRITER and (ownRole == READER or previousRole == READER)
        if not sharesHold then holdsAhead = holdsAhead + weight end
        previousRole = role
      end
    end
  end
  line.entries, line.waitersAhead, line.holdsAhead, line.lastDeadline = entries, waitersAhead, holdsAhead, lastDeadline
end

-- Returns the line as the caller sees it, or nil if its key contains other data. Times are by the line's own clock.
local function readLine(visit)
  local stored = visit.stored
  if stored ~= '' and (type(stored) ~= 'string' or stored:sub(1, #VERSION) ~= VERSION) then return nil end

  local written = readNumber(stored, WRITTEN_AT)
  local now = written + LINE_TTL_MS - redis.call('PTTL', visit.key)
  local ownRole = visit.isReader and READER or WRITER
  local line = {
    key = visit.key,
    number = visit.number,
    stored = stored,
    now = now,
    written = written,
    moved = #stored > HEADER_WIDTH and readNumber(stored, MOVED_AT) or now,
    lastTicket = readNumber(stored, LAST_TICKET_AT),
    pace = math.min(readNumber(stored, PACE_AT), SLOWEST_PACE_MS),
    isPaceGuessed = stored:sub(PACE_AT, PACE_AT) == GUESS_SIGN,
    ownRole = ownRole,
    ownWeight = visit.weight,
    -- Nil if the caller has no ticket.
    ownName = visit.waiter and visit.waiter .. ownRole,
  }
  readEntries(line)
  return line
end

-- Stores the line if its entries have changed. The visit of a waiter also keeps it alive. Locks work without the line,
-- so the write may fail: then it returns the error.
local function writeLine(line)
  local entries = table.concat(line.entries, '', 1, math.min(#line.entries, MOST_WAITERS))
  local first = line.entries[1]
  if first then entries = first:rep(math.min(readWeight(first), MOST_COPIES) - 1) .. entries end
  local isRenewed = line.ownName and line.stored ~= ''
  if not isRenewed and entries == line.stored:sub(HEADER_WIDTH + 1) then return nil end

  local format = line.isPaceGuessed and HEADER_FORMAT_WITH_GUESS or HEADER_FORMAT
  local header = VERSION .. string.format(format, line.now, line.moved, line.lastTicket, line.pace)
  local result = redis.pcall('SET', line.key, header .. entries, 'PX', LINE_TTL_MS)
  return result.err and result
end

-- == The pace =========================================================================================================

-- Adjusts the pace to a hold that has ended. It falls fast and rises slowly, so that one long hold puts nobody to
-- sleep. The permits of a semaphore often expire together, so the hold of one of them counts only for a part.
-- If the pace is only a guess, a longer hold replaces it.
local function learnPace(line, holdMs, permits)
  local pace = math.min(holdMs / permits, LONGEST_VISIT_MS)
  local replacesGuess = line.isPaceGuessed and pace > line.pace
  if line.pace > 0 and not replacesGuess then
    -- Each permit is held for `permits` paces, and the weight of one hold is smaller by that factor, too. So the limit
    -- grows with the square.
    local limitedMs = math.min(holdMs, LONGEST_HOLD * line.pace * permits * permits)
    pace = (permits * line.pace + limitedMs) / (permits + 1)
  end
  line.pace = math.max(1, pace)
  line.isPaceGuessed = false
  line.moved = line.now
end

-- Learns from a lock that was found free. A release reports its hold and wakes the first waiter. So if that waiter has
-- not been woken, the hold has ended in another way, at some time since the last visit.
local function learnFromFreeLock(line, permits)
  local firstStateAt = HEADER_WIDTH + STATE_AT
  if line.stored:sub(firstStateAt, firstStateAt) ~= NOT_WOKEN then return end

  -- Counting until now would include the lateness of waiters, which would then come later still.
  local holdMs = (line.written + line.now) / 2 - line.moved
  if line.pace > 0 then
    learnPace(line, holdMs, permits)
  elseif holdMs > FIRST_VISIT_MS then
    -- A shorter first hold may have been a split vote.
    learnPace(line, math.min(holdMs, FIRST_PACE_MS * permits), permits)
    line.isPaceGuessed = true
  end
end

-- Returns after how many ms the caller has to come again. During an unusually long hold the waiters slow down, and a
-- lone waiter does so sooner. If no holder is in the way, the caller comes when those before it are overdue.
local function planNextVisit(line, isFree)
  local pace, heldMs, isAlone = line.pace, line.now - line.moved, #line.entries == 0
  -- A heavy waiter needs as many holds to end as it needs permits.
  local ownPace = pace * line.ownWeight
  local firstWaiterMs
  if pace == 0 then
    firstWaiterMs = math.max(FIRST_VISIT_MS, heldMs) * (isAlone and 2 or 1)
  elseif isAlone then
    firstWaiterMs = math.max(2 * ownPace / VISITS_PER_HOLD, heldMs - 1.5 * ownPace)
  else
    firstWaiterMs = math.max(ownPace, heldMs) / VISITS_PER_HOLD
  end
  local perHoldMs = pace > 0 and EARLY * pace or FIRST_VISIT_MS / 4
  local delayMs = math.min(firstWaiterMs + line.holdsAhead * perHoldMs, LONGEST_VISIT_MS)
  if isFree then return math.min(delayMs, line.lastDeadline - line.now + 1) end
  return delayMs
end

-- == Waiters ==========================================================================================================

-- Puts the caller into its place, if it has a ticket. It loses the place if it is more than `slackMs` late.
local function standInLine(line, delayMs, slackMs)
  if not line.ownName then return end
  local deadline = line.now + delayMs + slackMs
  local name = line.ownName
  if line.ownWeight > 1 then name = name:sub(1, -2) .. formatWeight(line.ownWeight) end
  table.insert(line.entries, line.waitersAhead + 1, formatEntry(deadline, NOT_WOKEN, name))
  line.lastTicket = math.max(line.lastTicket, readNumber(line.ownName, TICKET_IN_NAME_AT))
end

-- Returns how many waiters stand before the caller, and before every other waiter of its process.
local function countBeforeOwnProcess(line)
  local ownId = line.ownName and line.ownName:sub(TICKET_WIDTH + 1, TICKET_WIDTH + PROCESS_ID_WIDTH)
  for at = 1, line.waitersAhead do
    if readProcessId(line.entries[at]) == ownId then return at - 1 end
  end
  return line.waitersAhead
end

-- Tells the first waiter that the lock is free, and if that is a reader also the readers next to it. Several free
-- `permits` wake as many waiters as they are enough for. Looks at the first `count` entries only. With `skipsWoken` it
-- goes on to the waiters that have not been woken yet, so that each release of a permit wakes another one. Deadlines
-- stay, because a waiter that polls hears no message.
local function wakeNext(line, channel, count, skipsWoken, permits)
  local permitsLeft = permits or 1
  for at = 1, count do
    local entry = line.entries[at]
    local wasWoken = entry:sub(STATE_AT, STATE_AT) == WOKEN
    if not wasWoken then
      line.entries[at] = formatEntry(readNumber(entry, DEADLINE_AT), WOKEN, entry:sub(NAME_AT))
      if channel then redis.pcall('PUBLISH', channel .. ':' .. readProcessId(entry), '') end
    end
    local sharesWithNext = isReader(entry) and isReader(line.entries[at + 1])
    if not sharesWithNext and not (wasWoken and skipsWoken) then permitsLeft = permitsLeft - readWeight(entry) end
    if permitsLeft <= 0 then return end
  end
end

-- == Commands =========================================================================================================

-- A process asks for the lock, for the first time or as a waiter that comes back. Returns the reply, which begins with
-- the status of the line if it is a denial.
--
-- `acquire(holdsAhead, hasWriterBehind, firstAhead)` sets the keys, unless they are taken or have to be left to those
-- ahead. It returns the reply, and the number of the key that is taken. `permits` is 1 unless the lock is a semaphore.
local function acquireInLine(visit, acquire, permits)
  -- 1. Drop the waiters that are overdue, and find the caller's place.
  local line = readLine(visit)
  if not line then return (acquire(0)) end

  -- 2. Take the lock if it is free and nobody is ahead. A table is an error.
  local firstAhead = line.waitersAhead > 0 and line.entries[1]
  local reply, taken = acquire(line.holdsAhead, line.hasWriterBehind, firstAhead)
  if type(reply) == 'table' then return reply end
  local isLeftToOthers = reply == 0 and not taken
  local isGranted = not taken and not isLeftToOthers

  -- 3. If the lock was free, a hold has ended. Readers do not measure it, because they find the lock free in groups.
  --    Nor does a caller with the ticket 0, which continues the turn of its process.
  local goesFirst = line.ownName and readNumber(line.ownName, TICKET_IN_NAME_AT) == 0
  if not taken and not goesFirst then
    if line.ownRole == WRITER then learnFromFreeLock(line, permits) end
    if isGranted then line.moved = line.now end
  end

  -- 4. A winner leaves the line.
  if isGranted then
    writeLine(line)
    return reply
  end

  -- 5. Otherwise the caller stands in the line until its next visit. If the lock is free, it wakes the first waiter.
  --    A message reaches all waiters of a process, so the caller wakes only those that stand before its whole process.
  --    Otherwise waiters could keep waking each other.
  local delayMs = planNextVisit(line, isLeftToOthers)
  if isLeftToOthers then wakeNext(line, visit.channel, countBeforeOwnProcess(line), false) end
  standInLine(line, delayMs, visit.slackMs)
  local failure = writeLine(line)
  -- A waiter has to learn that it talks to a replica. It would never stand in the line there, and may never try
  -- another write.
  if failure and failure.err:find('READONLY', 1, true) then return failure end
  return withStatus(reply, line, delayMs, taken)
end

-- Updates the line after a release, whose reply is 0 if the caller did not hold the lock. The option `action` says:
--
--   undo       the keys were those of a failed attempt, and the caller stands in the line again
--   leave      the caller has released the lock or given up, and leaves the line
--   keepFree   the same, and the lock stays free for a moment, so that clients which know no line get a turn
local function releaseInLine(visit, reply, isFreed)
  local line = readLine(visit)
  if not line then return end
  local heldNothing = reply == 0

  if visit.action == 'undo' then
    local delayMs = planNextVisit(line, heldNothing)
    if isFreed then wakeNext(line, visit.channel, line.waitersAhead, false) end
    standInLine(line, delayMs, visit.slackMs)
  else
    if isFreed then learnPace(line, visit.heldMs, 1) end
    local wasFirst = line.ownName and line.waitersAhead == 0
    if visit.action == 'keepFree' then
      local nobody = string.rep('0', TICKET_WIDTH + PROCESS_ID_WIDTH) .. WRITER
      table.insert(line.entries, 1, formatEntry(line.now + FREE_MS, WOKEN, nobody))
    elseif isFreed or (wasFirst and heldNothing) then
      -- The first waiter may give up just after it was woken, so it wakes the next one.
      wakeNext(line, visit.channel, #line.entries, isFreed, line.ownWeight)
    end
  end
  writeLine(line)
end

-- Puts the status of the line before a reply, as a newcomer would get it. Changes nothing.
local function inspectLine(visit, reply, taken)
  local line = readLine(visit)
  if not line then return reply end
  return withStatus(reply, line, planNextVisit(line, false), taken)
end
