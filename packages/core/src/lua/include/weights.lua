-- A waiter that needs several permits of a semaphore is heavy. An entry in the line has a fixed width, so the last
-- character, which is otherwise the waiter's role, stands for that weight. Each character means a tenth more than the
-- one before it. Weights above 10 are therefore rounded up, and later waiters may leave a little more room than needed.

local WEIGHT_STEP = 1.1

-- The codes of the characters for the weights 1 and 1,000. The roles of other waiters come after these.
local LIGHTEST_CODE = 32
local HEAVIEST_CODE = 105

local function readWeight(entry)
  local code = entry:byte(-1)
  if code <= LIGHTEST_CODE or code > HEAVIEST_CODE then return 1 end
  return math.floor(WEIGHT_STEP ^ (code - LIGHTEST_CODE))
end

local function formatWeight(weight)
  for code = LIGHTEST_CODE, HEAVIEST_CODE do
    if readWeight(string.char(code)) >= weight then return string.char(code) end
  end
end
