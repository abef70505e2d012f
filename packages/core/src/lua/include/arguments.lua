-- The scripts of all kinds of lock take their arguments in the same form.
--
-- ARGV: the value that the keys have if they are ours, a time in ms, and then options as pairs of a name and a value.
-- KEYS: the script's own keys, and then the keys of these options, in this order:
--
--   fence   one fence for each of the script's own keys (fences.lua)
--   guard   the marker of the restart guard (restart-guard.lua)
--   lines   as many lines of waiters as its value says (visit.lua)
--
-- The options of server-check.lua have no keys. An option that is not used has no key and causes no command.

-- Returns the options by name. Their values are strings.
local function readOptions(argv)
  local options = {}
  for at = 3, #argv, 2 do
    options[argv[at]] = argv[at + 1]
  end
  return options
end

local function copyRange(list, first, last)
  local copy = {}
  for at = first, last do
    copy[at - first + 1] = list[at]
  end
  return copy
end

-- Returns the keys by purpose: the list `own`, and if their options are used `fences`, `marker` and `lines`.
local function splitKeys(keys, options)
  local last = #keys
  local lines, marker, fences
  if options.lines then
    last = last - tonumber(options.lines)
    lines = copyRange(keys, last + 1, #keys)
  end
  if options.guard then
    marker = keys[last]
    last = last - 1
  end
  if options.fence then
    local count = math.floor(last / 2)
    fences = copyRange(keys, count + 1, last)
    last = count
  end
  return {own = copyRange(keys, 1, last), fences = fences, marker = marker, lines = lines}
end
