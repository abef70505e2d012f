-- Removes the members of a holder.
--
-- KEYS:  the members and their timeouts.
-- ARGV:  the timeout in ms, the limit, and the members of this holder.
-- Reply: 1.
--- @include semaphore
local members, timeouts = KEYS[1], KEYS[2]
local own = readOwnMembers(ARGV)

for _, member in ipairs(own) do
  removeMember(members, timeouts, member)
end
deleteIfUnused(members, timeouts)
return 1
